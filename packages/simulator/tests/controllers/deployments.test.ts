/** Tests the controllers for Deployments, ReplicaSets and ReplicationControllers. */
import { expect, test } from 'vitest';
import { Cluster, type Deployment, type Pod, type ReplicaSet } from '#engine';
import { apply, controllerWrites, createClusterWith, eventsAbout, get, list } from './test-cluster.ts';

const deployment = ({ image = 'nginx', replicas = 3, spec = '', container = '' } = {}): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: "${image}"${container}}]}
${spec}`;

const web = (cluster: Cluster): Promise<Deployment> =>
  get<Deployment>(cluster, '/apis/apps/v1/namespaces/default/deployments/web');
const pods = (cluster: Cluster): Promise<readonly Pod[]> => list<Pod>(cluster, '/api/v1/pods');
const sets = async (cluster: Cluster): Promise<ReplicaSet[]> =>
  [...(await list<ReplicaSet>(cluster, '/apis/apps/v1/replicasets'))].sort(
    (a, b) => revision(a) - revision(b),
  );
const revision = ({ metadata }: ReplicaSet): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision']);
const conditions = ({ status }: Deployment): string[] =>
  (status?.conditions ?? []).map(({ type, status, reason }) => `${type}=${status} ${reason}`);

test('a Deployment creates a ReplicaSet, which creates Pods in growing batches', async () => {
  const cluster = await createClusterWith(deployment());
  await cluster.sleep('5s');
  const [set] = await sets(cluster);
  const name = set?.metadata.name ?? '';
  expect(name).toMatch(/^web-[bcdfghjklmnpqrstvwxz2456789]{8,10}$/);
  expect(set?.metadata.labels).toEqual({ app: 'web', 'pod-template-hash': name.slice(4) });
  expect(set?.metadata.annotations).toEqual({
    'deployment.kubernetes.io/desired-replicas': '3',
    'deployment.kubernetes.io/max-replicas': '4',
    'deployment.kubernetes.io/revision': '1',
  });
  const createdPods = await pods(cluster);
  expect(createdPods.map(({ metadata }) => metadata.generateName)).toEqual(Array(3).fill(`${name}-`));
  expect(eventsAbout(cluster, 'Deployment')).toEqual([
    `ScalingReplicaSet: Scaled up replica set ${name} from 0 to 3`,
  ]);
  expect(eventsAbout(cluster, 'ReplicaSet').sort()).toEqual(
    createdPods.map(({ metadata }) => `SuccessfulCreate: Created pod: ${metadata.name}`).sort(),
  );
  // A sync's second status write always conflicts, because the first made its resourceVersion stale.
  expect(controllerWrites(cluster).slice(0, 6)).toEqual([
    'POST replicasets 201',
    'POST pods 201',
    'PUT deployments/web/status 200',
    'POST pods 201',
    'POST pods 201',
    'PUT deployments/web/status 409',
  ]);
  expect((await web(cluster)).status).toMatchObject({
    observedGeneration: 1,
    replicas: 3,
    updatedReplicas: 3,
    readyReplicas: 3,
    availableReplicas: 3,
    terminatingReplicas: 0,
  });
  expect(conditions(await web(cluster))).toEqual([
    'Available=True MinimumReplicasAvailable',
    'Progressing=True NewReplicaSetAvailable',
  ]);
});

test('a rolling update stays within maxSurge and maxUnavailable', async () => {
  const strategy = `  strategy: {rollingUpdate: {maxSurge: 2, maxUnavailable: 1}}`;
  const cluster = await createClusterWith(deployment({ replicas: 6, spec: strategy }));
  await cluster.sleep('10s');
  const updated = cluster.trace.length;
  await apply(cluster, deployment({ replicas: 6, spec: strategy, image: 'nginx:1.27' }));
  await cluster.sleep('60s');
  const live = new Map<string, Pod>();
  for (const { id, kind, data } of cluster.trace.ofKind('etcd.put', 'etcd.deleted')) {
    if (!data.key.startsWith('/registry/pods/')) continue;
    const pod = kind === 'etcd.put' ? (data.value as Pod) : undefined;
    if (pod && !pod.metadata.deletionTimestamp) live.set(data.key, pod);
    else live.delete(data.key);
    if (id < updated) continue;
    const isReady = ({ status }: Pod) =>
      status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
    expect(live.size).toBeLessThanOrEqual(8);
    expect([...live.values()].filter(isReady).length).toBeGreaterThanOrEqual(5);
  }
  expect((await sets(cluster)).map(({ spec }) => spec?.replicas)).toEqual([0, 6]);
  expect((await web(cluster)).metadata.annotations?.['deployment.kubernetes.io/revision']).toBe('2');
});

test('an update that never gets ready keeps the old Pods, and exceeds its progress deadline', async () => {
  const cluster = await createClusterWith(deployment());
  await cluster.sleep('10s');
  await apply(cluster, deployment({ image: 'nginx:no-such-tag', spec: '  progressDeadlineSeconds: 60' }));
  await cluster.sleep('30s');
  expect((await sets(cluster)).map(({ status }) => status?.readyReplicas ?? 0)).toEqual([3, 0]);
  expect(conditions(await web(cluster))).toContain('Progressing=True ReplicaSetUpdated');
  await cluster.sleep('40s');
  expect(conditions(await web(cluster))).toEqual([
    'Available=True MinimumReplicasAvailable',
    'Progressing=False ProgressDeadlineExceeded',
  ]);
});

test('kubectl rollout status fails at the default progress deadline', async () => {
  const cluster = await createClusterWith(deployment({ image: 'nginx:no-such-tag' }));
  const { exitCode, stderr } = await cluster.kubectl('rollout status deployment web');
  expect({ exitCode, stderr }).toEqual({
    exitCode: 1,
    stderr: 'error: deployment "web" exceeded its progress deadline\n',
  });
});

test('going back to an old template uses its ReplicaSet again, with a new revision', async () => {
  const cluster = await createClusterWith(deployment({ replicas: 1 }));
  await cluster.sleep('5s');
  await apply(cluster, deployment({ replicas: 1, image: 'nginx:1.27' }));
  await cluster.sleep('20s');
  const [first] = await sets(cluster);
  await apply(cluster, deployment({ replicas: 1 }));
  await cluster.sleep('20s');
  const [, newest] = await sets(cluster);
  expect(newest?.metadata.name).toBe(first?.metadata.name);
  expect(newest?.metadata.annotations).toMatchObject({
    'deployment.kubernetes.io/revision': '3',
    'deployment.kubernetes.io/revision-history': '1',
  });
});

test('Recreate waits until the last old Pod is gone', async () => {
  const strategy = '  strategy: {type: Recreate}';
  const cluster = await createClusterWith(deployment({ spec: strategy }));
  await cluster.sleep('5s');
  await apply(cluster, deployment({ spec: strategy, image: 'nginx:1.27' }));
  await cluster.sleep('20s');
  const [old, current] = await sets(cluster);
  expect([old?.spec?.replicas, current?.status?.readyReplicas]).toEqual([0, 3]);
  const running = new Set<string>();
  const runningAtCreation: number[] = [];
  for (const event of cluster.trace.ofKind('etcd.put', 'etcd.deleted')) {
    const { key } = event.data;
    if (!key.startsWith('/registry/pods/')) continue;
    if (event.kind === 'etcd.put' && event.data.version === 1) runningAtCreation.push(running.size);
    const phase = event.kind === 'etcd.put' && (event.data.value as Pod).status?.phase;
    if (phase === 'Running') running.add(key);
    else running.delete(key);
  }
  expect(runningAtCreation).toEqual([0, 0, 0, 0, 0, 0]);
});

test('scaling during a rollout resizes the ReplicaSets proportionally', async () => {
  const strategy = '  strategy: {rollingUpdate: {maxSurge: 3, maxUnavailable: 2}}';
  const cluster = await createClusterWith(deployment({ replicas: 10, spec: strategy }));
  await cluster.sleep('10s');
  const broken = { image: 'nginx:no-such-tag', spec: strategy };
  await apply(cluster, deployment({ ...broken, replicas: 10 }));
  await cluster.sleep('10s');
  expect((await sets(cluster)).map(({ spec }) => spec?.replicas)).toEqual([8, 5]);
  await apply(cluster, deployment({ ...broken, replicas: 15 }));
  await cluster.sleep('10s');
  // As in the Kubernetes docs: of the five added Pods, the old ReplicaSet gets three and the new one two.
  expect((await sets(cluster)).map(({ spec }) => spec?.replicas)).toEqual([11, 7]);
});

test('a paused Deployment scales, but doesn’t roll out a new template', async () => {
  const cluster = await createClusterWith(deployment({ replicas: 1 }));
  await cluster.sleep('5s');
  await apply(cluster, deployment({ replicas: 2, image: 'nginx:1.27', spec: '  paused: true' }));
  await cluster.sleep('5s');
  expect((await sets(cluster)).map(({ spec }) => spec?.replicas)).toEqual([2]);
  expect(conditions(await web(cluster))).toContain('Progressing=Unknown DeploymentPaused');
  await apply(cluster, deployment({ replicas: 2, image: 'nginx:1.27' }));
  await cluster.sleep('20s');
  expect((await sets(cluster)).map(({ spec }) => spec?.replicas)).toEqual([0, 2]);
});

test('old ReplicaSets beyond revisionHistoryLimit are deleted', async () => {
  const spec = '  revisionHistoryLimit: 1';
  const cluster = await createClusterWith(deployment({ replicas: 1, spec }));
  for (const image of ['nginx:1.25', 'nginx:1.26', 'nginx:1.27']) {
    await cluster.sleep('20s');
    await apply(cluster, deployment({ replicas: 1, spec, image }));
  }
  await cluster.sleep('20s');
  expect((await sets(cluster)).map(revision)).toEqual([3, 4]);
});

test('when Pods are rejected, the Deployment says why, and the ReplicaSet backs off', async () => {
  const limit = `
