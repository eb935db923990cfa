import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });

// To crictl, a "pod" is a sandbox.
display(await cluster.ssh('node-1', 'crictl pods'));

// The Linux namespaces, apart from the node's own
display(await cluster.ssh('node-1', 'lsns | grep -v init'));

display(await cluster.kubectl('describe pods | grep ^IP:'));
