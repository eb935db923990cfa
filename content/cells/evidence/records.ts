import { Cluster, display } from '#engine';

const cluster = new Cluster();
const env = { GODEBUG: 'tlsmlkem=0' };
await cluster.kubectl('run nginx --image nginx', { env });
const wire = await cluster.wire();
display(wire, wire.record('server', 'ServerHello'));
