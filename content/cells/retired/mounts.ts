import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const { mounts } = await cluster.containerSpec('nginx');
const id = /^.*(pods|sandboxes)\/[^/]+/;
for (const { destination, source } of mounts) {
  const from = source.replace(id, '$1/…');
  console.log(`${destination.padEnd(22)} ${from}`);
}
