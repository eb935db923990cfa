import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'password' },
});

const kubelet = {
  certificate: {
    commonName: 'system:node:node-1',
    organizations: ['system:nodes'],
  },
};
async function ask(): Promise<void> {
  const path = '/api/v1/namespaces/default/secrets/password';
  const request = { method: 'GET', path } as const;
  const { status, body } = await cluster.request(
    request,
    kubelet,
  );
  const { message } = body as { message?: string };
  console.log(status, message ?? 'got the Secret');
}

await ask();
const secret = { secretName: 'password' };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    nodeName: 'node-1',
    containers: [{ name: 'web', image: 'nginx' }],
    volumes: [{ name: 'password', secret }],
  },
});
await ask();
