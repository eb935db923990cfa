/** Tests what a chapter's card says about the full cluster, on real runs of both clusters. */
import { describe, expect, test } from 'vitest';
import { buildFilm } from '../../../src/browser/pictures/world/run/film.ts';
import type { StoreLog } from '../../../src/compact/driver/store-log.ts';
import { answerCard, answerCarriedCard, type CardCluster } from '../../../src/explain/bring/card-answer.ts';
import type { RunProgram } from '../../../src/explain/bring/compare-clusters.ts';
import type { FullAnswer, FullRun } from '../../../src/explain/bring/full-answer.ts';
import { CHAPTER_FILES } from '../../../src/explain/chapters/chapters.ts';
import { type ChapterFiles, editedFiles } from '../../../src/explain/chapters/files.ts';
import { CHAPTERS_FOLDER } from '../../../src/explain/chapters/program.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import type { Program } from '../../../src/runtime/protocol.ts';
import { buildChapterProgram, type ChapterChanges, runChapter } from '../../compact/run-chapter.ts';

/** Adds code to the end of `mutate`. */
const mutating = (code: string, more: ChapterChanges = {}): ChapterChanges => {
  const names =
    "const { metadata, spec } = pod, [first] = spec.containers, isData = metadata.labels.team === 'data';";
  return {
    ...more,
    edits: { ...more.edits, 'admission.ts': [['labels };', `labels }; ${names} ${code};`]] },
  };
};
const SEND = "await api.send('POST', '/namespaces/default/pods', pod);";
/** Replaces run.ts's request. */
const sending = (code: string, commands: string[] = []): ChapterChanges => ({
  commands,
  edits: { 'run.ts': [[SEND, `const PODS = '/namespaces/default/pods'; ${code};`]] },
});
const typing = (...commands: string[]): ChapterChanges => ({ commands });
const patch = (changes: object): string => `k patch pod nginx -p '${JSON.stringify(changes)}'`;

const HARMLESS = "metadata.annotations = { a: 'b' }";
const SSD = "if (isData) spec.nodeSelector = { disk: 'ssd' }";
const NON_ROOT = 'spec.securityContext = { runAsNonRoot: true }';
const ALL_TEAMS =
  "labelSelector: { matchExpressions: [{ key: 'team', operator: 'Exists' }] }, topologyKey: 'kubernetes.io/hostname'";

function readFiles(chapter: number, changes?: ChapterChanges): ChapterFiles {
  const { files } = buildChapterProgram(chapter, changes);
  return Object.fromEntries(
    CHAPTER_FILES.slice(0, chapter).map((file) => [file, files[`${CHAPTERS_FOLDER}/${file}`]]),
  );
}

const runProgram: RunProgram = async (program) => {
  const { trace, untraced, outputs } = await runAtBuild(program.entry, { program });
  return { events: trace, untraced, outputs };
};

async function readCard(chapter: number, changes: ChapterChanges): Promise<CardCluster> {
  const [files, log] = [readFiles(chapter, changes), await runChapter(chapter, changes)];
  expect(log.gaps).toBeDefined();
  return { files, edited: editedFiles(files, readFiles(chapter)), log };
}

async function ask(chapter: number, changes: ChapterChanges): Promise<FullAnswer> {
  const card = await readCard(chapter, changes);
  const answer = await answerCard(card, readFiles(chapter), runProgram);
  if (answer.kind !== 'differs') return answer;
  const linesOf = ({ commands }: StoreLog): string[] => commands.map(({ line }) => line);
  expect(linesOf(answer.run.log)).toEqual(linesOf(card.log));
  expect(answer.run.caption.length).toBeLessThanOrEqual(180);
  return answer;
}

async function readRun(chapter: number, changes: ChapterChanges): Promise<FullRun> {
  const answer = await ask(chapter, changes);
  if (answer.kind !== 'differs') throw new Error(`The answer is ${JSON.stringify(answer)}.`);
  return answer.run;
}

/** Returns the answer as one line, with what's left out in brackets. */
async function readAnswer(chapter: number, changes: ChapterChanges): Promise<string> {
  const answer = await ask(chapter, changes);
  if (answer.kind !== 'differs')
    return `${answer.kind}: ${'caption' in answer ? answer.caption : answer.note}`;
  const { caption, note, leftOut } = answer.run;
  return [caption, note, `[${leftOut}]`].filter(Boolean).join(' ');
}

