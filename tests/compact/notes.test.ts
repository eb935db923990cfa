/** Tests that the compact cluster says so when it differs from Kubernetes. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { NO_EVENTS } from '../../src/compact/chapters/notes/left-out.ts';
import { listFields, USED_FIELDS } from '../../src/compact/chapters/notes/used-fields.ts';
import { storeLogIn } from '../../src/compact/driver/check.ts';
import { withAssignmentNote } from '../../src/explain/chapters/assignment-note.ts';
import { CHAPTER_FILES, type ChapterFile } from '../../src/explain/chapters/chapters.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { buildChapterProgram, type ChapterChanges, runChapter } from './run-chapter.ts';

const insert = (file: ChapterFile, anchor: string, code: string): ChapterChanges => ({
  edits: { [file]: [[anchor, `${code}\n${anchor}`]] },
});
const inMutate = (code: string) =>
  insert('admission.ts', '// This is', `const { metadata, spec } = pod, [first] = spec.containers; ${code};`);
const inScore = (code: string) => insert('scheduler.ts', 'return points', code);
const inReport = (code: string) => insert('report.ts', '// This only', code);
const inStatus = (code: string) => insert('report.ts', 'restarts,\n', code);
const replace = (file: ChapterFile, text: string, code: string): ChapterChanges => ({
  edits: { [file]: [[text, code]] },
});
const patch = (changes: object): string => `k patch pod nginx -p '${JSON.stringify(changes)}'`;
const patchNode = (changes: object): string => patch(changes).replace('pod nginx', 'node node-1');

/** Returns the note of the reader's last command, or else of `kubectl run nginx`. */
async function readNote(changes: ChapterChanges, chapter = 5): Promise<string | undefined> {
  const { commands } = await runChapter(chapter, changes);
  return commands.at(changes.commands ? -1 : 0)?.note?.words;
}

