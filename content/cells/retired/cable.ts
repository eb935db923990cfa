import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const image = 'nginx';
const pluggedIn = true;
const tool: string = 'curl';

const cluster = new Cluster();
const onNode = (line: string) => cluster.ssh('node-1', line);
await cluster.kubectl(`run nginx --image ${image}`);
await cluster.sleep('2s');

// The first Pod on node-1 gets this address.
const address = '10.244.1.2';
const route = await onNode(`ip route get ${address}`);
const [, , cable] = route.stdout.split(' ');
if (!pluggedIn) await onNode(`ip link set ${cable} down`);

const flags = tool === 'ping' ? '-c 1' : '-sSI';
const answer = await onNode(`${tool} ${flags} ${address}`);
display(answer.stdout || answer.stderr);
