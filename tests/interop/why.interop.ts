/**
 * Checks on a real API server and scheduler that each fix that "Why is my Pod pending?" suggests gets the Pod
 * scheduled. The cases are the scheduler's recordings in which no node fits.
 */
import { writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import type { PersistentVolume, Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import {
  API_SERVER_PROGRAMS,
  kubeconfigFor,
  type RunningApiServer,
  startRealApiServer,
} from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import {
  kubectl,
  pathOf as programPath,
  type RunningProgram,
  runToEnd,
  skipUnlessInstalled,
  start,
  whyUnavailable,
} from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { explain, node, pod } from '../explain/why/objects.ts';
import { pathOf, RealCluster, WITHOUT_ADMISSION } from '../explain/why/real-cluster.ts';
import { configurationOf, exportOf, loadUnfitCases } from '../explain/why/recorded-cases.ts';

const programs = [...API_SERVER_PROGRAMS, 'kube-scheduler'];
const cases = loadUnfitCases(process.env['RECORDINGS']).map((recorded, index) => ({
  ...recorded,
  schedulerName: recorded.pluginConfig ? `profile-${index}` : 'default-scheduler',
}));
const confirmed: number[] = [];
let server: RunningApiServer;
let scheduler: RunningProgram;
let cluster: RealCluster;

beforeEach((context) => skipUnlessInstalled(context, ...programs));

beforeAll(async () => {
  if (whyUnavailable(...programs)) return;
  server = await startRealApiServer([WITHOUT_ADMISSION]);
  const profiles = cases.flatMap(({ schedulerName, pluginConfig }) =>
    pluginConfig ? [{ schedulerName, pluginConfig }] : [],
  );
  const file = join(server.folder, 'scheduler.json');
  const settings = {
    clientConnection: { kubeconfig: server.kubeconfig },
    leaderElection: { leaderElect: false },
  };
  writeFileSync(
    file,
    JSON.stringify({ ...configurationOf({ schedulerName: 'default-scheduler' }, ...profiles), ...settings }),
  );
  scheduler = start('kube-scheduler', [`--config=${file}`, '--secure-port=0']);
  cluster = await RealCluster.connect(server);
});

afterAll(async () => {
  await scheduler?.stop();
  await server?.stop();
});

/** Adds a scheduling gate to a Pod without a node, so that the case's nominated Pods stay pending. */
const withSchedulingGate = (object: KubeObject): KubeObject =>
  object.kind === 'Pod' && !(object as Pod).spec.nodeName
    ? ({ ...object, spec: { ...(object as Pod).spec, schedulingGates: [{ name: 'wait' }] } } as Pod)
    : object;

/**
 * Adds a hostPath to a suggested PersistentVolume, because suggestions leave the storage type to the reader.
 */
const withStorage = (object: KubeObject): KubeObject =>
  object.kind === 'PersistentVolume'
    ? ({
        ...object,
        spec: { ...(object as PersistentVolume).spec, hostPath: { path: '/data' } },
      } as PersistentVolume)
    : object;

for (const recorded of cases)
  test(recorded.name, async ({ skip }) => {
    const { message = '', suggestions = [] } = await explain(exportOf(recorded), recorded.pod);
    // Skip the recorded Services. They have no ports, so they're invalid, and they only affect node scores.
    const objects = recorded.objects.filter(({ kind }) => kind !== 'Service').map(withSchedulingGate);
    // Turn off preemption, so that only the suggested fix can get the Pod a node.
    const schedule = (pending: Pod) =>
      cluster.schedule({
        ...pending,
        spec: { ...pending.spec, schedulerName: recorded.schedulerName, preemptionPolicy: 'Never' },
      });
    const before = await cluster
      .replaceObjects(objects)
      .then(() => schedule(recorded.pod))
      .catch((error: Error) =>
        error.message.includes(' is invalid')
          ? skip(`The API server rejects the recording. ${error.message}`)
          : Promise.reject(error),
      );
    expect(before.message?.slice(0, message.length)).toBe(message);
    for (const { text, nodes, change } of suggestions) {
      const [put, remove] = [(change.put ?? []) as KubeObject[], (change.remove ?? []) as Pod[]];
      const gone = remove.map(pathOf);
      await cluster.replaceObjects([
        ...objects.filter((object) => !gone.includes(pathOf(object))),
        ...put.map(withStorage),
      ]);
      expect(await schedule(change.pod as Pod), text).toEqual({ node: expect.toBeOneOf([...nodes]) });
    }
    if (suggestions.length > 0) confirmed.push(suggestions.length);
  });

test('the real scheduler confirms all suggested fixes in at least 100 cases', () => {
  console.log(
    `${confirmed.reduce((sum, each) => sum + each, 0)} suggestions in ${confirmed.length} of ${cases.length} cases`,
  );
  expect(confirmed.length).toBeGreaterThanOrEqual(100);
});

test('one-pod why works with the real kubectl, for an administrator and for a user of one namespace', async () => {
  await cluster.replaceObjects([node('a'), pod('big', { nodeName: 'a' }, '3')]);
  await cluster.schedule(pod('web', {}, '2'));
  await kubectl(server.kubeconfig, 'create role reader --verb=get,list --resource=pods');
  await kubectl(server.kubeconfig, 'create rolebinding reader --role=reader --user=dana');
  const env = {
    HOME: server.folder,
    PATH: [dirname(programPath('kubectl') ?? ''), process.env['PATH']].join(delimiter),
  };
  const why = (args: string[], input = '') =>
    runToEnd(process.execPath, ['src/cli/main.ts', 'why', 'web', ...args], { env, input });
  expect((await why(['--kubeconfig', server.kubeconfig])).stdout).toContain('a: 1 free, 2 needed');
  expect((await why(['-f', '-'], await kubectl(server.kubeconfig, 'describe pods,nodes'))).stdout).toContain(
    'a: 1 free, 2 needed',
  );
  expect(await why(['--kubeconfig', await kubeconfigFor(server, 'dana')])).toEqual({
    exitCode: 0,
    stdout: expect.stringMatching(/1 node +doesn't have enough CPU/),
    stderr: expect.stringMatching(/^You aren't allowed to list all nodes, pods/),
  });
});
