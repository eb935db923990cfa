import { Cluster, display, type Pod } from '#engine';

const cluster = new Cluster();
await cluster.proxy({
  async onRequest({ method, path, body }) {
    display(`${method} ${path}`);
    await cluster.sleep('2s');
    const container = (body as Pod)?.spec?.containers?.[0];
    if (container) container.image = 'redis';
  },
});
const run = await cluster.kubectl('run nginx --image nginx');
display(run.stdout + run.stderr);
const image = cluster.pod('nginx')?.spec.containers[0]?.image;
display(`The Pod's image: ${image ?? 'none'}`);
await cluster.proxy(); // Removes the proxy.