/** Describes the map's last picture, with any part that it draws as down. */
function describeMap({ trace }: FullRun): string[] {
  const { stops } = buildFilm(trace);
  const pods = stops.at(-1)?.census.pods ?? [];
  return [
    ...pods.map(({ id, node = 'no node', state }) => `${id} ${node} ${state}`),
    ...stops.flatMap(({ census }) => [...census.faults]),
  ];
}

const printedBy = ({ log }: FullRun, line: string): string | undefined =>
  log.commands.findLast((command) => command.line === line)?.printed;

test.each<[number, string, string | RegExp]>([
  [
    2,
    "first.resources = { requests: { cpu: '64' } }",
    /^nginx is stored, but later stays Pending. The nodes don’t have enough CPU.*4 CPUs.*\[`resources`]/,
  ],
  [
    2,
    'first.resources = { requests: { cpu: 2 }, limits: { cpu: 1 } }',
    /^nginx is rejected: .*must be less than or equal to cpu limit/,
  ],
  [2, "metadata.labels.owner = 'a@b'", /^nginx is rejected: .*must be an empty string or consist of/],
  [2, "spec.serviceAccountName ??= 'app'", /with `serviceAccountName: default`. .*\[default values]/],
  [
    2,
    "if (spec.tolerations?.length) throw new Status('Forbidden', 'no')",
    'nginx is rejected. Kubernetes fills in its defaults',
  ],
  [
    2,
    "metadata.namespace = 'kube-system'",
    'does not match the namespace sent on the request. [other namespaces]',
  ],
  [
    3,
    "if (isData) spec.nodeselector = { disk: 'ssd' }",
    'redis is stored without `spec.nodeselector`. The API server drops',
  ],
  [
    3,
    `spec.affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ ${ALL_TEAMS} }] } }`,
    'redis goes to node-3 instead of node-1. node-1 is too close to a Pod that this one has to avoid. [`affinity`]',
  ],
  [
    3,
    "spec.affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 9, preference: { matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }] } }] } }",
    'agrees: On the full cluster, `NodeAffinity` prefers node-2 for nginx, but your `score` outvotes it.',
  ],
  [
    3,
    "(spec.volumes ??= []).push({ name: 'a', persistentVolumeClaim: { claimName: 'data' } })",
    /^nginx stays Pending.*"data" not found.*\[`volumes`]/,
  ],
  [3, "spec.schedulerName = 'batch'", 'It asks for the scheduler `batch`, which isn’t running.'],
  [4, "metadata.finalizers = ['example.com/a']", /^blog is still listed after its deletion.*\[`finalizers`]/],
  [
    4,
    "first.env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'a' } } }]",
    /It needs the Secret `db`.*\[`env`]/,
  ],
  [
    4,
    "first.image = 'registry.example.com/' + first.image",
    /^nginx runs, provided that its registry has.*placeholder. \[other images]/,
  ],
  [4, "first.image = 'ngnix'", /^agrees/],
  [
    5,
    'first.securityContext = { readOnlyRootFilesystem: true }',
    /exits with code 1. Its log says: mkdir.*Read-only file system/,
  ],
  [
    5,
    `${HARMLESS}; first.livenessProbe = { httpGet: { port: 81 } }`,
    /fails its liveness probe.*\[`livenessProbe`]/,
  ],
  [
    5,
    "spec.containers.push({ name: 'a', image: 'envoyproxy/envoy' })",
    /^nginx runs with 2 containers.*the image `envoyproxy\/envoy`.*\[extra containers]/,
  ],
  [5, "first.command = ['sleep', '1d']", 'nginx runs, but doesn’t answer `curl`.'],
])('in chapter %i, a `mutate` with %s gets the answer %s', async (chapter, code, expected) => {
  expect(await readAnswer(chapter, mutating(code))).toMatch(expected);
});

