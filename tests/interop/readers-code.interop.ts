/** Tests a reader's admission webhook and scheduler extender with the real API server and scheduler. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  issueServerCertificate,
  LOOPBACK_NAMES,
  loadOrCreateAuthority,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { kubeconfigFor } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { kubectl, start } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import type { NodeOptions } from '#engine';
import { listen } from '../../src/cli/server/listen.ts';
import { applyEdits } from '../../src/explain/chapters/files.ts';
import { adviceFor } from '../browser/pages/workbench/run-plugin.ts';
import {
  expectedOutcomes,
  installPackage,
  nodes,
  otherPods,
  runWorkbenchCommands,
  type StepName,
  usesExtender,
} from '../cli/book-commands.ts';
import { record } from '../cli/recorded.ts';
import {
  type Files,
  type Json,
  objectsIn,
  readCellFile,
  removeFolder,
  runOnePod,
  startService,
} from '../cli/running-service.ts';
import { warmUpEdits } from '../compact/run-chapter.ts';
import { type RealCluster, startRealCluster } from './real-cluster.ts';

/** A pause for the API server to notice a new webhook. A reader takes longer than this to type a command. */
const TYPING_MS = 1_000;

/** Starts a webhook or an extender behind a proxy that records its requests and responses. */
async function startRecorded(line: string, files: Files) {
  const service = await startService(line, files);
  const exchanges: Json[] = [];
  const tls = service.url.startsWith('https')
    ? await issueServerCertificate(
        await loadOrCreateAuthority(join(service.folder, '.one-pod')),
        LOOPBACK_NAMES,
      )
    : undefined;
  const proxy = await listen({ port: 0, tls }, async (incoming, outgoing) => {
    const [path, request] = [incoming.url ?? '', await json(incoming)];
    const response = await service.post(path, request);
    exchanges.push({ path, request, response });
    outgoing.setHeader('content-type', 'application/json');
    outgoing.end(JSON.stringify(response));
  });
  onTestFinished(() => service.stop().then(proxy.close));
  return { exchanges, printed: service.printed.replaceAll(service.url, proxy.url) };
}

type Scheduler = ReturnType<typeof start>;

function startScheduler(cluster: RealCluster, config: string): Scheduler {
  const file = join(cluster.folder, 'scheduler.yaml');
  writeFileSync(file, config);
  const scheduler = start('kube-scheduler', [
    '--secure-port=0',
    `--config=${file}`,
    '--vmodule=schedule_one=10',
  ]);
  onTestFinished(async () => void (await scheduler.stop()));
  return scheduler;
}

test("the real API server applies the patch and the failure policy of a reader's webhook", async (context) => {
  const cluster = await startRealCluster(context);
  const { printed, exchanges } = await startRecorded('webhook team.ts', {
    'team.ts': readCellFile('gate/add-team.ts'),
  });
  await cluster.apply(printed);
  await sleep(TYPING_MS);
  const unnamed = 'other --overrides {"metadata":{"name":null,"labels":null,"generateName":"web-"}}';
  for (const pod of ['nginx', 'dry --dry-run=server -l team=web', unnamed])
    expect(await cluster.kubectl(`run ${pod} --image nginx -o jsonpath={.metadata.labels.team}`)).toBe('web');
  record('webhook', exchanges);

  const broken = readCellFile('gate/broken-hook.ts');
  const runWith = async (source: string) => {
    await cluster.apply((await startRecorded('webhook team.ts', { 'team.ts': source })).printed);
    await sleep(TYPING_MS);
    return cluster.shell('kubectl run second --image nginx');
  };
  expect(await runWith(broken)).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('my database is gone'),
  });
  expect(await runWith(broken.replace("'Fail'", "'Ignore'"))).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('was ignored'),
  });
});

