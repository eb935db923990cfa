/** Tests the sentence that tells a reader what their edit changed, which is computed from two runs. */
import { expect, test } from 'vitest';
import { type Authorizer, Cluster, type ClusterOptions, type MutatingHook, type ScorePlugin } from '#engine';
import { buildFilm } from '../../../src/browser/pictures/world/run/film.ts';
import {
  type ComparableRun,
  compareRuns,
  type SentencePart,
  summarizeChange,
} from '../../../src/explain/change/change-summary.ts';
import type { Output } from '../../../src/runtime/protocol.ts';
import { captionsOf } from '../../browser/pictures/film-captions.ts';

interface Program {
  readonly options?: ClusterOptions;
  readonly commands?: readonly string[];
  readonly prints?: string;
  readonly wait?: string;
}

async function runScenario({
  options = {},
  commands = ['run nginx --image nginx'],
  prints,
  wait = '2s',
}: Program): Promise<ComparableRun> {
  const cluster = new Cluster(options);
  for (const command of commands) await cluster.kubectl(command);
  await cluster.sleep(wait);
  const outputs: Output[] = prints === undefined ? [] : [{ kind: 'log', level: 'log', text: prints }];
  return { events: cluster.trace.events, outputs };
}

const textOf = (parts: readonly SentencePart[]): string =>
  parts.map((part) => (typeof part === 'string' ? part : `[${part.mark}]`)).join('');

const summary = async (before: Program, after: Program): Promise<string> =>
  textOf(summarizeChange(await runScenario(before), await runScenario(after)).parts);

const pluginFavoring = (node: string): ScorePlugin => ({
  name: 'Favorite',
  score: (_pod, { name }) => (name === node ? 100 : 0),
});
const score = (plugin: ScorePlugin, weight = 5): ClusterOptions => ({
  scheduler: { score: [{ plugin, weight }] },
});

const labels = (team: string): ClusterOptions => ({
  admission: {
    mutating: [
      {
        name: 'team.example.com',
        rules: [{ operations: ['CREATE'], resources: ['pods'] }],
        review: () => ({ allowed: true, patch: [{ op: 'add', path: '/metadata/labels/team', value: team }] }),
      } satisfies MutatingHook,
    ],
  },
});

test('the summary reports that a Pod goes to another node', async () => {
  expect(
    await summary({ options: score(pluginFavoring('node-1')) }, { options: score(pluginFavoring('node-3')) }),
  ).toBe('With your change, nginx goes to [node-3] instead of node-1.');
});

test('the summary points to the deciding event in both runs', async () => {
  const [before, after] = [
    await runScenario({}),
    await runScenario({ options: score(pluginFavoring('node-3')) }),
  ];
  const { after: at = 0, before: was = 0 } = summarizeChange(before, after);
  expect(after.events[at - 1]?.kind).toBe('node.selected');
  expect(before.events[was - 1]?.kind).toBe('node.selected');
});

test('the summary groups several Pods that go to one node', async () => {
  const commands = ['one', 'two', 'three', 'four'].map((name) => `run ${name} --image nginx`);
  expect(
    await summary(
      { options: { nodes: 3 }, commands },
      { options: { nodes: 3, ...score(pluginFavoring('node-2'), 50) }, commands },
    ),
  ).toBe('With your change, all four Pods go to [node-2].');
});

test('the summary reports a changed score if the node is the same', async () => {
  expect(await summary({}, { options: score(pluginFavoring('node-1')) })).toBe(
    'With your change, node-1 gets [897 points] instead of 397, and nginx still goes to node-1.',
  );
});

test('the summary reports a request that’s newly refused or newly accepted', async () => {
  const frozen: Authorizer = {
    name: 'Frozen',
    authorize: ({ verb }) =>
      verb === 'delete' ? { decision: 'Deny', reason: 'frozen' } : { decision: 'NoOpinion', reason: '' },
  };
  const commands = [
    'create clusterrolebinding jane --clusterrole=cluster-admin --user=jane',
    'run nginx --image nginx',
    'delete pod nginx --as jane',
  ];
  const [free, refused] = [{ commands }, { commands, options: { authorizers: [frozen] } }];
  expect(await summary(free, refused)).toBe("With your change, [jane isn't allowed to delete Pods: frozen].");
  expect(await summary(refused, free)).toContain('the request is [accepted]');
});

