/** Tests that a reader's own commands and edits in the five chapters get true answers. */
import { describe, expect, test } from 'vitest';
import type { ChapterCommand, ChapterLog } from '../../src/compact/chapters/chapter-log.ts';
import type { ChapterFile } from '../../src/explain/chapters/chapters.ts';
import { clusterAt, eventsOfType } from '../../src/explain/chapters/cluster-at.ts';
import { buildChapterProgram, type ChapterChanges, runChapter, runChapterWithErrors } from './run-chapter.ts';

const edit = (file: ChapterFile, text: string, replacement: string): ChapterChanges => ({
  edits: { [file]: [[text, replacement]] },
});
const inMutate = (code: string) => edit('admission.ts', '// This is', `${code} //`);
const inValidate = (code: string) => edit('admission.ts', '// The Pod', `${code} //`);
const inKeepRunning = (code: string) => edit('report.ts', '// `state`', `${code} //`);
const runPods = (count: number): string[] =>
  Array.from({ length: count }, (_, at) => `k run web-${at} --image nginx`);

/** What a reader sees of a command: its output, its chips and its note. */
const shown = (command?: ChapterCommand): string =>
  [command?.printed, command?.rows.map(({ words }) => `[${words}]`).join(''), command?.note?.words].join(
    '\n',
  );
const lastShown = (log: ChapterLog): string => shown(log.commands.at(-1));

