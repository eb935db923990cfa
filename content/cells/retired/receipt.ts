import { Cluster, display, type Pod } from '#engine';

const cluster = new Cluster();
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { generateName: 'nginx-' },
  spec: { containers: [{ name: 'nginx', image: 'nginx' }] },
};

for (let attempt = 1; attempt <= 2; attempt++) {
  const { status, body } = await cluster.request({
    method: 'POST',
    path: '/api/v1/namespaces/default/pods',
    body: pod,
  });
  const { message } = body as { message?: string };
  const { managedFields, ...metadata } = (body as Pod).metadata;
  display(message ?? { status, metadata });
}
