import { Cluster, display } from '#engine';

const asker: string = '--as jane';
const nodeName: string = 'node-1';
const rule: string = '--verb create --resource pods';

const env = [{ secretRef: { name: 'password' } }];
const nginx = { name: 'nginx', image: 'nginx', envFrom: env };
const pod = { spec: { nodeName, containers: [nginx] } };
const overrides = `--overrides '${JSON.stringify(pod)}'`;

const cluster = new Cluster();
async function run(command: string): Promise<void> {
  const { stdout, stderr } = await cluster.kubectl(command);
  display(stdout + stderr);
}
await run('create secret generic password');
await run(`create role developer ${rule}`);
await run(
  'create rolebinding dev --role developer --user jane',
);
await run(`run nginx --image nginx --as jane ${overrides}`);
await cluster.sleep('2s');
await run(`get secret password ${asker}`);