test('the summary reports a changed label, a new label and a changed name', async () => {
  expect(await summary({ options: labels('web') }, { options: labels('data') })).toBe(
    'With your change, nginx has the label [team=data] instead of team=web.',
  );
  expect(await summary({}, { options: labels('data') })).toBe(
    'With your change, nginx has the label [team=data].',
  );
  expect(await summary({}, { commands: ['run web --image nginx'] })).toBe(
    'With your change, the Pod is [web] instead of nginx.',
  );
});

test.each([
  [['a'], ['a', 'b'], "there's another Pod: [b]"],
  [['a'], ['a', 'b', 'c'], 'there are [two more Pods]'],
  [['a', 'b'], ['c', 'd'], 'the cluster has [c and d] instead of a and b'],
  [['a'], ['b', 'c'], 'the cluster has [b and c] instead of a'],
  [['a', 'b'], ['a'], "there's [no Pod b]"],
])('the summary reports that the Pods %j become %j', async (before, after, expected) => {
  const runs = (names: string[]): Program => ({ commands: names.map((name) => `run ${name} --image nginx`) });
  expect(await summary(runs(before), runs(after))).toContain(`With your change, ${expected}`);
});

test('the summary reports a different exit code', async () => {
  expect(
    await summary(
      { commands: ['run job --image busybox --restart Never -- true'] },
      { commands: ['run job --image busybox --restart Never -- false'] },
    ),
  ).toBe('With your change, job [exits with code 1] instead of finishing.');
});

test('the summary quotes the output if nothing else differs', async () => {
  expect(await summary({ prints: 'a\nb' }, { prints: 'a\nc' })).toBe(
    'With your change, the program prints “[c]” instead of “b”.',
  );
});

test('the summary only quotes the first of several different lines', async () => {
  expect(await summary({ prints: 'a\nb' }, { prints: 'c\nd' })).toBe(
    'With your change, the program prints “[c]” instead of “a”, and one more line is different.',
  );
});

const web = 'create deployment web --image nginx';

test.each([
  [`${web}:1.29`, 'image of Deployment web is [nginx:1.29] instead of nginx'],
  [`${web} --replicas 3`, 'web ends up with [3 Pods] instead of 1'],
  [`${web}:nope`, 'a Pod of web is stuck in [ErrImagePull]'],
])('the summary never mentions a generated Pod name: %s', async (command, expected) => {
  const sentence = await summary({ commands: [web] }, { commands: [command] });
  expect(sentence).toContain(expected);
  expect(sentence).not.toMatch(/web-\w{5}/);
});

test('a Pod that’s gone by the end is still compared', async () => {
  const script = (seconds: number): Program => ({
    commands: [`run app --image busybox -- sleep ${seconds}`, 'delete pod app --now'],
  });
  expect(await summary(script(100), script(200))).toBe(
    'With your change, args[1] of app is [200] instead of 100.',
  );
});

test('each Deployment’s Pods are counted separately', async () => {
  const both = (webs: number, apis: number): Program => ({
    commands: [`${web} --replicas ${webs}`, `create deployment api --image nginx --replicas ${apis}`],
  });
  expect(await summary(both(1, 1), both(1, 2))).toBe(
    'With your change, api ends up with [2 Pods] instead of 1.',
  );
});

test('a difference in the output takes priority over one in a stored field', async () => {
  const [book, edited] = [
    await runScenario({ prints: 'a' }),
    await runScenario({ options: labels('data'), prints: 'b' }),
  ];
  expect(textOf(compareRuns(book, edited).sentence)).toContain('prints “[b]” instead of “a”');
  expect(textOf(compareRuns(book, edited, true).sentence)).toBe(
    'With your change, [the marked lines] are different.',
  );
  expect(textOf(compareRuns(book, { ...edited, outputs: book.outputs }, true).sentence)).toBe(
    'The output is the same. With your change, nginx has the label [team=data].',
  );
});

const pod = (container: object, ...others: object[]): Program => ({
  commands: [
    `run web --image busybox --overrides '${JSON.stringify({ spec: { containers: [{ name: 'web', image: 'busybox', command: ['sleep', '1h'], ...container }, ...others] } })}'`,
  ],
  wait: '20s',
});

