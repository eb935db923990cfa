import { Cluster } from '#engine';

const cluster = new Cluster();
const command =
  'run brief --image busybox --restart Never -- sleep 2';
await cluster.kubectl(command);
await cluster.sleep('5s');

for (const { at, kind, data } of cluster.trace.events) {
  const time = `${Math.round(at / 1000)} ms`.padStart(7);
  if (kind === 'container.state')
    console.log(
      time,
      `containerd: ${data.container} ${data.state}`,
    );
  if (kind === 'pleg.event')
    console.log(
      time,
      'PLEG:',
      data.type,
      data.container.slice(0, 8),
    );
}
