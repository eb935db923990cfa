import { type ApiRequest, Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const path = '/api/v1/namespaces/default/pods/nginx';
const patch = (body: unknown, more = ''): ApiRequest => ({
  method: 'PATCH',
  path: path + more,
  headers: { 'content-type': 'application/merge-patch+json' },
  body,
});

const key = '/registry/pods/default/nginx';
for (const request of [
  patch({ metadata: { labels: { team: 'web' } } }),
  patch({ metadata: { labels: { team: 'web' } } }),
  patch({}),
  patch({ status: { phase: 'Running' } }, '/status'),
  patch({ spec: { nodeName: 'node-2' } }),
]) {
  const { modRevision: before } = await cluster.stored(key);
  const { status } = await cluster.request(request);
  const { modRevision: after } = await cluster.stored(key);
  const written =
    after > before ? `revision ${after}` : 'nothing';
  console.log(status, JSON.stringify(request.body));
  console.log(`    written: ${written}`);
}
