import { Cluster, display } from '#engine';

const cluster = new Cluster();
const env = {
  KUBECACHEDIR: '/tmp/empty-cache',
};

// Runs a command, and lists the requests that it sent.
async function kubectl(command: string) {
  const since = cluster.now;
  display(await cluster.kubectl(command, { env }));
  display(await cluster.requests({ client: 'kubectl', since }));
}

await kubectl('run nginx --image nginx');
await kubectl('run web --image nginx');
