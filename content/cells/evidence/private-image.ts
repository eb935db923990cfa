import { Cluster, display } from '#engine';

const secrets = { first: [{ name: 'login' }], second: [] };
const cluster = new Cluster({ nodes: 1 });
await cluster.kubectl(
  'create secret docker-registry login' +
    ' --docker-server private.example.com' +
    ' --docker-username me --docker-password open-sesame',
);
const image = 'private.example.com/shop:1.0';
for (const [name, imagePullSecrets] of Object.entries(
  secrets,
)) {
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { imagePullSecrets, containers: [{ name, image }] },
  });
  await cluster.sleep('5s');
}
display((await cluster.kubectl('get pods')).stdout);
display((await cluster.kubectl('get secrets')).stdout);
display(
  (await cluster.kubectl('get pod first -o yaml')).stdout,
);
