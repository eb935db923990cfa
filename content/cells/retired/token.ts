import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run web --image nginx');
const binding =
  '--bound-object-kind Pod --bound-object-name web';
const command = `create token default ${binding}`;
const { stdout } = await cluster.kubectl(command);
const token = stdout.trim();

const [, claims = ''] = token.split('.');
const base64 = claims.replaceAll('-', '+').replaceAll('_', '/');
display(JSON.parse(atob(base64)));

async function use(): Promise<void> {
  const { status, body } = await cluster.request(
    {
      method: 'GET',
      path: '/api/v1/namespaces/default/pods',
      headers: { authorization: `Bearer ${token}` },
    },
    {},
  );
  console.log(status, (body as { message: string }).message);
}
await use();
await cluster.kubectl('delete pod web');
await use();