test.each<[number, string, string | RegExp]>([
  [2, 'metadata.annotations = { a: true }', /^nginx is rejected: .*unmarshal bool/],
  [2, "spec.priorityClassName = 'high'", 'nginx is rejected: no PriorityClass with name high was found.'],
  [
    2,
    "metadata.ownerReferences = [{ apiVersion: 'v1', kind: 'Pod', name: 'a', uid: '1' }]",
    'nginx is deleted. Its owner doesn’t exist',
  ],
  [
    2,
    `${HARMLESS}; spec.containers.push({ name: 'a', image: 'busybox', command: ['sleep', '1h'] })`,
    /^agrees/,
  ],
  [2, `${HARMLESS}; spec.initContainers = [{ name: 'a', image: 'busybox', command: ['true'] }]`, /^agrees/],
  [2, `${HARMLESS}; first.image = 'docker.io/library/' + first.image + ':alpine'`, /^agrees/],
  [
    2,
    `${HARMLESS}; if (first.image === 'miner') first.image = 'nginx:nope'`,
    'helper is stored, but later can’t start, because the kubelet can’t get `nginx:nope`.',
  ],
  [
    3,
    "spec.volumes ??= [{ name: 'a', emptyDir: {} }]",
    'is stored without `volumes[0].name: a`. Kubernetes fills in',
  ],
  [
    3,
    `spec.topologySpreadConstraints = [{ maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', ${ALL_TEAMS} }]`,
    'node-1 would spread the Pods too unevenly.',
  ],
  [
    3,
    'first.ports = [{ containerPort: 80, hostPort: 80 }]',
    'node-1 doesn’t have the Pod’s host port free. [`ports`]',
  ],
  [3, "spec.schedulingGates = [{ name: 'a' }]", 'until someone removes its `schedulingGates`'],
  [3, "spec.nodeName = 'node-9'", 'nginx goes to node-9, but later is deleted. There’s no node-9'],
  [
    4,
    "spec.volumes = [{ name: 'a', configMap: { name: 'a' } }]; first.volumeMounts = [{ name: 'a', mountPath: '/a' }]",
    'nginx can’t start. It needs the ConfigMap `a`',
  ],
  [5, "first.resources = { limits: { memory: '128m' } }", 'which means 128 thousandths of a byte'],
  [5, "first.resources = { limits: { memory: '4Mi' } }", 'runs out of memory'],
  [
    5,
    "first.readinessProbe = { httpGet: { path: '/healthz', port: 80 } }",
    'Its readiness probe gets the status 404.',
  ],
  [
    5,
    "spec.initContainers = [{ name: 'a', image: 'busybox', command: ['sleep', '1h'] }]",
    'It waits for an init container',
  ],
  [
    5,
    "spec.initContainers = [{ name: 'a', image: 'redis', restartPolicy: 'Always' }]",
    /^redis can’t stay up/,
  ],
  [5, "spec.containers.push({ name: 'a', image: 'nginx:nope' })", /^nginx only starts in part.*nginx:nope/],
  [5, "spec.restartPolicy = 'Never'; first.command = ['true']", 'nginx runs to its end'],
  [5, 'spec.activeDeadlineSeconds = 30', 'nginx fails: `DeadlineExceeded`'],
  [5, 'spec.hostNetwork = true', 'nginx runs with its node’s address'],
])(
  'in chapter %i, a rarer `mutate` with %s gets the answer %s',
  { tags: ['slow'] },
  async (chapter, code, expected) => {
    expect(await readAnswer(chapter, mutating(code))).toMatch(expected);
  },
);

test.each<[string, string | RegExp]>([
  ["await api.send('POST', PODS + '?dryRun=All', pod)", /nothing is stored or changed. \[dry runs]/],
  [
    `await api.send('POST', PODS + '?dryRun=All', pod); ${SEND}`,
    'stores nothing. Then the API server stores nginx.',
  ],
  ["await api.send('POST', '/pods', pod)", '`POST /pods` is refused: the path needs the Pod’s namespace.'],
  ["await api.send('POST', PODS + '?fieldValidation=Strict', pod)", /^agrees/],
  [
    `${SEND} await api.send('DELETE', PODS)`,
    '`DELETE /namespaces/default/pods` goes through. That removes nginx.',
  ],
  [
    "await api.send('POST', '/apis/apps/v1/namespaces/default/deployments', { metadata: { name }, spec: { replicas: 2, selector: { matchLabels: labels }, template: pod } })",
    'The API server stores the Deployment `nginx`. A controller creates 2 Pods.',
  ],
  [
    "return (await (await api.send('POST', PODS, pod)).json()).status.qosClass",
    'and prints: BestEffort. [default values]',
  ],
  [`pod.spec.containers[0].ports = 'a'; ${SEND}`, /^nginx is rejected: .*ports/],
])('a run.ts with %s gets the answer %s', async (code, expected) => {
  expect(await readAnswer(1, sending(code))).toMatch(expected);
});

