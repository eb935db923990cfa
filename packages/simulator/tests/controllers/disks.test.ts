// @module-tag slow
/** Tests attaching and detaching disks, their zones, and the disks and quota that a dead node's Pod holds. */
import { expect, test } from 'vitest';
import { Cluster, type Pod } from '#engine';
import { apply, eventsAbout, list } from './test-cluster.ts';

interface Settings {
  readonly provisioner?: string;
  readonly mode?: string;
  readonly more?: string;
}

/** Creates a cluster with two nodes in two zones, and deploys one Pod with a PersistentVolumeClaim. */
async function deployWiki({
  provisioner = 'rbd.csi.example.com',
  mode = 'ReadWriteOnce',
  more = '',
}: Settings = {}) {
  const nodes = ['a', 'b'].map((zone) => ({ name: zone, labels: { 'topology.kubernetes.io/zone': zone } }));
  const cluster = new Cluster({ nodes });
  await apply(
    cluster,
    `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: ${provisioner}, ${more}}`,
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
      spec: {storageClassName: disk, accessModes: [${mode}], resources: {requests: {storage: 1Gi}}}}`,
    `{apiVersion: apps/v1, kind: Deployment, metadata: {name: wiki}, spec: {selector: {matchLabels: {app: wiki}},
      template: {metadata: {labels: {app: wiki}}, spec: {
        containers: [{name: web, image: nginx, volumeMounts: [{name: data, mountPath: /data}]}],
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}}`,
  );
  await cluster.sleep('30s');
  const [first] = await list<Pod>(cluster, '/api/v1/pods');
  const node = first?.spec.nodeName ?? '';
  return { cluster, pod: first?.metadata.name, node, other: node === 'a' ? 'b' : 'a' };
}

/** The STATUS column of `get pods`, sorted. */
async function statuses(cluster: Cluster): Promise<string> {
  const { stdout } = await cluster.kubectl('get pods --no-headers');
  return (stdout.match(/[A-Z]\w+/g) ?? []).sort().join(' ');
}

const attachedTo = async (cluster: Cluster): Promise<string> =>
  (await cluster.kubectl('get volumeattachments -o jsonpath={.items[*].spec.nodeName}')).stdout;

test('a rollout to another node hangs until the old Pod releases the disk', async () => {
  const { cluster, pod, node, other } = await deployWiki();
  await cluster.kubectl(`cordon ${node}`);
  await cluster.kubectl('rollout restart deployment wiki');
  await cluster.sleep('3m');
  expect(await statuses(cluster)).toBe('ContainerCreating Running');
  expect(eventsAbout(cluster, 'Pod').filter((event) => event.startsWith('Failed'))).toEqual([
    expect.stringMatching(
      `^FailedAttachVolume: Waiting for detach for volume "pvc-.*" Volume is already used by pod\\(s\\) ${pod}$`,
    ),
  ]);
  await cluster.kubectl(`delete pod ${pod}`);
  await cluster.sleep('40s');
  expect(await statuses(cluster)).toBe('Running');
  expect(await attachedTo(cluster)).toBe(other);
  await cluster.kubectl('delete deployment wiki');
  await cluster.sleep('20s');
  expect(await attachedTo(cluster)).toBe('');
  expect((await cluster.kubectl('get nodes -o yaml')).stdout).not.toMatch(/volumesAttached|volumesInUse/);
});

test.each<Settings>([{ mode: 'ReadWriteMany' }, { provisioner: 'efs.csi.aws.com' }])(
  'two nodes can share a volume with %o',
  async (settings) => {
    const { cluster, node } = await deployWiki(settings);
    await cluster.kubectl(`cordon ${node}`);
    await cluster.kubectl('scale deployment wiki --replicas 2');
    await cluster.sleep('30s');
    expect(await statuses(cluster)).toBe('Running Running');
  },
);

test.each<[Settings, string]>([
  [{}, 'Running'],
  [{ provisioner: 'ebs.csi.aws.com' }, 'Pending'],
  [{ provisioner: 'kubernetes.io/gce-pd', more: 'volumeBindingMode: WaitForFirstConsumer' }, 'Pending'],
  [{ provisioner: 'disk.csi.azure.com', more: 'parameters: {skuName: Premium_ZRS}' }, 'Running'],
  [
    {
      more: 'allowedTopologies: [{matchLabelExpressions: [{key: topology.kubernetes.io/zone, values: [b]}]}]',
    },
    'Pending',
  ],
])('with the storage settings %o, a Pod is %s after its zone is drained', async (settings, status) => {
  const { cluster, node } = await deployWiki(settings);
  expect(await statuses(cluster)).toBe('Running');
  await cluster.kubectl(`drain ${node}`);
  await cluster.sleep('40s');
  expect(await statuses(cluster)).toBe(status);
});

test('a dead node keeps its disk until six minutes after its Pod is gone', async () => {
  const { cluster, pod, node } = await deployWiki();
  await cluster.stop(node);
  await cluster.sleep('14m');
  expect(await statuses(cluster)).toBe('ContainerCreating Terminating');
  await cluster.kubectl(`delete pod ${pod} --force`);
  await cluster.sleep('350s');
  expect(await statuses(cluster)).toBe('ContainerCreating');
  await cluster.sleep('30s');
  expect(await statuses(cluster)).toBe('Running');
});

test('the taint out-of-service frees the disk at once', async () => {
  const { cluster, node } = await deployWiki();
  await cluster.stop(node);
  await cluster.sleep('1m');
  await cluster.kubectl(`taint node ${node} node.kubernetes.io/out-of-service:NoExecute`);
  await cluster.sleep('50s');
  expect(await statuses(cluster)).toBe('Running');
});

test('a dead node releases its disk when it restarts', async () => {
  const { cluster, node, other } = await deployWiki();
  await cluster.stop(node);
  await cluster.sleep('7m');
  await cluster.start(node);
  await cluster.sleep('1m');
  expect([await statuses(cluster), await attachedTo(cluster)]).toEqual(['Running', other]);
});

test("a dead node's Pod stops counting toward a quota after its grace period", async () => {
  const cluster = new Cluster({ nodes: 2 });
  await cluster.kubectl('create quota team --hard pods=1');
  await cluster.kubectl('create deployment web --image nginx');
  await cluster.sleep('30s');
  const [first] = await list<Pod>(cluster, '/api/v1/pods');
  await cluster.stop(first?.spec.nodeName ?? '');
  await cluster.sleep('7m');
  expect(await statuses(cluster)).toBe('Terminating');
  await cluster.sleep('6m');
  expect(await statuses(cluster)).toBe('Running Terminating');
});
