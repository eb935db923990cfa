import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.proxy({
  certificate: 'impostor.crt',
  onRequest: ({ body }) => display('The impostor reads:', body),
});
const run = 'run nginx --image nginx';
display((await cluster.kubectl(run)).stderr);
await cluster.proxy(); // Removes the impostor.