test.each<[number, ChapterChanges, string | RegExp]>([
  [1, typing('k run nginx-1.29 --image nginx:1.29'), /^nginx-1.29 is rejected: .*must not contain dots/],
  [1, typing(patch({ metadata: { lables: {} } })), 'gets a warning: unknown field "metadata.lables"'],
  [1, typing('k label node node-1 a/b/c=d'), '`kubectl label node node-1 a/b/c=d` is refused'],
  [
    1,
    typing(...[[{ operator: 'Exists' }], null].map((tolerations) => patch({ spec: { tolerations } }))),
    /is refused.*existing toleration/,
  ],
  [
    1,
    typing('k create namespace dev', 'k run web --image nginx -n dev'),
    'stores web in the namespace `dev`. [other namespaces]',
  ],
  [
    2,
    { ...typing('k create deployment a --image miner'), warmUps: ['admission.ts'] },
    'Its Pods are rejected: no mining here.',
  ],
  [
    3,
    typing('k cordon node-1', 'k run web --image nginx'),
    'web goes to node-3 instead of node-1. node-1 is cordoned.',
  ],
  [
    3,
    typing('k taint node node-1 a=b:NoSchedule', 'k run web --image nginx'),
    'node-1 has a taint that the Pod doesn’t tolerate. [taints]',
  ],
  [3, typing('k taint node node-1 a=b:NoExecute'), 'nginx is evicted from node-1'],
  [3, typing('k drain node-1 --force'), /^nginx is evicted from node-1.*\[`kubectl drain`]/],
  [3, typing('k delete node node-1'), 'nginx goes to node-1, but later is deleted.'],
  [
    3,
    mutating("spec.nodeName = 'node-2'", typing('k run web --image nginx')),
    /^web goes to node-2, but later .*`OutOfpods`/,
  ],
  [
    3,
    mutating(
      "if (spec.dnsPolicy && metadata.labels.team === 'nobody') metadata.labels.team = 'web'",
      typing('k label pod nginx team=nobody --overwrite'),
    ),
    '`kubectl label` goes through.',
  ],
  [5, typing('k set image pod/nginx nginx=nginx:1.27'), 'nginx gets a new container, from `nginx:1.27`.'],
])('the full cluster repeats the typed commands (%#)', async (chapter, changes, expected) => {
  expect(await readAnswer(chapter, changes)).toMatch(expected);
});

test.each<[string, number, ChapterChanges]>([
  ['the image that the full cluster lacks', 2, {}],
  ['a tie', 4, {}],
  [
    'Part 2’s tainted node',
    3,
    { edits: { 'scheduler.ts': [['10 * node.room', "node.name === 'node-3' ? 9 : 1"]] } },
  ],
  ['a stopped scheduler', 3, typing('stop scheduler', 'k run web --image nginx')],
  ['a refused edit', 3, typing('k label pod nginx team=nobody --overwrite')],
  ['a crash', 5, typing('crash nginx', 'curl nginx')],
])('a harmless edit isn’t blamed for %s', async (_, chapter, changes) => {
  expect(await readAnswer(chapter, mutating(HARMLESS, changes))).toMatch(/^agrees: .*no difference/);
});