test('chapter 2’s `validate` has the last word, and its hook blocks nothing once the server is gone', async (context) => {
  const cluster = await startRealCluster(context);
  await cluster.kubectl('run old --image nginx --overrides {"metadata":{"finalizers":["a.io/a","a.io/b"]}}');
  const chapter = await startService('webhook admission.ts', {
    'admission.ts': readCellFile('cluster/admission.ts'),
  });
  onTestFinished(async () => void (await chapter.stop()));
  const later = await startRecorded('webhook later.ts', {
    'later.ts': `export const webhook = {
      name: 'later.example.com',
      rules: [{ operations: ['CREATE'], resources: ['pods'] }],
      objectSelector: { matchLabels: { run: 'stranger' } },
      review: () => ({ allowed: true, patch: [{ op: 'add', path: '/metadata/labels/team', value: 'nobody' }] }),
    };`,
  });
  await cluster.apply(`${chapter.printed}---\n${later.printed}`);
  await sleep(TYPING_MS);
  await cluster.kubectl('run nginx --image nginx');
  const patchStatus = (patch: object): string =>
    `patch pod nginx --subresource status -p ${JSON.stringify(patch)}`;
  await cluster.kubectl(patchStatus({ status: { phase: 'Running' } }));
  expect(chapter.log.filter(({ operation }) => operation === 'UPDATE')).toEqual([]);
  for (const line of [
    'run stranger --image nginx',
    'label pod nginx team=nobody --overwrite',
    'label pod old team=nobody',
    patchStatus({ metadata: { labels: { team: 'nobody' } } }),
  ])
    await expect(cluster.kubectl(line)).rejects.toThrow('denied the request: no team "nobody"');
  await cluster.kubectl('label pod old edited=yes');
  await cluster.kubectl('patch pod old --type merge -p {"metadata":{"finalizers":["a.io/a"]}}');
  await cluster.kubectl('delete pod old --wait=false');
  await cluster.kubectl('patch pod old -p {"metadata":{"finalizers":null}}');
  expect(await cluster.kubectl('get pods -o name')).toBe('pod/nginx\n');

  await cluster.kubectl('delete mutatingwebhookconfiguration one-pod-admission');
  await chapter.stop();
  await sleep(TYPING_MS);
  expect(await cluster.kubectl('run plain --image nginx')).toBe('pod/plain created\n');
});

test.for([
  ['webhook.ts', 'workbench/mutate/webhook.ts'],
  ['admission.ts', 'cluster/admission.ts'],
] as const)(
  'a stopped server for %s only blocks the namespace default, until you run the command that it prints',
  async ([file, cell], context) => {
    const cluster = await startRealCluster(context);
    await cluster.kubectl('create namespace other');
    await cluster.kubectl('-n other create serviceaccount default');
    const webhook = await startService(`webhook ${file}`, { [file]: readCellFile(cell) });
    await cluster.apply(webhook.printed);
    await webhook.stop();
    await sleep(TYPING_MS);
    await expect(cluster.kubectl('run nginx --image nginx')).rejects.toThrow('failed calling webhook');
    await cluster.kubectl('-n other run nginx --image nginx');
    expect(await cluster.shell(webhook.log.at(-1).command)).toMatchObject({ exitCode: 0 });
    await sleep(TYPING_MS);
    await cluster.kubectl('run nginx --image nginx');
  },
);

test("the real scheduler obeys a reader's extender when seven Pods are pending at once", async (context) => {
  const cluster = await startRealCluster(context, nodes);
  for (let number = 1; number <= 7; number++)
    await cluster.kubectl(`run pod-${number} --image nginx --overrides {"spec":{"schedulerName":"two"}}`);
  const files = {
    'two.ts': readCellFile('handoff/two-a-node/solution.ts'),
    kubeconfig: readFileSync(cluster.kubeconfig),
  };
  const { printed, exchanges } = await startRecorded('extender two.ts', files);
  startScheduler(cluster, printed);
  await expect
    .poll(() => cluster.kubectl('get events'), { timeout: 60_000, interval: 1_000 })
    .toContain('3 node(s) had two Pods already');
  const list = async (resource: string): Promise<Json[]> =>
    JSON.parse(await cluster.kubectl(`get ${resource} -o json`)).items;
  const pods = await list('pods');
  expect(pods.map(({ spec }) => spec.nodeName).sort()).toEqual([
    ...nodes.flatMap(({ name }) => [name, name]),
    undefined,
  ]);
  record('extender', [{ nodes: await list('nodes'), pods }, ...exchanges]);
});

/** Serves a plugin's file to a real scheduler that places all Pods. `edit` can change the printed configuration. */
async function serveToScheduler(cluster: RealCluster, source: string, edit = (config: Json): Json => config) {
  const files = { 'a.ts': source, kubeconfig: readFileSync(cluster.kubeconfig) };
  const extender = await startService('extender a.ts --name default-scheduler', files);
  onTestFinished(async () => void (await extender.stop()));
  startScheduler(cluster, JSON.stringify(edit(objectsIn(extender.printed)[0])));
  const create = (pods: Json[]) =>
    kubectl(cluster.kubeconfig, 'create --validate=false -f -', {
      input: pods.map((pod) => JSON.stringify(pod)).join('\n'),
    });
  return {
    create,
    log: extender.log,
    nodeOf: (pod: string) => cluster.kubectl(`get pod ${pod} -o jsonpath={.spec.nodeName}`),
    eventsOf: (pod: string) => cluster.kubectl(`get events --field-selector involvedObject.name=${pod}`),
  };
}

/** A Pod that's deleted at once, although there's no kubelet to stop it. */
const podOf = (name: string, spec: object = {}, labels: object = {}): Json => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels },
  spec: { terminationGracePeriodSeconds: 0, containers: [{ name: 'app', image: 'nginx' }], ...spec },
});

