import type { AnyPlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

const Yours: AnyPlugin = {
  name: 'Yours',
  reserve(pod, node) {
    const { name, labels } = pod.metadata;
    display(`${name} has room reserved on ${node}.`);
    if (labels?.['hold']) return Status.error('held');
    return undefined; // The binding can go ahead.
  },
  unreserve: (pod) => display(`${pod.metadata.name} loses it.`),
  postBind: (pod) => display(`${pod.metadata.name} is bound.`),
};

const scheduler = { plugins: [{ plugin: Yours }] };
const cluster = new Cluster({ scheduler });
await cluster.kubectl('apply -f nginx.yaml');

const columns = 'POD:.metadata.name,NODE:.spec.nodeName';
const get = `get pods -o custom-columns=${columns}`;
display(await cluster.kubectl(get));