describe('the referee', () => {
  test.each<[string, string | RegExp]>([
    ['metadata.annotations = { checked: true }', /refuse.*unmarshal bool.*annotations/],
    ["pod.status = 'Running'", /refuse.*Pod.status/],
    ["spec.nodeSelector = 'ssd'", /^Kubernetes would refuse this: `[^`]+`\.$/],
    ["spec.serviceAccountName = 'shop'", /^A new Kubernetes cluster would refuse.*"shop" not found/],
    ["first.resources = { limits: { memory: '1GB' } }", 'Check `spec.containers[0].resources`'],
    ["spec.nodename = 'node-3'", /^A Pod has no field `spec.nodename`, so Kubernetes wouldn't store it.$/],
    ['first.resources = { cpu: 1 }', /no field `spec.containers\[0].resources.cpu`.*Step 13/],
    ["metadata.deletionTimestamp = '2020-01-01T00:00:00Z'", "wouldn't store `metadata.deletionTimestamp`"],
    ["metadata.creationTimestamp = '2020-01-01T00:00:00Z'", "wouldn't store `metadata.creationTimestamp`"],
    ['spec.securityContext = { runAsNonRoot: true }', /^Here, it's up to your files.*may refuse/],
    ['first.livenessProbe = { httpGet: { port: 80 } }', /^Kubernetes uses.*no probes.*22/],
    ["first.resources.limits = { cpu: '1' }", /^Kubernetes gives each container empty `resources`/],
    ["spec.restartPolicy = 'Never'", 'up to your files'],
  ])('answers %s with %s', async (code, expected) => {
    expect(await readNote(inMutate(code))).toMatch(expected);
  });

  test('refuses a hook’s mistake once, although each Pod has it', async () => {
    const { commands } = await runChapter(3, inMutate("spec.restartPolicy = 'No'"));
    expect(commands.filter(({ note }) => note?.words.includes('would refuse'))).toHaveLength(1);
  });

  const annotate = (pair: string): string => `k annotate pod nginx --overwrite "${pair}"`;
  const tolerate = (...keys: string[]): string =>
    patch({ spec: { tolerations: keys.map((key) => ({ key, operator: 'Exists' })) } });

  test.each<[string[], RegExp]>([
    [[annotate('my note=x'), annotate('a/b/c=me')], /^(?!.*my note).*refuse.*a\/b\/c/],
    [[annotate('my note=x'), annotate('my note=y')], /refuse.*my note/],
    [[annotate('my note=x'), 'k annotate pod redis "my note=x"'], /refuse.*my note/],
    [[patch({ metadata: { annotations: { a: 1 } } }), annotate('a/b/c=me')], /refuse.*a\/b\/c/],
    [[annotate('my note=x'), tolerate('a b')], /^(?!.*my note).*refuse.*tolerations/],
    [[tolerate('a'), annotate('my note=x'), tolerate()], /existing toleration/],
    [[tolerate('a b'), tolerate('a b', 'c d')], /^(?!.*"a b").*refuse.*"c d"/],
    [['k run a.b --image nginx', 'k annotate pod a.b a/b/c=d'], /^(?!.*dots).*refuse.*a\/b\/c/],
    [['k label node node-1 a/b/c=d', 'k label node node-1 e/f/g=h'], /^(?!.*a\/b\/c).*refuse.*e\/f\/g/],
    [[annotate('my note=x'), annotate('note=x')], /^Here, it's up to your files/],
    [[tolerate('a b'), annotate('note=x')], /^Here, it's up to your files/],
    [['k annotate node node-1 a/b/c=d', 'k taint node node-1 a=b:NoSchedule'], /^That only marks/],
  ])('judges the last of %j on its own', async (commands, expected) => {
    expect(await readNote({ commands: ['k run redis --image redis', ...commands] })).toMatch(expected);
  });

  test('objects to a stored random Pod if, and only if, the engine refuses it or drops a field', async () => {
    const fields = {
      '': 'apiVersion status labels',
      metadata: 'name generateName namespace labels annotations uid resourceVersion finalizers label',
      spec: 'nodeName nodename nodeSelector tolerations restartPolicy hostname priority containers',
      container: 'name image ports port env command resources',
      status: 'phase reason podIP ready',
    };
    const place = fc.constantFrom(
      ...Object.entries(fields).flatMap(([part, keys]) => keys.split(' ').map((key) => ({ part, key }))),
    );
    const text = fc.oneof(
      fc.stringMatching(/^[abA1./_ -]{0,4}$/),
      fc.constantFrom('a.b', 'A/b', 'a'.repeat(64)),
    );
    const scalar = fc.oneof(text, text, fc.constantFrom(null, true, 0, 80));
    const record = fc.dictionary(text, scalar, { maxKeys: 1 });
    const value = fc.oneof(scalar, scalar, record, fc.array(fc.oneof(scalar, record), { maxLength: 1 }));
    const pods = (await fc.sample(fc.tuple(place, value), { numRuns: 380 })).map(
      ([{ part, key }, changed], at) => {
        const container = { name: 'web', image: 'nginx' };
        const parts = { metadata: { name: `web-${at}` }, spec: { containers: [container] }, status: {} };
        const pod = { apiVersion: 'v1', kind: 'Pod', ...parts };
        Reflect.get({ '': pod, ...parts, container }, part)[key] = changed;
        return JSON.stringify(pod);
      },
    );
    const request = {
      method: 'POST',
      path: '/api/v1/namespaces/default/pods',
      query: { fieldValidation: 'Strict' },
    } as const;
    const verdicts = new Set<boolean>();
    while (pods.length > 0) {
      // The compact cluster stores 20 Pods, and one is the book's.
      const batch = pods.splice(0, 19);
      const { commands } = await runChapter(1, {
        edits: { 'run.ts': [["pods', pod)", `pods', [${batch}][name] ?? pod)`]] },
        // After `clear`, a note may repeat an earlier one.
        commands: batch.flatMap((_, at) => ['clear', `k run ${at} --image nginx`]),
      });
      const runs = commands.filter(({ line }) => line.startsWith('k run'));
      for (const [at, { failed, note }] of runs.entries()) {
        if (failed) continue;
        const { status } = await new Cluster({ nodes: [] }).request({
          ...request,
          body: JSON.parse(batch[at] ?? ''),
        });
        const objects = /would refuse|has no field/.test(note?.words ?? '');
        expect(objects, `${batch[at]}: ${note?.words}`).toBe(status >= 400);
        verdicts.add(objects);
      }
    }
    expect(verdicts.size).toBe(2);
  });

  /** Runs a chapter with a referee that throws as soon as it's loaded. */
  function runWithoutReferee(chapter: number, changes: ChapterChanges) {
    const { entry, files } = buildChapterProgram(chapter, changes);
    const path = Object.keys(files).find((name) => name.endsWith('/referee.ts')) ?? '';
    return runAtBuild(entry, {
      program: { entry, files: { ...files, [path]: "throw new Error('loaded');" } },
    });
  }

  test('doesn’t load for the book’s runs, the warm-ups, the tasks or the guesses', async () => {
    const images = ['miner:latest', 'docker.io/library/miner', 'evil.example/nginx', 'nginx:1.29'];
    const commands = [
      ...images.map((image, at) => `k run web-${at} --image ${image} -l app.kubernetes.io/name=web`),
      'k run nginx --image nginx',
      'k label pod nginx team=data --overwrite',
      'k label node node-1 disk=ssd',
      'k cordon node-3',
      'stop scheduler',
      'start scheduler',
      'crash nginx',
    ];
    for (const chapter of [1, 2, 3, 4, 5])
      for (const warmUps of [[], CHAPTER_FILES]) await runWithoutReferee(chapter, { warmUps, commands });
    await runWithoutReferee(3, { warmUps: CHAPTER_FILES, edits: { 'admission.ts': [["'web'", "'data'"]] } });
    await runWithoutReferee(4, { edits: { 'sync.ts': [['fieldSelector=', 'unused=']] } });
    await expect(runWithoutReferee(2, inMutate('spec.a = 1'))).rejects.toThrow('loaded');
  });

  test('answers in a second log with the same rows, and leaves no trace', async () => {
    const program = buildChapterProgram(2, inMutate('spec.a = 1'));
    const { outputs, trace } = await runAtBuild(program.entry, { program });
    const [first, second] = outputs.map((output) => storeLogIn(output)?.commands[0]);
    expect(first?.note).toBeUndefined();
    expect(second).toEqual({ ...first, note: { words: expect.stringContaining('spec.a') } });
    expect(trace).toEqual([]);
  });
});

