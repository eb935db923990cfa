import { type ApiRequest, Cluster } from '#engine';

const cluster = new Cluster();
const pods = '/api/v1/namespaces/default/pods';
const requests: ApiRequest[] = [
  { method: 'GET', path: pods },
  { method: 'GET', path: `${pods}/web` },
  { method: 'DELETE', path: pods },
  { method: 'PUT', path: `${pods}/web/status`, body: {} },
  { method: 'GET', path: `${pods}/web/log` },
  { method: 'GET', path: '/apis/apps/v1/deployments' },
  { method: 'GET', path: '/healthz' },
];
for (const request of requests) {
  await cluster.request(request);
  const event = cluster.trace.ofKind('request.received').at(-1);
  const { verb, resource, name = '' } = event?.data ?? {};
  console.log(`${request.method} ${request.path}`);
  console.log(`    ${verb} ${resource} ${name}`);
}
