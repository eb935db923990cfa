import { Cluster, display } from '#engine';

const cluster = new Cluster();

const command = 'run nginx --image nginx';
display(await cluster.kubectl(command));

// What has reached the real API server, and in whose name?
display(await cluster.requests({ client: 'kubectl' }));

// If there's an impostor, this sends it away, so that your
// commands in the terminal reach the real API server.
await cluster.proxy();