describe('the caption, the map and the log tell one story', () => {
  test('in chapter 1, which ends with the stored Pod', async () => {
    const run = await readRun(
      1,
      sending("await api.send('POST', '/namespaces/kube-system/pods', pod)", ['k get pods -A']),
    );
    expect(run.caption).toBe('The API server stores nginx in the namespace `kube-system`.');
    expect(describeMap(run)).toEqual(['kube-system/nginx no node pending']);
    expect(printedBy(run, 'k get pods -A')).toMatch(/kube-system +nginx +0\/1 +Pending/);
  });

  test('in chapter 3, which ends with the binding', async () => {
    const commands = ['k delete pod nginx', 'k get pods -o wide', 'k events', 'crash redis'];
    const run = await readRun(3, mutating(SSD, { commands }));
    expect(run).toMatchObject({ pod: 'redis', leftOut: '`nodeSelector`' });
    expect(describeMap(run)).toEqual(['default/redis node-2 starting']);
    expect(printedBy(run, 'k get pods -o wide')).toMatch(/^NAME.*\nredis +0\/1 +Pending.*node-2/);
    expect(printedBy(run, 'k events')).toContain('assigned default/redis to node-2');
    expect(run.log.commands[1]?.rows.map(({ words }) => words)).toEqual([
      'stores redis',
      'binds redis to node-2',
    ]);
    expect(run.log.commands.at(-1)).toMatchObject({
      printed: '',
      note: { words: 'The full cluster didn’t repeat this command.' },
    });
  });

  test('if the Pod only fails after the chapter’s stage', async () => {
    const run = await readRun(3, mutating(NON_ROOT));
    expect(run.caption).toMatch(/^nginx goes to node-1, but later can’t start: `CreateContainerConfigError`/);
    expect(describeMap(run)).toEqual(['default/nginx node-1 failing', 'default/redis node-1 failing']);
    expect(printedBy(run, 'kubectl get pods')).toContain('CreateContainerConfigError');
    expect(run.log.commands[0]?.rows.map(({ detail }) => detail).join()).toContain('image will run as root');
  });

  test('if the run stops before an edited kubelet', async () => {
    const run = await readRun(4, mutating(NON_ROOT, { warmUps: ['sync.ts'] }));
    expect(run.caption).toMatch(/^nginx goes to node-1. With Kubernetes’ own kubelet, it then can’t start/);
    expect(run.note).toContain('can’t run your `sync.ts`');
    expect(describeMap(run)).toEqual(['default/nginx node-1 starting', 'default/redis node-1 starting']);
  });

  test('if the run stops before an edited `schedule`', async () => {
    const run = await readRun(
      3,
      mutating(SSD, { edits: { 'scheduler.ts': [['continue;', 'continue; pod;']] } }),
    );
    expect(run.note).toContain('can’t run your `schedule`');
    expect(describeMap(run)).toEqual(['default/nginx no node pending', 'default/redis no node pending']);
  });

  test('if run.ts catches the refusal, and prints its own text', async () => {
    const run = await readRun(
      1,
      sending(
        "try { await api.send('POST', '/namespaces/a/pods', pod) } catch (error) { return 'No! ' + error.message }",
      ),
    );
    expect(run.log.commands[0]?.printed).toBe('No! Error from server (NotFound): namespaces "a" not found');
    expect(describeMap(run)).toEqual([]);
  });
});

test('an unsupported request from a kubelet can’t be checked', async () => {
  const event = "await api.send('POST', '/namespaces/default/events', {}); const reason =";
  expect(await readAnswer(4, { edits: { 'sync.ts': [['const reason =', event]] } })).toBe(
    'unknown: The compact cluster leaves out Events, and the full one can’t run your `sync.ts`, so Kubernetes may differ.',
  );
});

test.each<[number, string, string | undefined]>([
  [3, SSD, 'chapter-3'],
  [3, "spec.nodeSelector = { disk: 'ssd' }", undefined],
  [2, "if (first.image === 'miner') spec.priorityClassName = 'none'", 'chapter-2'],
])('in chapter %i, a `mutate` with %s reaches the aim of the task %s', async (chapter, code, task) => {
  expect((await readRun(chapter, mutating(code))).reached?.task).toBe(task);
});

test('on Part 2’s first page, a carried card’s Pods go all the way', async () => {
  const { answer, program } = await answerCarriedCard(
    await readCard(3, mutating(SSD)),
    readFiles(3),
    runProgram,
  );
  expect(answer.sentences[0]).toMatchObject({
    text: expect.stringMatching(/^redis goes to node-2/),
    step: 13,
  });
  const { stops } = buildFilm(await runProgram(program as Program));
  expect(stops.at(-1)?.census.pods.map(({ state }) => state)).toEqual(['ready', 'ready']);
});

test('`validate` comes after the API server’s own checks, and the map shows it at its own gate', async () => {
  const MINER = 'kubectl run miner --image miner --labels team=nobody';
  const invalid = await readRun(2, mutating("metadata.labels.owner = 'a@b'"));
  expect(printedBy(invalid, MINER)).toContain('Invalid value: "a@b"');
  const { trace } = await readRun(2, mutating(NON_ROOT));
  const changes = buildFilm(trace).stops.flatMap((stop) => stop.changes);
  expect(changes.find(({ podName }) => podName === 'miner')?.gate).toBe(4);
});
