import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });

// pause's namespaces, and how many processes are in each
const lsns = 'lsns | grep -E "NPROCS|/pause"';
display(await cluster.ssh('node-1', lsns));

// To crictl, a "pod" is a sandbox.
display(await cluster.ssh('node-1', 'crictl pods'));

display(await cluster.kubectl('describe pods | grep ^IP:'));