test.each<[string[], string | RegExp]>([
  [['k run nginx --image nginx'], '(AlreadyExists): pods "nginx" already exists'],
  [['k -n default run a --image=nginx -l "team=data,b=c"', 'get pod a --show-labels'], 'b=c,team=data'],
  [['k run a --image nginx --dry-run=client', 'k get pod a'], 'NotFound'],
  [['k run a --image nginx --port 80'], "doesn't take --port"],
  [
    ['k run Big --image nginx'],
    /\(Invalid\): Pod "Big" is invalid: metadata.name.*RFC 1123.*\[rejects Big]/s,
  ],
  [['k run a --image nginx', 'k get pods'], /\na .*\nnginx .*\nredis /],
  [
    ['stop scheduler', 'k run b --image nginx', 'k run a --image nginx', 'start scheduler'],
    /sees a].*sees b].*\[a → .*\[b → /,
  ],
  [['k get pod a'], '(NotFound): pods "a" not found'],
  [['k cordon a'], '(NotFound): nodes "a" not found'],
  [['k delete rs a'], '(NotFound): replicasets.apps "a" not found'],
  [
    [`k patch pod nginx -p '{"metadata":{"resourceVersion":"1"}}'`],
    'pods "nginx": the object has been modified',
  ],
  [["k get pods --field-selector 'spec.nodeName=a b'"], 'No resources found'],
  [['k run a --image busybox'], /reports ErrImagePull.*\n.*`nginx`, `redis` and `miner`/],
  [['k run a --image nginx:nope'], '[reports ErrImagePull]'],
  [['k run a --image nope', 'k set image pod/a a=nginx:1.29', 'curl a'], 'Welcome to nginx!'],
  [['k set image pod/nginx nginx=redis'], 'A real kubelet would also replace the container'],
  [['k label pod nginx team=x --overwrite'], '(Forbidden): no team "x"'],
  [['k label pod nginx team=data --overwrite'], 'The Pod stays on its node'],
  [['k delete node node-2', 'k get nodes'], /node-1 .*\nnode-3 /],
  [
    ['k delete node node-2', 'stop kubelet', 'start kubelet', 'k get node node-2 --show-labels'],
    /node-2 .*disk=ssd/,
  ],
  [['k delete node node-2', 'stop kubelet node-1', 'start kubelet node-1', 'k get node node-2'], 'NotFound'],
  [['k describe pod nginx'], /^Node: +node-1\n.*^IP: +10\.244\.1\.2\nContainers:/ms],
  [['k create deployment web --image nginx'], 'only has Pods, Nodes and ReplicaSets'],
  [['k logs nginx'], "doesn't support this command"],
  [['curl redis'], /connection refused.*doesn't listen on port 80/s],
  [['curl redis:6379'], "doesn't speak HTTP"],
  [['curl nginx/nope'], '404 Not Found'],
  [['curl 10.244.2.9'], 'no route to host'],
  [['k delete pod nginx', 'curl nginx'], "There's no Pod called nginx"],
  [['k delete pod nginx', 'curl http://10.244.1.2/'], 'Welcome to nginx!'],
  [['crash nginx', 'crash nginx'], "nginx isn't running"],
  [['help'], /our own shortcuts.*stop scheduler/s],
  [['stop scheduler', 'k run a --image nginx'], /\[stores a]\n/],
  [
    ['stop scheduler', ...runPods(2), 'start scheduler'],
    /\[scheduler starts]\[scheduler sees web-0]\[scheduler sees web-1].*starts web-1/,
  ],
  [['stop kubelet', 'curl nginx'], 'Welcome to nginx!'],
  [['stop kubelet node-1', 'k run a --image nginx'], /\[a → node-1]\n/],
  [['stop kubelet node-1', 'crash nginx', 'k get pod nginx'], /nginx +Running/],
  [['stop kubelet node-1', 'crash nginx', 'start kubelet'], /\[kubelet starts on node-1].*\[reports Error]/],
  [['stop kubelet node-9'], 'Use node-1, node-2 or node-3'],
  [['stop nginx'], 'Type stop scheduler'],
  [['start scheduler'], 'already running'],
  [['ls'], 'Type help'],
])('the commands %j end with %s', async (commands, expected) => {
  const log = await runChapter(5, { commands });
  expect(lastShown(log)).toMatch(expected);
  expect(log.bug).toBeUndefined();
});

test.each<[string, ChapterChanges, string | RegExp]>([
  ['sends no containers', edit('run.ts', '[{ name, image }]', '[]'), /Invalid.*containers: Required/],
  ['removes the containers in mutate', inMutate('delete pod.spec;'), /Invalid.*containers: Required/],
  ['sends one container without a list', edit('run.ts', '[{ name, image }]', '{ name, image }'), 'a list'],
  ['sends another version', edit('run.ts', "'v1'", "'v2'"), '[rejects nginx]'],
  ['sends no kind', edit('run.ts', "kind: 'Pod',", ''), '[stores nginx]'],
  ['sends an empty version', edit('run.ts', "'v1'", "''"), '[stores nginx]'],
  [
    'sends another kind',
    edit('run.ts', "'Pod'", "'Node'"),
    'Node in version "v1" cannot be handled as a Pod',
  ],
  ['sends no name', edit('run.ts', '{ name, labels }', '{ labels }'), 'name or generateName is required'],
  [
    'names the node in mutate',
    inMutate("pod.spec.nodeName = 'node-3';"),
    '[stores nginx][node-3 sees nginx][sandbox',
  ],
  ['renames the Pod in mutate', inMutate("pod.metadata.name += '-x';"), /sets name=nginx-x.*starts nginx-x/],
  ['forges the status in mutate', inMutate("pod.status = { phase: 'Running' };"), '[drops the status]'],
  ['changes the Pod in validate', inValidate("pod.spec.nodeName = 'node-3';"), /→ node-1.*its own copy/s],
  ['logs in a hook', inMutate('console.log(pod.kind);'), '[Pod][adds team=web]'],
  ['filters out every node', edit('scheduler.ts', 'node.room > 0', 'false'), /\[no node fits nginx]\n/],
  [
    'gives negative scores',
    edit('scheduler.ts', '10 *', '-10 *'),
    '[scores node-1: -50, node-2: -20, node-3: -30][nginx → node-2]',
  ],
  ['skips the sandbox', edit('sync.ts', 'runtime.runSandbox(pod)', '{}'), '[nginx has no sandbox]'],
  ['waits forever', edit('run.ts', 'await api', 'await new Promise(() => {}); await api'), "didn't finish"],
])('kubectl run gives a true answer after an edit that %s', async (_title, changes, expected) => {
  const log = await runChapter(5, changes);
  expect(shown(log.commands[0])).toMatch(expected);
  expect(log.bug).toBeUndefined();
});

test.each<[string, ChapterChanges, string]>([
  ['an async mutate', edit('admission.ts', 'function mutate', 'async function mutate'), 'function mutate'],
  ['an async validate', edit('admission.ts', 'function val', 'async function val'), 'function validate'],
  ['an async score', edit('scheduler.ts', 'function score', 'async function score'), 'function score'],
  ['node-1 got NaN', edit('scheduler.ts', '10 *', 'node.cpu *'), 'function score'],
  ['node-1 got "50"', edit('scheduler.ts', 'return points', 'return String(points)'), 'function score'],
  ['true or false', edit('scheduler.ts', 'return node.room > 0', ''), 'function filter'],
  ['what validate returns', inValidate('return false;'), 'function validate'],
  ['a reason and a message', inValidate("throw 'no';"), 'function validate'],
  ["doesn't export", edit('run.ts', 'export ', ''), 'function run'],
  ['oops in run', edit('run.ts', '// `spec`', "throw new Error('oops in run'); //"), 'oops'],
  ['oops in mutate', inMutate("throw new Error('oops in mutate');"), 'oops'],
  ['oops in score', edit('scheduler.ts', 'return points', "throw new Error('oops in score')"), 'oops'],
  ['oops in report', inKeepRunning("throw new Error('oops in report');"), 'oops'],
  ['needs a Pod', edit('sync.ts', 'createContainer(pod)', 'createContainer()'), 'createContainer()'],
  ['wait for api.send', edit('run.ts', 'await ', ''), 'api.send'],
  ['wait for api.bind', edit('scheduler.ts', 'await api.bind', 'api.bind'), 'api.bind'],
  ['wait for api.updateStatus', edit('report.ts', 'await ', ''), 'api.updateStatus'],
  [
    'We stopped report.ts after 40 rounds',
    inKeepRunning(
      "if (state === 'running') runtime.stopContainer(pod); if (state === 'exited') runtime.createContainer(pod);",
    ),
    'function report',
  ],
  ['after 100 changes', inKeepRunning('while (true) runtime.pullImage(pod);'), 'while (true)'],
])('the error “%s” has its file and its line', async (message, changes, code) => {
  const { log, errors } = await runChapterWithErrors(5, changes);
  const [name] = Object.keys(changes.edits ?? {});
  const file = `content/cells/cluster/${name}`;
  const lines = buildChapterProgram(5, changes).files[file]?.split('\n') ?? [];
  const line = lines.findIndex((text) => text.includes(code)) + 1;
  expect(errors).toMatchObject([{ message: expect.stringContaining(message), file, line }]);
  expect(log.bug?.file).toBe(name);
});

describe('the compact cluster', () => {
  test('rejects a Pod without containers before there are hooks', async () => {
    const log = await runChapter(1, edit('run.ts', 'spec: { containers: [{ name, image }] },', ''));
    expect(eventsOfType(clusterAt(log), 'rejected')).toMatchObject([{ pod: 'nginx', at: 'server' }]);
  });

  test('mentions Status if a hook throws an Error', async () => {
    const log = await runChapter(2, inValidate("throw new Error('no miners');"));
    expect(log.commands[0]?.printed).toContain('validate threw an Error instead of a Status: no miners');
    expect(log.bug?.hint).toContain("throw new Status('Forbidden'");
  });

  test('shows ContainerCreating and RESTARTS within 44 columns', async () => {
    const { commands } = await runChapter(4);
    expect(commands.at(-2)?.printed.split('\n')).toEqual([
      'NAME   STATUS             RESTARTS  NODE',
      'nginx  ContainerCreating  0         node-1',
      'redis  ContainerCreating  0         node-1',
    ]);
  });

  test('places a waiting Pod once there is room, and gives each node its own addresses', async () => {
    const log = await runChapter(5, { commands: [...runPods(9), 'k delete pod redis'] });
    expect(shown(log.commands.at(-2))).toContain('[no node fits web-8]');
    expect(lastShown(log)).toContain('[scores node-1: 10, node-2: ✗, node-3: ✗][web-8 → node-1]');
    const { runtimes } = clusterAt(log);
    expect(runtimes.size).toBe(3);
    for (const [node, { sandboxes }] of runtimes)
      expect(sandboxes.map(({ address }) => address)).toEqual(
        sandboxes.map((_, at) => `10.244.${node.at(-1)}.${at + 2}`),
      );
  });

  test('places a waiting Pod once its node’s labels fit', async () => {
    const changes = edit('scheduler.ts', 'node.room > 0', "node.labels.gpu === 'yes'");
    const log = await runChapter(3, { ...changes, commands: ['k label node node-3 gpu=yes'] });
    expect(lastShown(log)).toMatch(/nginx → node-3.*redis → node-3/);
  });

  test('gives a recreated Pod a new sandbox, and curl follows the stored Pod', async () => {
    const log = await runChapter(5, {
      commands: ['k delete pod nginx', 'k run nginx --image redis', 'curl nginx'],
    });
    expect(lastShown(log)).toContain('10.244.1.4: connection refused');
    expect(clusterAt(log).runtimes.get('node-1')?.sandboxes[0]).toMatchObject({
      pod: 'nginx',
      container: 'running',
    });
    expect(log.bug).toBeUndefined();
  });

  test('only learns of a crash if the kubelet asks, so kubectl can disagree with the node', async () => {
    const changes = edit(
      'report.ts',
      'listContainers()',
      "listContainers().filter((c) => c.state !== 'exited')",
    );
    const log = await runChapter(5, {
      ...changes,
      commands: ['crash nginx', 'curl nginx', 'k get pod nginx'],
    });
    expect(shown(log.commands.at(-2))).toContain('connection refused');
    expect(lastShown(log)).toMatch(/nginx +Running/);
  });

  test.each(["'/pods'", "'/pods?fieldSelector=spec.nodeName=' + node"])(
    'lets an async start list %s, and catch up on a missed deletion',
    async (path) => {
      const catchUp = `const pods = await api.list(${path});
        for (const { pod } of runtime.listSandboxes())
          if (!pods.some(({ metadata }) => metadata.uid === pod.metadata.uid)) runtime.removePod(pod);`;
      const log = await runChapter(5, {
        edits: {
          'sync.ts': [['const mine', `${catchUp} const mine`]],
        },
        commands: ['stop kubelet node-1', 'k delete pod redis', 'start kubelet node-1'],
      });
      expect(lastShown(log)).toContain('[kubelet starts on node-1][removes redis][node-1 sees nginx]\n');
      expect(log.bug).toBeUndefined();
    },
  );

  test('keeps the log short when kubelets fight over a status, and blames the reader’s line', async () => {
    const changes = edit('sync.ts', 'fieldSelector=', 'ignored=');
    const { log, errors } = await runChapterWithErrors(4, {
      ...changes,
      commands: ['k run typo --image ngnix'],
    });
    expect(log.commands.at(-1)?.rows.length).toBeLessThan(25);
    expect(lastShown(log)).toContain("[node-2: can't pull ngnix]");
    expect(errors).toMatchObject([
      { file: 'content/cells/cluster/sync.ts', line: 27, hint: expect.stringContaining("own node's Pods") },
    ]);
  });

  test('stores at most 20 Pods', async () => {
    expect(lastShown(await runChapter(1, { commands: runPods(20) }))).toContain('only stores 20 Pods');
  });

  test('ends a run whose log is full, and keeps the earlier commands whole', async () => {
    const log = await runChapter(5, inMutate("pod.metadata.annotations = { a: 'a'.repeat(30_000) };"));
    expect(shown(log.commands[0])).toContain('[reports Running]');
    expect(lastShown(log)).toContain('The log is full');
    expect([...clusterAt(log).pods.keys()]).toEqual(['nginx']);
  });
});
