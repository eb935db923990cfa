import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('create secret generic db');
await cluster.kubectl(
  'create rolebinding jane --role jane --user jane',
);

const rule = '--verb create --resource pods';
const nodeName = 'node-1';
const asker = '--as jane';

await cluster.kubectl(`create role jane ${rule}`);
const envFrom = [{ secretRef: { name: 'db' } }];
const app = { image: 'nginx', envFrom };
display(
  await cluster.run('app', app, { nodeName }, '--as jane'),
);
await cluster.sleep('2s');
await cluster.kubectl(`get secret db ${asker}`);
display(await cluster.requests({ name: 'db' }));
