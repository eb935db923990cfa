import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
await cluster.kubectl('run web --image nginx');
await cluster.kubectl('run client --image nginx');
await cluster.sleep('3s');
const ip = cluster.pod('web')?.status.podIP;
const route = await cluster.ssh('node-1', `ip route get ${ip}`);
const [, , cable] = route.stdout.split(' ');
await cluster.ssh('node-1', `ip link set ${cable} up`);

display((await cluster.ssh('node-1', 'ip -brief addr')).stdout);
const curl = `exec client -- curl -sSI ${ip}`;
const { stdout, stderr } = await cluster.kubectl(curl);
display((stdout || stderr).split(/\r?\n/)[0]);
