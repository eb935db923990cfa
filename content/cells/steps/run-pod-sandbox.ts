import { Cluster, display } from '#engine';

const cluster = new Cluster();
const onNode = (line: string) => cluster.ssh('node-1', line);

const victim = 'nginx';
const shareProcessNamespace = false;
const hostNetwork = false;

const spec = { shareProcessNamespace, hostNetwork };
await cluster.run('nginx', { image: 'nginx' }, spec);
await cluster.sleep('2s');
await onNode(`pkill ${victim}`);
await cluster.sleep('3s');

const inside = 'exec nginx -- cat /proc/1/comm';
const { stdout, stderr } = await cluster.kubectl(inside);
display(`PID 1 in the container: ${(stdout + stderr).trim()}`);
display(`Address: ${cluster.pod('nginx')?.status.podIP}`);
display(await onNode('crictl pods'));
