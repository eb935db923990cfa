import type { PreBindPlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

// This plugin makes the binding of nginx fail.
const Trouble: PreBindPlugin = {
  name: 'Trouble',
  preBindPreFlight: ({ metadata: { name } }) =>
    name === 'nginx' ? undefined : Status.skip(),
  preBind: () => Status.error('no luck'),
};

const cpu = '600m'; // What each Pod requests
const redisAfter = '0ms';
const fails = false; // nginx's binding

const cluster = new Cluster({
  nodes: [{ name: 'node-1', cpu: '1' }],
  scheduler: { plugins: fails ? [{ plugin: Trouble }] : [] },
});
const resources = { requests: { cpu } };
const run = (image: string) =>
  cluster.run(image, { image, resources });
const nginx = run('nginx');
await cluster.sleep(redisAfter);
await Promise.all([nginx, run('redis')]);

const columns = 'POD:.metadata.name,NODE:.spec.nodeName';
const get = `get pods -o custom-columns=${columns}`;
display(await cluster.kubectl(get));