/** Nodes with room for one Pod each. Only the last one has an SSD. */
const smallNodes = (count: number): NodeOptions[] =>
  Array.from({ length: count }, (_, index) => ({
    name: `node-${index + 1}`,
    pods: '1',
    labels: { disk: index === count - 1 ? 'ssd' : 'hdd' },
  }));

const EMPTY_SSD = `import { Status } from 'one-pod';
  export const plugin = {
    name: 'EmptySsd',
    filter: (pod, node) => node.labels.disk === 'ssd' && node.pods.length === 0 ? undefined : Status.unschedulable('no'),
  };`;

const onlyExtenders = ({ apiVersion, kind, clientConnection, extenders }: Json): Json => ({
  apiVersion,
  kind,
  clientConnection,
  extenders,
});

test.for([
  { count: 3, config: 'the printed configuration', edit: undefined },
  { count: 3, config: 'only its extenders', edit: onlyExtenders },
  { count: 300, config: 'the printed configuration', edit: undefined },
])(
  'among $count nodes, with $config, urgent Pods only evict where the filter accepts them',
  async ({ count, edit }, context) => {
    const all = smallNodes(count);
    const cluster = await startRealCluster(context, all);
    await cluster.kubectl('create priorityclass urgent --value 1000');
    const { create, nodeOf, eventsOf } = await serveToScheduler(cluster, EMPTY_SSD, edit);
    await create(all.map(({ name }) => podOf(`on-${name}`, { nodeName: name })));
    await create([podOf('first', { priorityClassName: 'urgent' })]);
    await expect.poll(() => nodeOf('first')).toBe(`node-${count}`);
    // The scheduler's first attempt has to find the node.
    expect(await eventsOf('first')).not.toContain('no candidate node');
    await create([podOf('second', { priorityClassName: 'urgent' })]);
    await expect.poll(() => eventsOf('second')).toContain('no candidate node for preemption');
    const left = await cluster.kubectl('get pods -o jsonpath={.items[*].metadata.name}');
    expect(left.split(' ').sort()).toEqual(
      ['first', 'second', ...all.slice(0, -1).map(({ name }) => `on-${name}`)].sort(),
    );
  },
);

test('an urgent Pod that the filter rejects on 20 nodes gets at most ten attempts in 30 seconds', async (context) => {
  const all = smallNodes(20).map(({ name }) => ({ name }));
  const cluster = await startRealCluster(context, all);
  await cluster.kubectl('create priorityclass urgent --value 1000');
  const source = `import { Status } from 'one-pod';
    export const plugin = { name: 'Closed', filter: () => Status.unschedulable('closed at ' + Date.now()) };`;
  const { create, eventsOf, log } = await serveToScheduler(cluster, source);
  await create(all.map(({ name }) => podOf(`on-${name}`, { nodeName: name })));
  await create([podOf('urgent', { priorityClassName: 'urgent' })]);
  await expect.poll(() => eventsOf('urgent')).toContain('20 Preemption is not helpful');
  await sleep(30_000);
  expect(log.filter(({ path }) => path === '/filter').length).toBeLessThanOrEqual(10);
});

test('among 300 nodes, each Pod finds the only one that fits at the first attempt', async (context) => {
  const cluster = await startRealCluster(context, smallNodes(300));
  const { create, nodeOf } = await serveToScheduler(cluster, EMPTY_SSD);
  for (const name of ['a', 'b', 'c']) {
    await create([podOf(name)]);
    await expect.poll(() => nodeOf(name)).toBe('node-300');
    await cluster.kubectl(`delete pod ${name}`);
  }
  expect(await cluster.kubectl('get events')).not.toContain('FailedScheduling');
});

test('if a score throws, the Pod waits, and its event says why', async (context) => {
  const cluster = await startRealCluster(context, nodes);
  const source = "export const plugin = { name: 'Yours', score() { throw new Error('no prices'); } };";
  const { create, nodeOf, eventsOf } = await serveToScheduler(cluster, source);
  await create([podOf('web')]);
  await expect.poll(() => eventsOf('web')).toMatch(/FailedScheduling.*"Yours".*no prices/);
  expect(await nodeOf('web')).toBe('');
});

test.for([
  { version: "the book's", edits: [], redis: 'node-1' },
  { version: 'the edited', edits: warmUpEdits['scheduler.ts'], redis: 'node-2' },
])(
  '$version scheduler.ts from chapter 3 sends redis to $redis, as in the page',
  async ({ edits, redis }, context) => {
    const cluster = await startRealCluster(context, [
      { name: 'node-1', pods: '5' },
      { name: 'node-2', pods: '2', labels: { disk: 'ssd' } },
      { name: 'node-3', pods: '3', labels: { disk: 'hdd' } },
    ]);
    const source = applyEdits(readCellFile('cluster/scheduler.ts'), edits);
    const { create, nodeOf } = await serveToScheduler(cluster, source);
    await create([podOf('nginx', {}, { team: 'web' }), podOf('redis', {}, { team: 'data' })]);
    await expect.poll(() => Promise.all(['nginx', 'redis'].map(nodeOf))).toEqual(['node-1', redis]);
  },
);

