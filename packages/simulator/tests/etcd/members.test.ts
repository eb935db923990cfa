/** Tests a whole Kubernetes cluster whose etcd has several members. */
import { expect, test } from 'vitest';
import { Cluster, type EtcdOptions } from '#engine';

const RUN = 'run nginx --image nginx';
const threeMemberCluster = (etcd: EtcdOptions = {}): Cluster =>
  new Cluster({ etcd: { members: 3, ...etcd } });
const roles = async (cluster: Cluster): Promise<string[]> =>
  (await cluster.etcd.status()).map(({ role }) => role);

async function timeKubectl(cluster: Cluster, line: string): Promise<[output: string, seconds: number]> {
  const start = cluster.now;
  const { stdout, stderr } = await cluster.kubectl(line);
  return [(stdout + stderr).trim(), Math.floor((cluster.now - start) / 1e6)];
}

test.each([1, 3, 5])(
  'with %i etcd members, kubectl run stores the same Pod versions as in a default cluster',
  async (members) => {
    const versions = async (cluster: Cluster) => {
      await cluster.kubectl(RUN);
      await cluster.until({ pod: 'nginx', phase: 'Running' });
      const puts = cluster.trace.ofKind('etcd.put').filter(({ data }) => data.key.includes('/pods/'));
      return puts.map(({ id, step, data }) => [step, data.version, cluster.trace.causes(id)[0]?.kind]);
    };
    const plain = new Cluster();
    expect(await versions(threeMemberCluster({ members }))).toEqual(await versions(plain));
    expect(plain.trace.ofKind('raft.state')).toEqual([]);
  },
);

test('a stopped leader transfers leadership first, but a crash forces an election', async () => {
  const [stopped, crashed] = [threeMemberCluster(), threeMemberCluster()];
  await stopped.stop('etcd-1');
  expect(await roles(stopped)).toEqual(['stopped', 'leader', 'follower']);
  await crashed.etcd.crash('etcd-1');
  expect(await timeKubectl(stopped, RUN)).toEqual(['pod/nginx created', 0]);
  expect(await timeKubectl(crashed, RUN)).toEqual(['pod/nginx created', 1]);
});

test('without a quorum, a write fails after 7 seconds, and may be stored later anyway', async () => {
  const cluster = threeMemberCluster();
  await cluster.kubectl('run web --image nginx');
  await cluster.stop('etcd-2');
  await cluster.stop('etcd-3');
  expect(await timeKubectl(cluster, RUN)).toEqual(['Error from server: etcdserver: request timed out', 7]);
  expect(cluster.pod('nginx')).toBeUndefined();
  await cluster.start('etcd-3');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
});

test.each([
  ['no Pod', undefined, 'default'],
  ['no Pod in the last 30 seconds', '31s', 'default'],
  ['no Pod, though another one had', '1s', 'kube-public'],
])('without a quorum, a Pod is never stored if its namespace had %s', async (_what, pause, namespace) => {
  const cluster = threeMemberCluster();
  if (pause) {
    await cluster.kubectl(`run web --image nginx -n ${namespace}`);
    await cluster.sleep(pause);
  }
  await cluster.stop('etcd-2');
  await cluster.stop('etcd-3');
  expect(await timeKubectl(cluster, RUN)).toEqual([
    'Error from server (Timeout): Timeout: request did not complete within requested timeout - context deadline exceeded',
    34,
  ]);
  await cluster.start('etcd-3');
  await cluster.sleep('5s');
  expect(cluster.pod('nginx')).toBeUndefined();
});

test("without a leader, a write fails after 34 seconds, and the API server isn't ready", async () => {
  const cluster = threeMemberCluster();
  const ready = () => cluster.request({ method: 'GET', path: '/readyz' });
  await cluster.stop('etcd-2');
  expect(await ready()).toMatchObject({ status: 200, body: 'ok' });
  await cluster.stop('etcd-3');
  expect(await ready()).toMatchObject({
    status: 500,
    body: expect.stringContaining('[-]etcd failed: reason withheld'),
  });
  expect(await timeKubectl(cluster, RUN)).toEqual([
    'Error from server (Timeout): Timeout: request did not complete within requested timeout - context deadline exceeded',
    34,
  ]);
});

test('a waiting request succeeds once there is a leader again', async () => {
  const cluster = threeMemberCluster();
  await cluster.etcd.partition(['etcd-1'], ['etcd-2'], ['etcd-3']);
  await cluster.sleep('3s');
  const answer = timeKubectl(cluster, RUN);
  await cluster.sleep('3s');
  await cluster.etcd.heal('etcd-2', 'etcd-3');
  expect(await answer).toEqual(['pod/nginx created', expect.toBeOneOf([3, 4])]);
});

