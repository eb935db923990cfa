import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');

const [sent] = cluster.trace.ofKind('request.sent');
const { method, path, body } = sent?.data ?? {};
console.log(`${method} ${path}`);
console.log(`${JSON.stringify(body).length} bytes of JSON:`);
display(body);

const [received] = cluster.trace.ofKind('request.received');
const { verb, resource } = received?.data ?? {};
console.log(
  `The API server reads this as: ${verb} ${resource}`,
);
