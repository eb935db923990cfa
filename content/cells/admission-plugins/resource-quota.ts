import { Cluster, display } from '#engine';
import { ResourceQuota } from '../../../packages/simulator/src/apiserver/admission/on-demand/resource-quota.ts';

const cluster = new Cluster({
  admission: { plugins: [ResourceQuota] },
});
const hard = { pods: '1' };
await cluster.create({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'one' },
  spec: { hard },
});
// On a real cluster, a controller counts the Pods.
await cluster.request({
  method: 'PATCH',
  path: '/api/v1/namespaces/default/resourcequotas/one/status',
  headers: { 'content-type': 'application/merge-patch+json' },
  body: { status: { hard, used: { pods: '0' } } },
});
for (const name of ['first', 'second']) {
  const command = `run ${name} --image nginx`;
  const { stdout, stderr } = await cluster.kubectl(command);
  display(stdout + stderr);
}
