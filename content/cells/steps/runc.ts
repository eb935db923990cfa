import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });
await cluster.sleep('1500ms'); // A crash shows up by now.

// One process has two IDs. pgrep -o finds the oldest nginx.
const name = await readInside('/proc/1/comm');
const found = await cluster.ssh('node-1', 'pgrep -o nginx');
const pid = found.stdout.trim();
if (name) display(`In the container, ${name} is PID 1`);
if (pid) display(`On the node, nginx is PID ${pid}`);

// Its cgroup has the limits, or "max" for none.
if (name) {
  display(`memory.max: ${await readCgroup('memory.max')}`);
  display(`cpu.max: ${await readCgroup('cpu.max')}`);
  display(`Capabilities: ${await countCapabilities()}`);
}

// If the container has ended, its log usually says why.
if (!name)
  display(await cluster.kubectl('logs nginx --tail 1'));
display(await cluster.kubectl('get pods'));

async function readInside(file: string): Promise<string> {
  const command = `exec nginx -- cat ${file}`;
  return (await cluster.kubectl(command)).stdout.trim();
}

// A privileged container sees all of the node's cgroups.
async function readCgroup(file: string): Promise<string> {
  const own = await readInside('/proc/self/cgroup');
  const folder = own.replace('0::', '/sys/fs/cgroup');
  return readInside(`${folder}/${file}`);
}

// CapEff has one bit for each capability.
async function countCapabilities(): Promise<number> {
  const status = await readInside('/proc/self/status');
  const mask = /CapEff:\s(\w+)/.exec(status)?.[1] ?? '0';
  const bits = Number.parseInt(mask, 16).toString(2);
  return bits.replaceAll('0', '').length;
}