test('stopping a default cluster’s only etcd member makes uncached requests time out until it restarts', async () => {
  const cluster = new Cluster();
  await cluster.kubectl(RUN);
  await cluster.stop('etcd-1');
  expect(await timeKubectl(cluster, 'create namespace a')).toEqual([expect.stringContaining('Timeout'), 34]);
  expect(await timeKubectl(cluster, 'get pods')).toEqual([
    'Error from server (Timeout): the server was unable to return a response in the time allotted, but may still be processing the request (get pods)',
    60,
  ]);
  const cached = await cluster.request({
    method: 'GET',
    path: '/api/v1/pods',
    query: { resourceVersion: '0' },
  });
  expect(cached.body).toMatchObject({ items: [{ metadata: { name: 'nginx' } }] });
  await cluster.start('etcd-1');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
});

test.each(['0s', '10ms', '30ms', '700ms'])(
  'a Deployment survives an outage that begins after %s',
  async (span) => {
    const cluster = threeMemberCluster();
    await cluster.kubectl('create deployment web --image nginx --replicas 2');
    await cluster.sleep(span);
    await cluster.etcd.crash('etcd-1');
    await cluster.etcd.crash('etcd-2');
    await cluster.sleep('90s');
    await cluster.start('etcd-2');
    expect((await cluster.kubectl('rollout status deployment web --timeout 2m')).stdout).toContain(
      'successfully',
    );
  },
);

test.each([{}, { snapshotCount: 2, snapshotCatchUpEntries: 1 }])(
  'objects are the same after all members restart: %j',
  async (options) => {
    const cluster = threeMemberCluster(options);
    await cluster.stop('etcd-3');
    await cluster.kubectl(RUN);
    await cluster.kubectl('get clusterroles');
    await cluster.sleep('3s');
    const read = async () =>
      (await cluster.kubectl('get pod/nginx clusterrole/view -o json --show-managed-fields')).stdout;
    const before = await read();
    expect(before).toContain('kubectl-run');
    for (const name of ['etcd-1', 'etcd-2', 'etcd-3']) await cluster.etcd.restart(name);
    await cluster.sleep('3s');
    expect(await read()).toBe(before);
    expect(new Set((await cluster.etcd.status()).map(({ revision }) => revision)).size).toBe(1);
  },
);

test('a CustomResourceDefinition is established after an outage', async () => {
  const cluster = threeMemberCluster();
  await cluster.create({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'teams.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Cluster',
      names: { plural: 'teams', kind: 'Team' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  });
  await cluster.etcd.partition(['etcd-1'], ['etcd-2']);
  await cluster.sleep('50s');
  await cluster.etcd.heal();
  await cluster.sleep('5s');
  expect(await timeKubectl(cluster, 'get teams')).toEqual(['No resources found', 0]);
});

test('a stopped etcd member can be replaced without losing data', async () => {
  const cluster = threeMemberCluster();
  await cluster.etcd.put('color', 'blue');
  await cluster.stop('etcd-3');
  await expect(cluster.etcd.addMember('etcd-4')).rejects.toThrow('etcdserver: unhealthy cluster');
  await expect(cluster.etcd.removeMember('etcd-2')).rejects.toThrow('etcdserver: unhealthy cluster');
  await cluster.etcd.removeMember('etcd-3');
  await cluster.etcd.addMember('etcd-4');
  await cluster.sleep('1s');
  expect(await roles(cluster)).toEqual(['leader', 'follower', 'learner']);
  await cluster.etcd.promoteMember('etcd-4');
  await cluster.stop('etcd-1');
  await cluster.etcd.put('size', 'small');
  expect(await cluster.etcd.get('color', { member: 'etcd-4' })).toBe('blue');
  expect(await timeKubectl(cluster, RUN)).toEqual(['pod/nginx created', 0]);
});

test('the same seed gives the same trace', async () => {
  const run = async (): Promise<string> => {
    const cluster = threeMemberCluster();
    await cluster.etcd.flakyNetwork({ drop: 0.2, duplicate: 0.2, jitter: '30ms' });
    await cluster.etcd.crash('etcd-1', { tornWrite: true });
    await cluster.kubectl(RUN);
    return String(cluster.trace);
  };
  expect(await run()).toBe(await run());
});

test.each<[string, (cluster: Cluster) => Promise<unknown>]>([
  ['etcd.members must be a whole number from 1 to 7', () => threeMemberCluster({ members: 1e9 }).sleep('1s')],
  [
    "There's no etcd member etcd-4. This cluster has etcd-1, etcd-2, etcd-3.",
    ({ etcd }) => etcd.crash('etcd-4'),
  ],
  ['Name each member at most once', ({ etcd }) => etcd.partition(['etcd-1'], ['etcd-1'])],
  ['two different members', ({ etcd }) => etcd.cut('etcd-1', 'etcd-1')],
  ["'slow' isn't a duration", ({ etcd }) => etcd.slowDisk('etcd-1', 'slow')],
  ['numbers from 0 to 1', ({ etcd }) => etcd.flakyNetwork({ drop: 20 })],
  ['belong to the API server', ({ etcd }) => etcd.put('/registry/pods/default/a', '')],
  ['such as etcd-4', ({ etcd }) => etcd.addMember('<b>')],
])('an invalid etcd option or argument is rejected: %s', async (message, call) => {
  await expect(call(threeMemberCluster())).rejects.toThrow(message);
});
