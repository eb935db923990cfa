import { Cluster, display } from '#engine';

const cluster = new Cluster();
const onNode = (line: string) => cluster.ssh('node-1', line);

const image = 'nginx';
const link = 'up'; // The cable
const tool = 'curl -sSI';

await cluster.run('nginx', { image });
await cluster.sleep('2s');
const ip = cluster.pod('nginx')?.status.podIP;
const route = await onNode(`ip route get ${ip}`);
const [, , cable] = route.stdout.split(' ');
await onNode(`ip link set ${cable} ${link}`);
display(await onNode(`${tool} ${ip} | head -n 5`));