test.for(Object.keys(expectedOutcomes) as StepName[])(
  'the commands in %s.mdx work on a real cluster',
  async (step, context) => {
    const cluster = await startRealCluster(context, nodes);
    await runStepCommands(cluster, step);
  },
);

test("the workbench's commands give a plugin a default weight of 3 in the real scheduler", async (context) => {
  const cluster = await startRealCluster(context, nodes);
  const file =
    "export const plugin = { name: 'Yours', score: (_, node) => (node.name === 'node-3' ? 100 : 0) };";
  const { flags = '' } = await adviceFor('score', file);
  const log = await runStepCommands(cluster, 'score', { file, flags });
  // With `--vmodule`, kube-scheduler logs each plugin's weighted points, and each node's total.
  const pointsIn = (message: string): number[] =>
    log
      .split('\n')
      .filter((line) => line.includes(message) && line.includes('node="node-3"'))
      .map((line) => Number(/ score=(\d+)/.exec(line)?.[1]));
  const builtIn = pointsIn('Plugin scored node for pod').reduce((sum, points) => sum + points, 0);
  expect(pointsIn('final score for pod')).toEqual([builtIn + 3 * 100]);
});

/** Runs the shell commands on a step's page. Returns the log of the scheduler that they start, if any. */
async function runStepCommands(
  cluster: RealCluster,
  step: StepName,
  customCode?: Parameters<typeof runWorkbenchCommands>[3],
): Promise<string> {
  let scheduler: Scheduler | undefined;
  const folder = await installPackage();
  onTestFinished(() => removeFolder(folder));
  for (const line of otherPods) await cluster.shell(`kubectl ${line}`);
  await runWorkbenchCommands(
    step,
    folder,
    {
      kubeconfig: cluster.kubeconfig,
      async kubectl(line) {
        const running = cluster.shell(line, folder);
        // There's no kubelet to confirm that a Pod on a node has stopped, or to start the scheduler's Pod.
        if (usesExtender(step) && line.includes('delete pod')) {
          await cluster.kubectl('wait pod/nginx --for jsonpath={.metadata.deletionTimestamp}');
          await cluster.kubectl('delete pod nginx --force');
        }
        const outcome = await running;
        if (usesExtender(step) && line.includes('apply'))
          scheduler = await runAsPod(cluster, readFileSync(join(folder, 'second-scheduler.yaml'), 'utf8'));
        return sleep(TYPING_MS, outcome);
      },
    },
    customCode,
  );
  return scheduler?.output() ?? '';
}

/**
 * Stands in for the scheduler's Pod: runs kube-scheduler with the manifests' configuration and service
 * account. Also starts the controller that deletes namespaces.
 */
async function runAsPod(cluster: RealCluster, manifests: string): Promise<Scheduler> {
  const find = (wanted: string) => objectsIn(manifests).find(({ kind }) => kind === wanted);
  const { namespace, name } = find('ServiceAccount').metadata;
  const kubeconfig = await kubeconfigFor(cluster, `system:serviceaccount:${namespace}:${name}`);
  const scheduler = startScheduler(
    cluster,
    `${find('ConfigMap').data['config.yaml']}clientConnection: ${JSON.stringify({ kubeconfig })}`,
  );
  cluster.start(
    'kube-controller-manager',
    `--kubeconfig=${cluster.kubeconfig}`,
    '--controllers=namespace',
    '--leader-elect=false',
  );
  return scheduler;
}

test('the real API server accepts the webhook and extender manifests without Pod Security warnings', async (context) => {
  const cluster = await startRealCluster(context);
  await cluster.kubectl('label namespace default pod-security.kubernetes.io/warn=restricted');
  const files = {
    'webhook.ts': readCellFile('gate/add-team.ts'),
    'extender.ts': readCellFile('handoff/gather/solution.ts'),
  };
  for (const [command, flags] of Object.entries({ extender: '', webhook: ' --all-namespaces' })) {
    const { stdout } = await runOnePod(
      `${command} ${command}.ts --image example.com/one-pod --namespace default${flags}`,
      files,
    );
    writeFileSync(join(cluster.folder, 'all.yaml'), stdout);
    expect(await cluster.shell('kubectl apply -f all.yaml')).toEqual({
      stdout: expect.stringContaining(`deployment.apps/${command} created`),
      stderr: '',
      exitCode: 0,
    });
  }
});