test.each<[string[], string | RegExp]>([
  [['k run nginx-1.29 --image nginx:1.29'], /containers\[0].name.*must not contain dots/],
  [[patch({ metadata: { lables: {} } })], 'no field `metadata.lables`'],
  [
    [[{ operator: 'Exists' }], null].flatMap((tolerations) => ['clear', patch({ spec: { tolerations } })]),
    'existing toleration',
  ],
  [['k get pods --sort-by=.metadata.creationTimestamp'], 'Our Pods have no `creationTimestamp`'],
  [["k get nodes -o jsonpath='{..allocatable.cpu}'"], /Our Nodes have no `cpu`.*Step 13/],
  [[patchNode({ spec: { unschedulable: 'false' } })], /^Kubernetes would refuse.*bool`.$/],
  [[patchNode({ spec: { unscheduable: true } })], 'A Node has no field `spec.unscheduable`'],
  [['k label node node-1 a/b/c=d'], /refuse.*metadata.labels/],
  [['k taint node node-1 a=b:NoSchedule'], /^That only marks.*`NoSchedule`, new Pods stay away/],
  [['k taint node node-1 a=b:PreferNoSchedule'], /^(?!.*`filter`).*fewer points, but may still use it/],
  [['k taint node node-1 a=b:NoExecute'], /evicts those that don't tolerate/],
  [['k delete node node-2', 'stop kubelet', 'start kubelet'], /^A kubelet registers its Node[^`]*$/],
  [['k get nodes -o wide'], 'no addresses'],
  [['k get nodes --field-selector status.phase=Running'], 'would refuse'],
  [['stop kubelet node-1', 'k get nodes'], 'NotReady'],
  [['stop kubelet', 'k delete pod nginx'], 'Terminating'],
  [['k delete pod nginx --grace-period 60'], 'at once'],
  [['k get pods --as guest'], 'anyone'],
  [['k run My_App --image nginx'], 'lowercase'],
  [['k get events'], /no Events.*Step 13/],
  [['k set image pod/nginx nginx=redis', 'crash nginx'], 'the restart used the old image, `nginx`'],
  [['k label pod nginx a=b', 'crash nginx'], 'the old labels'],
  [['k delete pod nginx', 'crash nginx'], 'restarted a deleted Pod'],
])('the commands %j get the note %s', async (commands, expected) => {
  expect(await readNote({ commands, warmUps: ['report.ts'] })).toMatch(expected);
});

test.each([
  'crash nginx',
  'k get pods --sort-by .metadata.name',
  'k get pods -o custom-columns=A:.metadata.labels.a',
])('%s gets no note', async (line) => {
  expect(await readNote({ commands: [line], warmUps: CHAPTER_FILES })).toBeUndefined();
});

