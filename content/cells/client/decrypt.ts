import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
const wire = await cluster.wire();
const record = wire.record('client', 'DATA');
console.log(`Sent: ${record.bytes.slice(0, 14).join(' ')} …`);

const plain = record.decrypt(wire.keys.client);
if (plain) {
  const [frame] = wire.frames(plain);
  console.log(new TextDecoder().decode(frame?.payload));
} else console.log('Wrong key, or someone changed the bytes.');
