import { Cluster, display } from '#engine';

// The picture's controls change the first two settings.
const cpu: string[] = ['limit'];
const memory: string[] = ['request'];
const name: string = 'nginx';
const image: string = 'nginx';

const limits: Record<string, string> = {};
const requests: Record<string, string> = {};
if (cpu.includes('limit')) limits.cpu = '2';
if (cpu.includes('request')) requests.cpu = '500m';
if (memory.includes('limit')) limits.memory = '64Mi';
if (memory.includes('request')) requests.memory = '128Mi';
const resources = { limits, requests };
const spec = { containers: [{ name, image, resources }] };

const cluster = new Cluster({
  nodes: [{ name: 'node-1', cpu: '4' }],
});
const overrides = `--overrides '${JSON.stringify({ spec })}'`;
const print = '-o jsonpath={..imagePullPolicy}';
const { stdout, stderr } = await cluster.kubectl(
  `run ${name} --image ${image} ${overrides} ${print}`,
);
display(stderr || `imagePullPolicy: ${stdout}`);
await cluster.sleep('10ms');
const pod = cluster.pod(name);
if (pod) display(`qosClass: ${pod.status.qosClass}`);
