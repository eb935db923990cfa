import { Cluster, display } from '#engine';

const cluster = new Cluster();

const command = 'run nginx --image nginx';
display(await cluster.kubectl(command));

// What has reached the real API server, and in whose name?
display(await cluster.requests({ client: 'kubectl' }));

await cluster.proxy(); // Removes any impostor.
