import type { AnyPlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

const Yours: AnyPlugin = {
  name: 'Yours',
  reserve({ metadata: { name, labels } }, node) {
    display(`${name} has room reserved on ${node}.`);
    return labels?.['hold'] ? Status.error('held') : undefined;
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