test.each<[string, Program]>([
  ['web is stuck in [CreateContainerConfigError]', pod({ envFrom: [{ configMapRef: { name: 'none' } }] })],
  ['web is stuck in [InvalidImageName]', pod({ image: 'Busybox' })],
  ['web is stuck in [ErrImageNeverPull]', pod({ imagePullPolicy: 'Never' })],
  ['web also has the container [logger]', pod({}, { name: 'logger', image: 'nginx' })],
  ['web is [restarted once]', pod({ command: ['sleep', '12'] })],
  ["web is running, and it's [not ready]", pod({ readinessProbe: { exec: { command: ['false'] } } })],
  [
    'web runs out of memory and is [killed]',
    pod({
      command: ['sh', '-c', 'head -c 100m /dev/zero | tail'],
      resources: { limits: { memory: '64Mi' } },
    }),
  ],
])('the summary reports that %s', async (expected, changed) => {
  expect(await summary(pod({}), changed)).toBe(`With your change, ${expected}.`);
});

test('the summary reports that an added command is rejected', async () => {
  const commands = ['run nginx --image nginx', 'run nginx --image httpd'];
  expect(await summary({}, { commands })).toMatch(/^With your change, \[.*already/);
});

test('the map says why a Pod is not starting', async () => {
  const { events } = await runScenario(pod({ envFrom: [{ configMapRef: { name: 'none' } }] }));
  expect(captionsOf(buildFilm({ events, untraced: [] })).at(-1)).toBe(
    'The kubelet reports CreateContainerConfigError.',
  );
});

test('the summary says so if nothing differs', async () => {
  expect(await summary({ prints: 'a' }, { prints: 'a' })).toBe('The output is the same.');
});

test('“With your change” and “Without your change” each describe the right run', async () => {
  const [valid, invalid] = [
    await runScenario({}),
    await runScenario({ commands: ['run A_b --image nginx'] }),
  ];
  expect(textOf(compareRuns(valid, invalid).without ?? [])).toMatch(
    /^Without your change, the request is \[accepted\]. With it, the Pod is invalid/,
  );
  expect(textOf(compareRuns(invalid, valid).sentence)).toMatch(
    /^With your change, the request is \[accepted\]. Without it, the Pod is invalid/,
  );
});

test.each([
  ['run web --image nginx', 'web is [a Pod by itself]'],
  ['get pods', 'the run creates [no Pods] for web'],
])(
  'if the edit removes a Deployment, the summary doesn’t compare Pod counts: %s',
  async (command, expected) => {
    expect(await summary({ commands: [web] }, { commands: [command] })).toBe(
      `With your change, ${expected}.`,
    );
  },
);

test('the summary reports the different command line of another image', async () => {
  expect(await summary({ wait: '9s' }, { commands: ['run nginx --image redis'], wait: '9s' })).toContain(
    'the container nginx runs “[docker-entrypoint.sh redis-server]” instead of',
  );
});

test('compareRuns names a kubectl command that the edit broke', async () => {
  const error = 'timed out waiting for the condition on pods/nginx';
  const waiting = (timeout: string, prints: string): Promise<ComparableRun> =>
    runScenario({
      commands: ['run nginx --image nginx', `wait pod/nginx --for=condition=Ready --timeout=${timeout}`],
      prints,
    });
  const [met, late] = [await waiting('5s', 'met'), await waiting('100ms', `error: ${error}`)];
  const { sentence, without = [] } = compareRuns(met, late);
  expect(textOf(sentence)).toContain(` [kubectl wait fails]: ${error}.`);
  expect(textOf(without)).not.toContain('fails');
  const later = await waiting('200ms', `error: ${error}`);
  expect(textOf(compareRuns(late, later).sentence)).not.toContain('fails');
});

test('an error that the program doesn’t print is only reported if the reader wrote its command', async () => {
  const [run, label] = ['run nginx --image nginx', 'label pod nginx run=web'];
  expect(await summary({ commands: [run] }, { commands: [run, label] })).toContain(
    "[kubectl label fails]: 'run' already has a value",
  );
  const commands = ['run web --image nginx', 'get pod nginx'];
  expect(await summary({ commands: [run, 'get pod nginx'] }, { commands })).not.toContain('fails');
});

test('the summary gives the root cause of an exec that can’t start', async () => {
  const executing = async (command: string): Promise<ComparableRun> => {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    await cluster.until({ pod: 'nginx', settled: true });
    const { stdout, stderr } = await cluster.kubectl(`exec nginx -- ${command}`);
    return { events: cluster.trace.events, outputs: [{ kind: 'log', level: 'log', text: stdout + stderr }] };
  };
  const { sentence } = compareRuns(await executing('hostname'), await executing('ps'));
  expect(textOf(sentence)).toContain(' [kubectl exec fails]: "ps": executable file not found in $PATH.');
});
