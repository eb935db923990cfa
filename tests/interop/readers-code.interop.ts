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
import { start } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { listen } from '../../src/cli/server/listen.ts';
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
  for (const command of ['extender', 'webhook']) {
    const { stdout } = await runOnePod(
      `${command} ${command}.ts --image example.com/one-pod --namespace default`,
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
