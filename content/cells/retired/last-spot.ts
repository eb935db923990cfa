import type { PreBindPlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

// The picture's controls change these two lines.
const redisAfter = '0ms';
const fails = false;

// This plugin can make the binding of nginx fail.
const Trouble: PreBindPlugin = {
  name: 'Trouble',
  preBindPreFlight: ({ metadata: { name } }) =>
    fails && name === 'nginx' ? undefined : Status.skip(),
  preBind: () => Status.error('no luck'),
};
const cluster = new Cluster({
  nodes: [{ name: 'node-1', cpu: '1' }],
  scheduler: { plugins: [{ plugin: Trouble }] },
});

const resources = { requests: { cpu: '600m' } };
const create = (name: string) =>
  cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ name, image: name, resources }] },
  });
await Promise.all([
  create('nginx'),
  cluster.sleep(redisAfter).then(() => create('redis')),
]);
await cluster.sleep('50ms');
display((await cluster.kubectl('get events')).stdout);