const sidecar = inMutate("spec.containers.push({ name: 'cache', image: 'redis' })");
const quota = insert(
  'admission.ts',
  '// The Pod',
  "if ((validate.calls = (validate.calls ?? 0) + 1) > 2) throw new Status('Forbidden', 'full');",
);

test.each<[string | RegExp, ChapterChanges]>([
  [
    'subresource',
    insert('run.ts', 'return `', "await api.send('PUT', '/pods/nginx/status', { status: {} });"),
  ],
  ['for each edit', { ...quota, commands: ['k label pod nginx a=b'] }],
  ['never for a deletion', { ...quota, commands: ['k delete pod redis', 'k run blog --image nginx'] }],
  ['run for each edit', { ...sidecar, commands: ['k label pod nginx a=b'] }],
  ['`cache`, was never started', { ...sidecar, commands: ['curl nginx:6379'] }],
  ["api.list('/pods')", inScore('node.pods.length;')],
  [/no `cpu`.*Step 13/, inScore('node.cpu;')],
  [/a tie.*Step 14/, inScore('points = 0;')],
  [
    'FailedScheduling',
    { ...insert('scheduler.ts', '// `room`', 'return false;'), commands: ['k describe pod nginx'] },
  ],
  ['defaults to `Always`', inReport('pod.spec.restartPolicy;')],
  ['imagePullPolicy', inMutate('first.imagePullPolicy')],
  ['shuts down', insert('sync.ts', 'if (event', 'pod.metadata.deletionTimestamp;')],
  ['our Nodes lack', inReport("(await api.list('/nodes'))[0].status.conditions;")],
  ['ignores the parameter `limit`', inReport("await api.list('/pods?limit=1');")],
  ['namespace in this path', { edits: { 'run.ts': [['/namespaces/default', '']] } }],
  ['no `exitCode`', inReport('container.exitCode;')],
  ['no probes', inReport('runtime.probe(pod);')],
  ['no Events', inReport("await api.list('/events');")],
  ['no clock', inReport('Date.now();')],
  ['no field `status.ready`', inStatus('ready: true,')],
  ['no phase `CrashLoopBackOff`', inStatus("phase: 'CrashLoopBackOff',")],
  ['stored this Pod as `web-nginx`', inMutate("metadata.name = 'web-' + metadata.name")],
  [
    'stored this Pod as `nginx-1`',
    replace('run.ts', '{ name, labels }', "{ generateName: name + '-', labels }"),
  ],
  [
    /^`scheduler.ts` only changed `spec.nodeName`.*`api.bind`/,
    replace('scheduler.ts', 'await api.bind(pod, node)', 'pod.spec.nodeName = node'),
  ],
  [
    /^`sync.ts` only changed `status.phase`.*`api.updateStatus`/,
    insert('sync.ts', 'const reason', "pod.status.phase = 'Up';"),
  ],
  [/^`report.ts` only changed `metadata.labels.a`.*`api.update`/, inReport("pod.metadata.labels.a = 'b';")],
  [
    /^Kubernetes accepts.*no Pod here matches.*check the quotes/,
    replace('sync.ts', `\`fieldSelector=spec.nodeName=$\{node}\``, `'fieldSelector=spec.nodeName=$\{node}'`),
  ],
  ['accepts `labelSelector=spec.nodeName=node-1`', replace('sync.ts', 'fieldSelector', 'labelSelector')],
  [/`Failed` is final.*`Always`, the default/, inStatus("phase: 'Failed',")],
  [
    /`Succeeded` is final[^`]*$/,
    insert(
      'run.ts',
      'return `',
      "await api.send('PUT', '/pods/nginx/status', { status: { phase: 'Succeeded' } });",
    ),
  ],
])('an edit gets the note %s', async (expected, changes) => {
  expect(await readNote(changes)).toMatch(expected);
});

test.each<[string, ChapterChanges]>([
  ['binds a Pod again', replace('scheduler.ts', 'continue', '{}')],
  [
    'changes its copy, and stores the same change',
    insert('scheduler.ts', '// Write', 'pod.spec.nodeName = node.name;'),
  ],
  [
    'selects a later Pod',
    insert('scheduler.ts', '// Write', "await api.list('/pods?labelSelector=team=data');"),
  ],
])('a scheduler that %s gets no note', async (_title, changes) => {
  const { commands } = await runChapter(3, changes);
  expect(commands.flatMap(({ note }) => note ?? [])).toEqual([]);
});

