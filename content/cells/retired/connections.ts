import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.kubectl('wait pod/nginx --for=condition=Ready');
await cluster.kubectl('delete pod nginx');

const connections = new Map<string, string[]>();
const requests = cluster.trace.ofKind('request.sent');
for (const { actor, data } of requests) {
  const name = `connection ${data.connection}, ${actor}`;
  const methods = connections.get(name) ?? [];
  connections.set(name, [...methods, data.method]);
}
for (const [name, methods] of connections)
  console.log(`${name}: ${methods.join(' ')}`);
