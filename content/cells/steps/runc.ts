import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });
await cluster.sleep('1500ms'); // A crash shows up by now.
display(await cluster.kubectl('get pods'));

// One process has two IDs. pgrep -o finds the oldest nginx.
const name = await readInside('/proc/1/comm');
const pid = await cluster.ssh('node-1', 'pgrep -o nginx');
if (name) display(`In the container, ${name} is PID 1`);
if (pid.stdout) display(`On the node, it's PID ${pid.stdout}`);

// Its cgroup has the memory limit, or "max" for none.
const limit = await readInside('/sys/fs/cgroup/memory.max');
if (limit) display(`memory.max: ${limit}`);

// If the container has ended, its log usually says why.
if (!name) display(await cluster.kubectl('logs nginx'));

async function readInside(file: string): Promise<string> {
  const command = `exec nginx -- cat ${file}`;
  return (await cluster.kubectl(command)).stdout.trim();
}
