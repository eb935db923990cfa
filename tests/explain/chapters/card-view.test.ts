/** Tests what a chapter's picture shows and says before an edit, after one, and after a command. */
import { expect, test } from 'vitest';
import { viewCommand } from '../../../src/explain/chapters/card-view.ts';
import { CHAPTER_FILES, type ChapterFile, taskWithId } from '../../../src/explain/chapters/chapters.ts';
import { rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { findDifferingRows } from '../../../src/explain/chapters/edits/differences.ts';
import { viewProblem } from '../../../src/explain/chapters/view-problem.ts';
import { runChapter } from '../../compact/run-chapter.ts';
import { chapterNumbered, runEdit } from './run-edit.ts';

const warmUpOf = (number: number): readonly Edit[] => chapterNumbered(number).warmUp.edits;
const SANDBOX = '  if (!runtime.hasSandbox(pod)) runtime.runSandbox(pod);\n';
const CREATE = '  runtime.createContainer(pod);\n';
const SEND = "  await api.send('POST', '/namespaces/default/pods', pod);\n";
const SANDBOX_LAST: Edit[] = [
  [SANDBOX, ''],
  [CREATE, CREATE + SANDBOX],
];

test.each([
  'runtime.createContainer(pod);',
  "if (state !== 'created') runtime.createContainer(pod);",
  "if (state !== 'running') runtime.createContainer(pod);",
  "if (state === 'exited') { runtime.startContainer(pod); runtime.createContainer(pod); }",
])('with %s, nginx’s restart is credited to the call that worked', async (code) => {
  const edit: Edit = ['startContainer(pod);', `startContainer(pod);\n  ${code}`];
  const { view } = await runEdit(5, [edit], { commands: ['crash nginx', 'curl nginx'] });
  expect(view.caption).toMatch(
    /^node-1’s runtime now creates a container for nginx a second time\. So nginx is running again/,
  );
});

test.each([
  [1, 'kubectl', 'stores nginx', 'nginx arrives without a `status`, and is stored as `Pending`.'],
  [2, 'admission', 'stores helper', 'helper gets in with the image `miner`.'],
  [
    3,
    'scheduler',
    'redis → node-1',
    'redis goes to node-1 with 40 points. node-2, which has the SSD, gets 20.',
  ],
  [4, 'node of blog', 'node-1 sees blog deleted', 'blog is deleted, but it’s still on its node.'],
  [5, 'node of nginx', 'node-1 answers', 'nginx runs on node-1, and hasn’t crashed yet.'],
])(
  'before an edit, chapter %i rests on the warm-up’s problem, in the shot “%s”',
  async (number, shot, words, caption) => {
    const log = await runChapter(number);
    const view = viewProblem(chapterNumbered(number).warmUp, log);
    expect(view).toMatchObject({ shot, caption });
    expect(rowsOf(log).at((view.moment ?? 0) - 1)?.words).toBe(words);
  },
);

test.each([
  [
    1,
    'sends nginx',
    'stores nginx',
    /^kubectl now sends nginx with the status `Running`\. But .* drops .*`Pending`\.$/,
  ],
  [
    2,
    'rejects helper',
    'rejects helper',
    /^`validate` now rejects helper: no mining here\. So helper is never stored\.$/,
  ],
  [
    3,
    'node-2: 70',
    'redis → node-2',
    /^node-2 now gets 70 points for redis, instead of 20\. So redis goes to node-2\.$/,
  ],
  [4, 'removes blog', 'removes blog', /^node-1’s runtime now removes blog\. So blog is gone from node-1\.$/],
  [5, 'container for nginx', 'starts nginx', /second time\. So nginx is running again, after 1 restart\.$/],
])('chapter %i’s warm-up plays from “%s” to “%s”', async (number, from, to, caption) => {
  const commands = chapterNumbered(number).warmUp.typed;
  const { view, log, comparison } = await runEdit(number, warmUpOf(number), { commands });
  expect(view.caption).toMatch(caption);
  expect(view.caption.startsWith(view.cause?.caption ?? '?')).toBe(true);
  const [cause, outcome] = [view.cause?.moment, view.moment].map((moment = 0) => rowsOf(log)[moment - 1]);
  expect([cause?.words, outcome?.words]).toEqual([expect.stringContaining(from), to]);
  const differing = findDifferingRows(log, comparison.book.log, comparison.differences);
  expect([...differing]).toEqual(expect.arrayContaining([cause]));
  expect(differing.size).toBeLessThan(rowsOf(log).length);
});

test.each<[string, number, Edit[], RegExp]>([
  [
    'a second POST',
    1,
    [[SEND, SEND + SEND]],
    /sends nginx a second time\. So .*already exists\), but the first try has worked/,
  ],
  [
    'a PUT to the status',
    1,
    [
      [
        SEND,
        `${SEND}await api.send('PUT', '/namespaces/default/pods/nginx/status', { status: { phase: 'Running' } });`,
      ],
    ],
    /^kubectl now reports nginx as `Running`\. So .*nothing has started/,
  ],
  [
    'a generated name',
    1,
    [['{ name, labels }', "{ generateName: 'web-', labels }"]],
    /^kubectl now sends .*generateName.* in place of nginx/,
  ],
  [
    'an object as the name',
    1,
    [['{ name, labels }', '{ name: labels }']],
    /\. So nginx is never stored, because the API server rejects the Pod\.$/,
  ],
  [
    'another team',
    2,
    [["team: 'web'", "team: 'data'"]],
    /`team=data` instead of `team=web`\. So nginx and helper are stored with that label\.$/,
  ],
  [
    'a missing guard',
    4,
    [['if (runtime.hasContainer(pod)) return;', '']],
    /another copy of nginx, because of its own report\. So .*already has a container/,
  ],
  ['no POST', 1, [[SEND, '']], /^kubectl no longer sends nginx\. So nginx is never stored/],
  [
    'a nodeName',
    1,
    [['spec: {', "spec: { nodeName: 'node-2',"]],
    /`nodeName: node-2`\. So nginx is assigned to node-2, but nothing happens there yet/,
  ],
  [
    'other output',
    1,
    [['} created', '} made']],
    /changes no event, only what `kubectl run nginx --image nginx` prints/,
  ],
  [
    'a comment',
    1,
    [['// `spec`', '// So `spec`']],
    /^Your change to `run.ts` has no effect with these commands\.$/,
  ],
  [
    'a new name',
    2,
    [['// This is', "pod.metadata.name += '-x'; //"]],
    /^`mutate` now renames nginx to nginx-x\. .*in place of nginx/,
  ],
  [
    'a default that overwrites',
    2,
    [["team: 'web', ...pod.metadata.labels", "...pod.metadata.labels, team: 'web'"]],
    /^`mutate` now gives miner the label `team=web` instead of `team=nobody`\. So miner is stored, and redis/,
  ],
  [
    'no default',
    2,
    [['pod.metadata.labels = {', '// {']],
    /^`mutate` no longer gives nginx the label `team=web`\. So nginx and helper are never/,
  ],
  [
    'no rule',
    2,
    [['const { team }', 'return; const { team }']],
    /^`validate` no longer rejects miner\. So miner is stored\.$/,
  ],
  [
    'no binding',
    3,
    [['await api.bind(pod, node)', 'pod.spec.nodeName = node']],
    /no longer binds nginx.* nginx and redis stay without/,
  ],
  [
    'a second binding',
    3,
    [['if (pod.spec.nodeName) continue;', '']],
    /refuses to bind nginx \(.*already assigned/,
  ],
  [
    'a bonus for all',
    3,
    [['return points', "if (node.labels.disk === 'ssd') points += 50; return points"]],
    /So nginx and redis go to node-2\.$/,
  ],
  [
    'other points',
    3,
    [['10 *', '20 *']],
    /100 points for nginx.* nginx and redis are assigned to node-1, as before\.$/,
  ],
  [
    'a strict filter',
    3,
    [['room > 0', 'room > 9']],
    /rules out every node for nginx\. So nginx and redis stay/,
  ],
  [
    'a late sandbox',
    4,
    SANDBOX_LAST,
    /fails to create a container for nginx: nginx has no sandbox\. It only works .* second time/,
  ],
  [
    'a selector that matches nothing',
    4,
    [['const mine', "node = 'none'; const mine"]],
    /no longer gets a copy of nginx\. So nginx, redis and blog get no/,
  ],
  [
    'one selector for all',
    4,
    [['const mine', "node = 'node-1'; const mine"]],
    /So nginx and redis are prepared on node-1, node-2 and node-3/,
  ],
  [
    'a flipped test',
    4,
    [['!isPulled', 'isPulled']],
    /`ErrImagePull`, although the pull has worked\. .*second time.*have a container/,
  ],
  [
    'a false phase',
    4,
    [["phase: 'Pending'", "phase: 'Running'"]],
    /as `Running`, although nothing has started, .*the reason/,
  ],
  [
    'no report',
    5,
    [["state !== 'created'", 'false']],
    /no longer reports nginx.*`ContainerCreating`, although the container runs/,
  ],
  [
    'a wrong address',
    5,
    [['runtime.addressOf(pod)', "'10.0.0.1'"]],
    /10\.0\.0\.1.* So `curl` can’t reach nginx/,
  ],
])('the caption explains %s in chapter %i', async (_, number, edits, caption) => {
  expect((await runEdit(number, edits)).view.caption).toMatch(caption);
});

test('an outcome isn’t blamed on an unrelated edit in the same file', async () => {
  const label: Edit = ["{ team: 'web',", "{ team: 'web', a: 'b',"];
  expect((await runEdit(2, [label, ...warmUpOf(2)])).view.caption).toMatch(/^`validate` now rejects helper/);
  const failed: Edit = ["phase: 'Running'", "phase: state === 'exited' ? 'Failed' : 'Running'"];
  const { view } = await runEdit(5, [failed, ...warmUpOf(5)], { commands: ['crash nginx'] });
  expect(view.caption).toMatch(/^node-1’s runtime now creates a container/);
});

test('after the warm-up, the caption is about the next edit, although the warm-up’s outcome ranks higher', async () => {
  const { view } = await runEdit(4, SANDBOX_LAST, { earlier: warmUpOf(4) });
  expect(view.caption).toContain('nginx has no sandbox');
});

test('the caption is about an open task’s Pods', async () => {
  const { typed, edits } = chapterNumbered(2).tasks[1] ?? expect.unreachable();
  const { view } = await runEdit(2, edits, { commands: typed });
  expect(view.caption).toMatch(
    /^`validate` now rejects tool: unknown image\. So tool, helper, proxy and site/,
  );
});

test('after a command, the caption only has the edit’s effect if that command shows it', async () => {
  const captionAfter = async (command: string): Promise<string> => {
    const { log, comparison } = await runEdit(4, warmUpOf(4), { commands: [command] });
    return viewCommand(chapterNumbered(4), log, comparison).caption;
  };
  expect(await captionAfter('kubectl delete pod redis')).toMatch(/^node-1’s runtime now removes redis/);
  expect(await captionAfter('kubectl run shop --image nginx')).toBe(
    'shop has a container on node-1, which hasn’t started.',
  );
});

test.each([
  ['runtime.startContainer(pod);', /fails to start nginx’s container: nginx needs a new container/],
  [
    '{ runtime.removePod(pod); runtime.runSandbox(pod); runtime.createContainer(pod); }',
    /running in a new sandbox, at 10\.244\.1\.4/,
  ],
])('after a crash, `get` and `curl` leave the caption on the effect of %s', async (code, caption) => {
  const edit: Edit = ['startContainer(pod);', `startContainer(pod);\n  if (state === 'exited') ${code}`];
  const { log, comparison } = await runEdit(5, [edit], {
    commands: ['crash nginx', 'kubectl get pods', 'curl nginx'],
  });
  expect(viewCommand(chapterNumbered(5), log, comparison).caption).toMatch(caption);
});

test('a refusal is blamed on the repeated request, and not on an earlier edit', async () => {
  const { view } = await runEdit(1, [[SEND, SEND + SEND]], {
    earlier: [['spec: {', "spec: { nodeName: 'node-9',"]],
  });
  expect(view.caption).toMatch(/^kubectl now sends nginx a second time\. So the API server rejects/);
});

test('a crash under a stopped kubelet isn’t blamed on the warm-up', async () => {
  const commands = ['crash nginx', 'stop kubelet', 'crash nginx', 'curl nginx'];
  const { log, comparison, view } = await runEdit(5, warmUpOf(5), { commands });
  expect(viewCommand(chapterNumbered(5), log, comparison).caption).toMatch(
    /^3 kubelets are stopped\. nginx has exited/,
  );
  expect(view.caption).toContain('nginx gets 1 restart, but ends up dead, while 3 kubelets are stopped.');
});

test('a kubelet that wipes its node at each start is told that it has rebuilt nginx', async () => {
  const wipe: Edit = [
    'const mine',
    'for (const { pod } of runtime.listSandboxes()) runtime.removePod(pod); const mine',
  ];
  const { log, comparison } = await runEdit(4, [wipe], {
    commands: ['stop kubelet', 'kubectl delete pod redis', 'start kubelet'],
  });
  const { caption } = viewCommand(chapterNumbered(4), log, comparison);
  expect(caption).toContain('So nginx is removed and prepared again');
});

const NODE_NAME: Edit[] = [['spec: {', "spec: { nodeName: 'node-3',"]];
const BAD_TAG: Edit[] = [['// This is', "pod.spec.containers[0].image += '-alpine'; //"]];

test.each<[number, Partial<Record<ChapterFile, Edit[]>>, RegExp]>([
  [
    3,
    { 'run.ts': NODE_NAME, 'scheduler.ts': [['room > 0', "room > 0 && node.name !== 'node-3'"]] },
    /^With your `run.ts`, .*`nodeName: node-3`\. So nginx and redis are assigned to node-3, without `filter`/,
  ],
  [
    5,
    { 'admission.ts': BAD_TAG, 'sync.ts': [['ErrImagePull', 'ImagePullBackOff']] },
    /`mutate` now gives nginx the image `nginx-alpine`.*no container, because there's no image nginx-alpine/,
  ],
])(
  'chapter %i’s caption has the largest outcome, whichever file is edited last',
  async (number, edits, caption) => {
    for (const file of CHAPTER_FILES.filter((each) => each in edits)) {
      const { [file]: own = [], ...others } = edits;
      expect((await runEdit(number, own, { file, others })).view.caption).toMatch(caption);
    }
  },
);

test('an earlier chapter’s task doesn’t hide an edit, but a file that undoes the edit is named', async () => {
  const solved = await runEdit(4, [['ContainerCreating', 'Busy']], {
    others: { 'scheduler.ts': warmUpOf(3) },
  });
  expect(solved.view.caption).toMatch(
    /^With your `sync.ts`, .*So nginx and redis are stored with the status `Busy`/,
  );
  const undone = await runEdit(3, warmUpOf(3), { others: { 'run.ts': [['{ name, labels }', '{ name }']] } });
  expect(undone.view.caption).toMatch(
    /^With your `run.ts`, .*redis without the label `team=data`.*hides your change/,
  );
});

test.each<[number, readonly Edit[], string, (readonly Edit[])?]>([
  [
    5,
    warmUpOf(5),
    '`runtime.createContainer(pod)` never runs. It makes a difference in a run with other Pods, and more crashes.',
  ],
  [
    4,
    [['ErrImagePull', 'Oops']],
    'never runs. It makes a difference in a run with more Pods, one of which gets no container.',
    warmUpOf(4),
  ],
  [
    3,
    [['room > 0', 'room > 0 && !node.unschedulable']],
    'runs, but has no effect with these commands. It makes a difference in a run with node-1 cordoned',
  ],
  [
    3,
    [['room > 0', 'room > 1']],
    'no effect with these commands. It makes a difference in a run at rush hour.',
  ],
  [
    3,
    [['return points', 'if (points > 99) points = 1; else points += 0; return points']],
    '`points = 1` never runs.',
  ],
])(
  'an edit without an effect in chapter %i gets its reason',
  async (number, edits, caption, earlier = []) => {
    expect((await runEdit(number, edits, { earlier })).view.caption).toContain(caption);
  },
);

test('Pods whose fields change alike are all named, in the book’s words', async () => {
  expect((await runEdit(2, BAD_TAG)).view.caption).toContain(
    'So nginx, redis and helper are stored with other images.',
  );
  const sidecar: Edit = ['// This is', "pod.spec.containers.push({ name: 'log', image: 'redis' }); //"];
  expect((await runEdit(2, [sidecar])).view.caption).toBe(
    '`mutate` now gives nginx the extra container `log`. So nginx, redis and helper are stored with that container.',
  );
});

test.each([
  [3, 'node-1’s runtime now stops redis’s container. So redis gets 3 restarts, but ends up dead.'],
  [10, 'node-1’s runtime now stops redis’s container. So redis gets 10 restarts, but ends up dead.'],
  [1000, 'We cut this run off at one of our limits, so the picture doesn’t show how it would end.'],
])('a limit of %i restarts gets the caption: %s', async (limit, caption) => {
  const { view } = await runEdit(5, [
    ['{ pod, state }', '{ pod, state, restarts }'],
    [
      'startContainer(pod);',
      `startContainer(pod);
      if (state === 'running' && pod.metadata.name === 'redis') runtime.stopContainer(pod);
      if (state === 'exited' && restarts < ${limit}) runtime.createContainer(pod);`,
    ],
  ]);
  expect(view.caption).toBe(caption);
});

test('after an error, the caption leaves out what the file’s working lines have changed', async () => {
  const { typed, edits } = taskWithId('chapter-4-catch-up');
  const broken: Edit = ['const mine', 'if (runtime.listSandboxes().length) null.some(); const mine'];
  const earlier = taskWithId('chapter-4').edits;
  for (const before of [earlier, [...earlier, ...edits]]) {
    const { view } = await runEdit(4, [broken], { earlier: before, commands: typed });
    expect(view.caption).not.toMatch(/^So|blog|curl/);
  }
});

test('a caption counts all repeats of its cause', async () => {
  const commands = ['crash nginx', 'crash nginx', 'crash nginx'];
  const { view } = await runEdit(5, taskWithId('chapter-5').edits, { commands });
  expect(view.caption).toMatch(/container for nginx 4 times\. So nginx is running again, after 3 restarts/);
});

test('a call of a method that the runtime lacks gets a list of its methods', async () => {
  const { log } = await runEdit(4, [['a sandbox here.', '\nruntime.deleteContainer(pod);']]);
  expect(log.bug?.hint).toMatch(/`listSandboxes`.*`removePod`/);
});
