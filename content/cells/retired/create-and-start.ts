import { Cluster, display } from '#engine';

const image = 'nginx';
const command: string[] = [];
const memory: string = '';

const resources = memory ? { limits: { memory } } : {};
const container = { name: 'nginx', image, command, resources };
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'nginx' },
  spec: { containers: [container], restartPolicy: 'Never' },
});
await cluster.sleep('3s');

// runc also starts pause, which needs two calls of its own.
const answers = cluster.trace.ofKind('runc.answered').slice(2);
for (const { data } of answers)
  console.log(`runc ${data.operation}: exit ${data.exitCode}`);
display((await cluster.kubectl('get pods')).stdout);
