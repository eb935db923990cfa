import { Cluster, display } from '#engine';

const cluster = new Cluster();
const env = {
  KUBECACHEDIR: '/tmp/empty-cache',
};
cluster.endSetup({ env }); // For all later commands

async function kubectl(command: string) {
  const since = cluster.now;
  display(await cluster.kubectl(command));
  display(await cluster.requests({ client: 'kubectl', since }));
}

await kubectl('run nginx --image nginx');
await kubectl('run web --image nginx');
