import { Cluster } from '#engine';

const cluster = new Cluster();
const fields = '{.metadata.labels} {.spec.containers[0]}';
const options = `--dry-run=client -o jsonpath='${fields}'`;
for (const words of [
  'ls -l a=b',
  '-- ls -l a=b',
  '--command -- ls -l a=b',
]) {
  const command = `run box --image busybox ${options} ${words}`;
  const { stdout, stderr } = await cluster.kubectl(command);
  console.log(`${words}\n    ${stdout}${stderr}`);
}
