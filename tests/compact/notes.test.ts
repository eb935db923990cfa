/** Tests that the compact cluster says so when it differs from Kubernetes. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import type { Gap } from '../../src/compact/chapters/chapter-log.ts';
import { listFields, USED_FIELDS } from '../../src/compact/chapters/notes/used-fields.ts';
import { withAssignmentNote } from '../../src/explain/chapters/assignment-note.ts';
import { CHAPTER_FILES, type ChapterFile } from '../../src/explain/chapters/chapters.ts';
import { type ChapterChanges, runChapter } from './run-chapter.ts';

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

describe('a run’s gaps', () => {
  test.each<[ChapterChanges, Gap[]]>([
    [inMutate('first.resources = {}'), [{ field: 'spec.containers[0].resources', file: 'admission.ts' }]],
    [inMutate("metadata.labels.a = 'b@c'"), [{ field: 'metadata.labels', file: 'admission.ts' }]],
    [inScore('pod.spec.priority;'), [{ field: 'spec.priority', file: 'scheduler.ts', isRead: true }]],
    [replace('run.ts', 'spec: {', 'spec: { a: 1,'), [{ field: 'spec.a', file: 'run.ts' }]],
    [
      { commands: [patchNode({ spec: { taints: [{ key: 'a' }] } })] },
      [{ field: 'spec.taints', file: undefined }],
    ],
  ])('name each field once, with its file (%#)', async (changes, gaps) => {
    expect((await runChapter(5, changes)).gaps).toEqual(gaps);
  });

  test('aren’t missing for a random Pod that the engine refuses, or drops a field of', async () => {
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
    const pods = (await fc.sample(fc.tuple(place, value), { numRuns: 60 })).map(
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
    let refusedCount = 0;
    for (const pod of pods) {
      const { status } = await new Cluster({ nodes: [] }).request({ ...request, body: JSON.parse(pod) });
      if (status < 400) continue;
      const { commands, gaps } = await runChapter(1, replace('run.ts', "pods', pod)", `pods', ${pod})`));
      if (commands[0]?.failed) continue;
      expect(gaps, pod).toBeDefined();
      refusedCount++;
    }
    expect(refusedCount).toBeGreaterThan(0);
  });

  test('don’t exist in the book’s runs, the warm-ups, the tasks or the guesses', async () => {
    const images = ['miner:latest', 'docker.io/library/miner', 'nginx:1.29'];
    // Chapter 2's stranger sends this image. From chapter 4 on, only the full cluster could pull it.
    const stranger = 'k run site --image evil.example/nginx';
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
      for (const warmUps of [[], CHAPTER_FILES]) {
        const typed = chapter < 4 ? [stranger, ...commands] : commands;
        expect((await runChapter(chapter, { warmUps, commands: typed })).gaps).toBeUndefined();
      }
  });
});

test.each<[string[], string | RegExp]>([
  [['k taint node node-1 a=b:NoSchedule'], /^That only marks.*`node.taints`/],
  [['k delete node node-2', 'stop kubelet', 'start kubelet'], /^A kubelet registers its Node[^`]*$/],
  [['stop kubelet node-1', 'k get nodes'], 'NotReady'],
  [['stop kubelet', 'k delete pod nginx'], 'Terminating'],
  [['k set image pod/nginx nginx=redis', 'crash nginx'], 'the restart used the old image, `nginx`'],
  [['k label pod nginx a=b', 'crash nginx'], 'the old labels'],
  [['k delete pod nginx', 'crash nginx'], 'restarted a deleted Pod'],
])('the commands %j get the note %s', async (commands, expected) => {
  expect(await readNote({ commands, warmUps: ['report.ts'] })).toMatch(expected);
});

test.each([
  ...['get events', 'logs nginx', 'exec nginx -- ls', 'top pods', 'get deployments', 'describe pod nginx'],
  ...['get nodes -o wide', 'get pods --as guest', 'get pods -o yaml', 'delete pod nginx --grace-period 60'],
])('kubectl %s offers the full cluster, each time', async (line) => {
  const { commands } = await runChapter(5, { commands: ['k describe node node-1', `k ${line}`] });
  expect(commands.at(-1)?.note?.needsPlayground).toBe(true);
});

test.each(['crash nginx', 'k get pods -o wide', 'k get nodes'])('%s gets no note', async (line) => {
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
  ["api.list('/pods')", inScore('node.pods.length;')],
  [/no `cpu`.*Step 13/, inScore('node.cpu;')],
  [/^For \w+, node-1 had the same score as node-2 and node-3.*step 14/, inScore('points = 0;')],
  ['defaults to `Always`', inReport('pod.spec.restartPolicy;')],
  ['imagePullPolicy', inMutate('first.imagePullPolicy')],
  ['shuts down', insert('sync.ts', 'if (event', 'pod.metadata.deletionTimestamp;')],
  ['our Nodes lack', inReport("(await api.list('/nodes'))[0].status.conditions;")],
  ['ignores the parameter `limit`', inReport("await api.list('/pods?limit=1');")],
  ['namespace in this path', { edits: { 'run.ts': [['/namespaces/default', '']] } }],
  ['no `exitCode`', inReport('container.exitCode;')],
  ['no probes', inReport('runtime.probe(pod);')],
  ['empty `resources`', inMutate("first.resources.limits = { cpu: '1' }")],
  ['no Events', inReport("await api.list('/events');")],
  ['no clock', inReport('Date.now();')],
  ["can't tell what Kubernetes would do with `status.ready`", inStatus('ready: true,')],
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
    commands: ['k cordon node-1', 'k cordon node-2', 'clear', 'k cordon node-3'],
  });
  const [first, ...others] = log.commands.slice(-4).map(({ note }) => note?.words);
  expect(first).toMatch(/^That only marks/);
  expect(others).toEqual([undefined, undefined, first]);
});

test('a Status without a message is reported at its own line', async () => {
  const { bug } = await runChapter(2, replace('admission.ts', "'Forbidden', ", ''));
  expect(bug).toMatchObject({ message: expect.stringContaining('needs a reason'), line: 15 });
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
