import { Cluster, display } from '#engine';

const run = "run web --image busybox -- sh -c 'sleep 5; false'";
const cluster = new Cluster();
await cluster.kubectl(run);
await cluster.sleep('25s');

const changes = cluster.trace.ofKind('container.state');
for (const { at, data } of changes) {
  if (data.state === 'created') continue;
  const time = `${(at / 1e6).toFixed(1)} s`.padStart(7);
  console.log(
    time,
    data.container,
    data.id.slice(0, 8),
    data.state,
  );
}
display((await cluster.kubectl('get pods -o wide')).stdout);
