import { Cluster, display } from '#engine';

const cluster = new Cluster({
  nodeLabels: {
    'node-2': { disk: 'ssd' },
    'node-3': { disk: 'hdd' },
  },
});
display(await cluster.kubectl('apply -f pod.yaml'));
// What did the API server store?
const resources = '.spec.containers[0].resources';
const columns = [
  'GRACE:.spec.terminationGracePeriodSeconds',
  'PULL:.spec.containers[0].imagePullPolicy',
  `CPU-LIMIT:${resources}.limits.cpu`,
  `CPU-REQUEST:${resources}.requests.cpu`,
  `MEM-LIMIT:${resources}.limits.memory`,
  `MEM-REQUEST:${resources}.requests.memory`,
];
const format = `custom-columns=${columns.join(',')}`;
display(await cluster.kubectl(`get pods -o '${format}'`));
