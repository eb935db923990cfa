import { Cluster } from '#engine';

const cluster = new Cluster();
const digest = `sha256:${'23d88fdc'.repeat(8)}`;
const names = [
  'nginx',
  'nginx:latest',
  'nginx:1.30',
  `nginx@${digest}`,
  'example.com:5000/nginx',
];
const policy = '{.spec.containers[0].imagePullPolicy}';
const options = `--dry-run=server -o jsonpath=${policy}`;
for (const name of names) {
  const command = `run web --image ${name} ${options}`;
  const { stdout } = await cluster.kubectl(command);
  console.log(stdout.padEnd(13), name.slice(0, 26));
}
