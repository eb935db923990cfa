import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run crash --image busybox -- false');
await cluster.sleep('8s');

const { status } = cluster.pod('crash') ?? {};
const ready = status?.conditions?.find(
  ({ type }) => type === 'Ready',
);
console.log(`phase ${status?.phase}`);
console.log(`Ready ${ready?.status}: ${ready?.reason}`);
console.log((await cluster.kubectl('get pods')).stdout);
