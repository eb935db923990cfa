import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.proxy({ certificate: 'expired.crt' });
display((await cluster.kubectl('get pods')).stderr);
await cluster.proxy(); // Removes the proxy.
