import { Cluster, display } from '#engine';
import { NodeRestriction } from '../../../packages/simulator/src/apiserver/admission/plugins/node-restriction.ts';

const cluster = new Cluster({
  admission: { plugins: [NodeRestriction] },
});
// The kubelet on node-1 tries to change both nodes.
for (const node of ['node-1', 'node-2']) {
  const { status, body } = await cluster.request({
    method: 'PATCH',
    path: `/api/v1/nodes/${node}/status`,
    headers: {
      'content-type': 'application/merge-patch+json',
      'impersonate-user': 'system:node:node-1',
      'impersonate-group': 'system:nodes',
    },
    body: {
      metadata: { annotations: { 'example.com/rack': '7' } },
    },
  });
  const { message = '' } = body as { message?: string };
  display(`${node}: ${status} ${message}`);
}
