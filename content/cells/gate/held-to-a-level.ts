import { Cluster, display } from '#engine';

const cluster = new Cluster();
const label = 'pod-security.kubernetes.io/enforce=restricted';
await cluster.kubectl(`label namespace default ${label}`);

const answer = await cluster.kubectl('run nginx --image nginx');
display(answer.stdout + answer.stderr);
display(cluster.admission('nginx'));
const writes = cluster.trace
  .ofKind('etcd.put')
  .filter(({ data }) => data.key.includes('nginx'));
console.log(`Writes to etcd for nginx: ${writes.length}`);
