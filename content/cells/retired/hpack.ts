import { Cluster } from '#engine';

const cluster = new Cluster();
const emptyCache = '--cache-dir /tmp/empty';
await cluster.kubectl(`run nginx --image nginx ${emptyCache}`);
const wire = await cluster.wire();

const sent = wire.records
  .filter(({ from }) => from === 'client')
  .filter(({ name }) => name === 'HEADERS')
  .flatMap(({ content }) => [...content.bytes]);
for (const frame of wire.frames(Uint8Array.from(sent))) {
  const { headers = [], payload } = frame;
  const { length } = headers.flat().join('');
  console.log(new Map(headers).get(':path'));
  console.log(`  ${length} bytes, sent as ${payload.length}`);
}
