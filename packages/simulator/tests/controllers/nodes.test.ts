/**
 * Tests what happens to a node that stops sending heartbeats, and to its Pods. The expected times and writes
 * are from recordings/story/scenarios/kubelet-down*.json.
 */
import { expect, test } from 'vitest';
import { Cluster, type Node } from '#engine';
import { apply, controllerWrites, eventsAbout } from './test-cluster.ts';

const pod = (name: string, spec = ''): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec: {containers: [{name: c, image: nginx}], nodeName: node-1${spec}}`;

const ready = (node: string, cluster: Cluster): string | undefined =>
  cluster.node(node)?.status.conditions?.find(({ type }) => type === 'Ready')?.status;
const taints = (node: string, cluster: Cluster): string[] =>
  (cluster.node(node)?.spec.taints ?? []).map(({ key, effect }) => `${key}:${effect}`);
/** Returns the time in seconds and the Ready status for each write of the Node object. */
const readyHistory = (cluster: Cluster, node: string): [number, string][] =>
  cluster.trace.ofKind('etcd.put').flatMap(({ at, data }) => {
    if (data.key !== `/registry/minions/${node}`) return [];
    const condition = (data.value as Node).status.conditions?.find(({ type }) => type === 'Ready');
    return [[Math.round(at / 1e6), condition?.status ?? '']];
  });

test('an unreachable node is NotReady after 50 seconds, and loses its Pods as their tolerations expire', async () => {
  const cluster = new Cluster({ nodes: 2 });
  const tolerationSeconds = `, tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}]`;
  await apply(cluster, pod('stays'), pod('moves', tolerationSeconds));
  await cluster.until({ pod: 'moves', condition: 'Ready' });
  await cluster.sleep('1s');
  await cluster.setFaults([{ node: 'node-1' }]);
  const from = cluster.now / 1e6;
  await cluster.sleep('49s');
  expect(ready('node-1', cluster)).toBe('True');
  await cluster.sleep('7s');
  expect(ready('node-1', cluster)).toBe('Unknown');
  expect(taints('node-1', cluster)).toEqual([
    'node.kubernetes.io/unreachable:NoSchedule',
    'node.kubernetes.io/unreachable:NoExecute',
  ]);
  const [[first = 0] = []] = readyHistory(cluster, 'node-1');
  expect(first - from).toBeGreaterThanOrEqual(50);
  expect(first - from).toBeLessThanOrEqual(56);
  expect(cluster.pod('stays')?.status.conditions?.find(({ type }) => type === 'Ready')?.status).toBe('False');
  await cluster.sleep('15s');
  expect(cluster.pod('moves')?.metadata.deletionTimestamp).toBeDefined();
  expect(cluster.pod('moves')?.status.conditions?.at(-1)).toMatchObject({
    type: 'DisruptionTarget',
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
  });
  expect(cluster.pod('stays')?.metadata.deletionTimestamp).toBeUndefined();
  expect(controllerWrites(cluster)).toEqual([
    'PUT /api/v1/nodes/node-1/status 200',
    'PUT pods/moves/status 200',
    'PATCH /api/v1/nodes/node-1 200',
    'PUT pods/stays/status 200',
    'PATCH /api/v1/nodes/node-1 200',
    'PATCH pods/moves/status 200',
    'DELETE pods/moves 200',
  ]);

  await cluster.setFaults([]);
  await cluster.sleep('10s');
  expect(ready('node-1', cluster)).toBe('True');
  expect(taints('node-1', cluster)).toEqual([]);
  expect(cluster.pod('moves')).toBeUndefined();
  expect(cluster.pod('stays')?.status.conditions?.find(({ type }) => type === 'Ready')?.status).toBe('True');
  expect(eventsAbout(cluster, 'Node').sort()).toEqual([
    'NodeHasNoDiskPressure: Node node-1 status is now: NodeHasNoDiskPressure',
    'NodeHasSufficientMemory: Node node-1 status is now: NodeHasSufficientMemory',
    'NodeHasSufficientPID: Node node-1 status is now: NodeHasSufficientPID',
    'NodeNotReady: Node node-1 status is now: NodeNotReady',
    'NodeReady: Node node-1 status is now: NodeReady',
  ]);
  const evictionEvents = eventsAbout(cluster, 'Pod').filter((event) =>
    event.startsWith('TaintManagerEviction'),
  );
  expect(evictionEvents).toEqual([
    'TaintManagerEviction: Marking for deletion Pod default/moves',
    'TaintManagerEviction: Cancelling deletion of Pod default/stays',
  ]);
});

test("a Deployment's Pods are replaced five minutes after their node becomes unreachable", async () => {
  const cluster = new Cluster({ nodes: 2 });
  await cluster.kubectl('create deployment web --image nginx --replicas 2');
  await cluster.sleep('5s');
  await cluster.setFaults([{ node: 'node-1' }]);
  await cluster.sleep('340s');
  const { stdout: before } = await cluster.kubectl('get deployment web --no-headers');
  expect(before).toMatch(/^web +1\/2/);
  await cluster.sleep('25s');
  const { stdout } = await cluster.kubectl('get pods -o wide --no-headers');
  const running = stdout.split('\n').filter((line) => line.includes('Running'));
  expect(running).toHaveLength(2);
  expect(running.every((line) => line.includes('node-2'))).toBe(true);
});

test('a user’s NoExecute taint evicts the Pods that do not tolerate it', async () => {
  const cluster = new Cluster({ nodes: 2 });
  await apply(
    cluster,
    pod('goes'),
    pod('stays', ', tolerations: [{key: repair, operator: Exists}]'),
    pod(
      'later',
      ', tolerations: [{key: repair, operator: Exists, effect: NoExecute, tolerationSeconds: 30}]',
    ),
  );
  await cluster.until({ pod: 'later', condition: 'Ready' });
  await cluster.kubectl('taint node node-1 repair=now:NoExecute');
  await cluster.sleep('5s');
  expect(cluster.pod('goes')).toBeUndefined();
  expect(cluster.pod('later')?.metadata.deletionTimestamp).toBeUndefined();
  await cluster.sleep('30s');
  expect(cluster.pod('later')).toBeUndefined();
  expect(cluster.pod('stays')?.status.phase).toBe('Running');
});

test('a cordoned node has a taint, until it is uncordoned', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('cordon node-1');
  await cluster.sleep('1s');
  expect(taints('node-1', cluster)).toEqual(['node.kubernetes.io/unschedulable:NoSchedule']);
  await cluster.kubectl('uncordon node-1');
  await cluster.sleep('1s');
  expect(taints('node-1', cluster)).toEqual([]);
});

test('deleting a node eventually deletes its Pods', async () => {
  const cluster = new Cluster({ nodes: 2 });
  await apply(cluster, pod('lost'));
  await cluster.until({ pod: 'lost', phase: 'Running' });
  await cluster.kubectl('delete node node-1');
  await cluster.sleep('35s');
  expect(cluster.pod('lost')).toBeDefined();
  await cluster.sleep('30s');
  expect(cluster.pod('lost')).toBeUndefined();
  expect(eventsAbout(cluster, 'Node')).toEqual([
    'RemovingNode: Node node-1 event: Removing Node node-1 from Controller',
  ]);
});

test('if all nodes are unreachable, no Pod is deleted', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await apply(cluster, pod('stays'));
  await cluster.until({ pod: 'stays', phase: 'Running' });
  await cluster.setFaults([{ node: 'node-1' }, { node: 'control-plane' }]);
  await cluster.sleep('600s');
  expect(ready('node-1', cluster)).toBe('Unknown');
  expect(cluster.pod('stays')?.metadata.deletionTimestamp).toBeUndefined();
});
