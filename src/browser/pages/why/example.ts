/** A small shop's cluster with three pending Pods, for readers who don't have one of their own. */
import { ClusterExport } from '../../../explain/why/cluster-export.ts';

const at = (time: string): string => `2026-11-23T09:${time}Z`;

const node = (name: string, tier: string) => ({
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, tier } },
  status: { allocatable: { cpu: '4', memory: '16Gi', pods: '110' } },
});

const pod = (name: string, cpu: string, spec: object, status: object, namespace = 'shop') => ({
  kind: 'Pod',
  metadata: { name, namespace, creationTimestamp: at('00:00') },
  spec: {
    containers: [{ name: 'app', image: `shop/${name.split('-')[0]}:2.4`, resources: { requests: { cpu } } }],
    ...spec,
  },
  status,
});

const event = (reason: string, first: string, last: string, message: string) => ({
  kind: 'Event',
  metadata: { name: `mailer-5f6b.${reason}`, namespace: 'shop' },
  involvedObject: { kind: 'Pod', name: 'mailer-5f6b' },
  type: reason === 'Failed' ? 'Warning' : 'Normal',
  reason,
  message,
  firstTimestamp: at(first),
  lastTimestamp: at(last),
});

export function exampleCluster(): ClusterExport {
  const [running, pending] = [{ phase: 'Running' }, { phase: 'Pending' }];
  const nodeSelector = { tier: 'premium' };
  const backOff = { name: 'app', ready: false, state: { waiting: { reason: 'ImagePullBackOff' } } };
  const cluster = new ClusterExport();
  cluster.add([
    ...Array.from({ length: 9 }, (_, index) => node(`node-a${index + 1}`, 'standard')),
    ...['node-p1', 'node-p2', 'node-p3'].map((name) => node(name, 'premium')),
    pod('payments-0', '2800m', { nodeName: 'node-p1', nodeSelector }, running),
    pod('cart-66c4', '1800m', { nodeName: 'node-p2', nodeSelector }, running),
    pod('batch-17', '1500m', { nodeName: 'node-p2' }, running),
    pod('catalog-84fd', '3500m', { nodeName: 'node-p3', nodeSelector }, running),
    pod('metrics-0', '3', { nodeName: 'node-a1' }, running, 'monitoring'),
    pod('metrics-1', '3', { nodeName: 'node-a2' }, running, 'monitoring'),
    pod('checkout-7d9c', '2', { nodeSelector }, pending),
    pod(
      'orders-0',
      '500m',
      { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'orders' } }] },
      pending,
    ),
    {
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'orders', namespace: 'shop' },
      spec: { storageClassName: 'fast', resources: { requests: { storage: '20Gi' } } },
    },
    {
      kind: 'StorageClass',
      metadata: { name: 'fast-ssd' },
      provisioner: 'disk.example.com',
      volumeBindingMode: 'WaitForFirstConsumer',
    },
    pod('mailer-5f6b', '100m', { nodeName: 'node-a3' }, { ...pending, containerStatuses: [backOff] }),
    event('Scheduled', '00:00', '00:00', 'Successfully assigned shop/mailer-5f6b to node-a3'),
    event('Pulling', '00:02', '06:10', 'Pulling image "shop/mailer:2.4"'),
    event('Failed', '00:03', '06:11', 'Failed to pull image "shop/mailer:2.4": not found'),
  ]);
  return cluster;
}
