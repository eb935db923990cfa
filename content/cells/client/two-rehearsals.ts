import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');

for (const where of ['client', 'server']) {
  const line = `run nginx --image nginx --dry-run=${where}`;
  const { stdout, stderr } = await cluster.kubectl(line);
  console.log(`${where}: ${stdout}${stderr}`);
}
const options = '--dry-run=server -o jsonpath={.spec}';
const line = `run second --image nginx ${options}`;
const spec = JSON.parse((await cluster.kubectl(line)).stdout);
console.log('Fields in the spec after a server dry run:');
console.log(Object.keys(spec).join(', '));