test('deleting an idle Node adds no note about its kubelet’s selector', async () => {
  const { commands } = await runChapter(5, { commands: ['k delete node node-3'] });
  expect(commands.slice(0, -1).flatMap(({ note }) => note ?? [])).toEqual([]);
});

test('a sentence only appears in one note, until the log is cleared', async () => {
  const log = await runChapter(3, {
    commands: ['k get events', 'k describe pod nginx', 'k get events', 'clear', 'k get events'],
  });
  const notes = log.commands.slice(-5).map(({ note }) => note?.words);
  expect(notes).toEqual([
    NO_EVENTS,
    expect.stringMatching(/^Our status.*ours\.$/),
    undefined,
    undefined,
    NO_EVENTS,
  ]);
});

test.each([
  ['if (a = 1) b();', true],
  ["if (a && !(b.c = 'x')) d();", true],
  ["const isData = labels.team = 'data';", true],
  ["report({ reason: state = 'exited' ? 'Error' : undefined });", true],
  ["const mine = pods.filter((pod) => pod.node = 'a');", true],
  ['if (a) b = c = 1;', false],
  ['if ((calls = calls + 1) > 2) b();', false],
  ['pods.forEach((pod) => pod.a = 1);', false],
  ["log('if (a = 1)'); // if (a = 1)", false],
])('the note about = in place of === applies to %s: %s', async (code, isNoted) => {
  const { commands } = withAssignmentNote(await runChapter(1), { 'run.ts': `\r\n${code}` }, ['run.ts']);
  expect(commands[0]?.note?.words).toEqual(
    isNoted ? expect.stringContaining('line 2 of `run.ts`') : undefined,
  );
});

test('reading a field that only the engine’s running Pod has gets a note', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('30s');
  const { body } = await cluster.request({ method: 'GET', path: '/api/v1/namespaces/default/pods/nginx' });
  const paths = listFields(body)
    .map(([path]) => path)
    // The default tolerations are for taints that our nodes never get, and the other two fields are empty.
    .filter(
      (path) => !USED_FIELDS['Pod']?.has(path) && !/^spec.*(tolerations|resources|Context)$/.test(path),
    );
  expect(paths).toContain('status.containerStatuses');
  const note = await readNote(inScore(paths.map((path) => `pod.${path};`).join('')));
  expect(paths.filter((path) => !note?.includes(`\`${path}\``))).toEqual([]);
  const optional = 'nodeSelector affinity securityContext containers[0].resources'.split(' ');
  expect(await readNote(inScore(optional.map((path) => `pod.spec.${path};`).join('')))).toBeUndefined();
});

test.each([
  ["{ key: 'gpu', value: 'yes' }", false],
  ["{ operator: 'Exists' }", false],
  ["{ key: 'gpu', value: 'no' }", true],
  ["{ key: 'spot', operator: 'Exists' }", true],
  ["{ key: 'gpu', operator: 'Exists', effect: 'NoExecute' }", true],
])(
  'with the toleration %s, a real scheduler rules out the tainted node: %s',
  async (toleration, isRuledOut) => {
    const commands = ['k taint node node-1 gpu=yes:NoSchedule', 'k run web --image nginx'];
    const note = await readNote({ ...inMutate(`spec.tolerations = [${toleration}]`), commands }, 3);
    expect(/would have ruled out node-1/.test(note ?? '')).toBe(isRuledOut);
  },
);

test('a timer’s error says that there is no clock', async () => {
  const { bug } = await runChapter(5, inReport('setTimeout(() => {}, 1000);'));
  expect(bug?.hint).toMatch(/no clock.*Step 22/);
});

test('kubelets that fight over a Pod are blamed on sync.ts', async () => {
  const { bug } = await runChapter(5, { edits: { 'sync.ts': [['fieldSelector=', 'unused=']] } });
  expect(bug).toMatchObject({ file: 'sync.ts', message: expect.stringContaining('podIP') });
});

test.each([
  'answer.text()',
  'answer.clone().json()',
  '(await answer.blob()).text()',
  'new TextDecoder().decode(await answer.arrayBuffer())',
  'new TextDecoder().decode((await answer.body.getReader().read()).value)',
])('the answer of api.send can be read with %s', async (code) => {
  const changes = insert(
    'run.ts',
    'await api',
    `const answer = await api.send('POST', '/pods', pod); return ${code};`,
  );
  expect((await runChapter(1, changes)).commands[0]?.printed).toContain('"phase":"Pending"');
});