apiVersion: v1
kind: LimitRange
metadata: {name: small}
spec: {limits: [{type: Container, max: {cpu: 100m}}]}`;
  const resources = ', resources: {limits: {cpu: 200m}}';
  const cluster = await createClusterWith(limit, deployment({ container: resources }));
  await cluster.sleep('20s');
  const why = 'maximum cpu usage per Container is 100m, but limit is 200m';
  const failure = (await web(cluster)).status?.conditions?.find(({ type }) => type === 'ReplicaFailure');
  expect(failure).toMatchObject({ status: 'True', reason: 'FailedCreate' });
  expect(failure?.message).toMatch(new RegExp(`^pods "web-\\w+-\\w+" is forbidden: ${why}$`));
  const tries = cluster.trace
    .ofKind('request.sent')
    .filter(({ data }) => data.method === 'POST' && data.path.endsWith('/pods'));
  const gaps = tries.map(({ at }, index) => at - (tries[index - 1]?.at ?? at)).slice(-4);
  expect(gaps).toEqual([...gaps].sort((a, b) => a - b));
  expect(tries.length).toBeLessThan(16);
  expect(eventsAbout(cluster, 'ReplicaSet').at(-1)).toContain(why);
});

test('a ReplicaSet adopts a Pod that matches, and releases it when its label changes', async () => {
  const set = `
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx}]}`;
  const cluster = new Cluster();
  await cluster.kubectl('run own --image nginx --labels app=web');
  await apply(cluster, set);
  await cluster.sleep('5s');
  expect(await pods(cluster)).toHaveLength(2);
  const adopted = cluster.pod('own');
  expect(adopted?.metadata.ownerReferences).toEqual([
    expect.objectContaining({ kind: 'ReplicaSet', name: 'web', controller: true }),
  ]);
  await cluster.kubectl('label pod own app=debug --overwrite');
  await cluster.sleep('5s');
  expect(await pods(cluster)).toHaveLength(3);
  expect(cluster.pod('own')?.metadata.ownerReferences).toBeUndefined();
});

test('a ReplicationController replaces a deleted Pod', async () => {
  const cluster = await createClusterWith(`
apiVersion: v1
kind: ReplicationController
metadata: {name: web}
spec:
  replicas: 2
  selector: {app: web}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx}]}`);
  await cluster.sleep('5s');
  const [first] = await pods(cluster);
  await cluster.kubectl(`delete pod ${first?.metadata.name}`);
  await cluster.sleep('5s');
  expect(await pods(cluster)).toHaveLength(2);
  const { stdout } = await cluster.kubectl('get rc web --no-headers');
  expect(stdout).toMatch(/^web +2 +2 +2 /);
});
