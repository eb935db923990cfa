import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run web --image nginx');
const uid = cluster.pod('web')?.metadata.uid;
await cluster.kubectl('delete pod web --now');
await cluster.kubectl('run web --image nginx');

const { status, body } = await cluster.request({
  method: 'PATCH',
  path: '/api/v1/namespaces/default/pods/web/status',
  headers: { 'content-type': 'application/merge-patch+json' },
  body: {
    metadata: { uid },
    status: { phase: 'Failed', message: 'it is broken' },
  },
});
const { message = '' } = body as { message?: string };
console.log(status, message);
const said = cluster.pod('web')?.status.message ?? 'none';
console.log('Status message of the new Pod:', said);
