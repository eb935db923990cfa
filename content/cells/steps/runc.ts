import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });
display(await cluster.kubectl('get pods'));

// In its container, nginx is process number 1.
// Its cgroup has the memory limit, or "max" for none.
const files = '/proc/1/comm /sys/fs/cgroup/memory.max';
display(await cluster.kubectl(`exec nginx -- grep . ${files}`));

// On the node, it's one process among others.
display(await cluster.ssh('node-1', 'ps -ef | grep nginx'));
