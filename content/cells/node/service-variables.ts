import { Cluster } from '#engine';

const cluster = new Cluster();
async function start(name: string) {
  await cluster.kubectl(`run ${name} --image nginx`);
  await cluster.until({ pod: name, phase: 'Running' });
}

await start('early');
await cluster.create({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop' },
  spec: { selector: { app: 'shop' }, ports: [{ port: 80 }] },
});
await start('late');

for (const name of ['early', 'late']) {
  const { process } = await cluster.containerSpec(name);
  console.log(`${name}:`);
  for (const variable of process.env)
    if (variable.includes('_SERVICE_')) console.log(variable);
}
