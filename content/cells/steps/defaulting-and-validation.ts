import { Cluster, display } from '#engine';

const cluster = new Cluster();
display(await cluster.kubectl('apply -f pod.yaml'));

// What did the API server store?
const columns = [
  'GRACE:.spec.terminationGracePeriodSeconds',
  'PULL:.spec.containers[0].imagePullPolicy',
  'LIMIT:.spec.containers[0].resources.limits.cpu',
  'REQUEST:.spec.containers[0].resources.requests.cpu',
];
const format = `custom-columns=${columns.join(',')}`;
display(await cluster.kubectl(`get pods -o '${format}'`));
