import { Cluster, display } from '#engine';

const impostor = ''; // Its certificate
const flags: string[] = [];

const cluster = new Cluster();
if (impostor)
  await cluster.proxy({
    certificate: impostor,
    onRequest: ({ method, path }) =>
      display(`The impostor reads ${method} ${path}`),
  });
const words = ['run nginx --image nginx', ...flags];
display(await cluster.kubectl(words.join(' ')));

await cluster.proxy(); // Removes the impostor.
