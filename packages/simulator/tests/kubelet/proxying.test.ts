/** Tests requests that the API server proxies to Pods, Services and kubelets. */
import { expect, test } from 'vitest';
import { Cluster, type ValidatingHook } from '../../src/index.ts';

const pods = '/api/v1/namespaces/default/pods';
const services = '/api/v1/namespaces/default/services';

async function withWeb(): Promise<Cluster> {
  const cluster = new Cluster();
  await cluster.kubectl('create deployment web --image nginx --port 80');
  await cluster.kubectl('expose deployment web --port 8080 --target-port 80');
  await cluster.kubectl('wait --for=condition=Available deployment/web');
  await cluster.kubectl('run other --image nginx --port 80');
  await cluster.until({ pod: 'other', phase: 'Running' });
  await cluster.sleep('1s');
  return cluster;
}

test('the API server proxies requests to a Pod or Service', async () => {
  const cluster = await withWeb();
  for (const path of [
    `${pods}/other/proxy/`,
    `${pods}/other:80/proxy/index.html`,
    `${pods}/http:other:80/proxy`,
    `${services}/web:8080/proxy/`,
    `${services}/web/proxy/`,
  ]) {
    const { status, body, headers } = await cluster.request({ method: 'GET', path });
    expect(String(body), path).toContain('<title>Welcome to nginx!</title>');
    expect(status).toBe(200);
    expect(headers['content-type']).toMatch(/^text\/html/);
  }
  expect((await cluster.kubectl(`get --raw ${services}/web:8080/proxy/`)).stdout).toMatch(/^<!DOCTYPE html>/);
  expect((await cluster.request({ method: 'GET', path: `${pods}/other/proxy/nothing` })).status).toBe(404);
});

test.each([
  [
    `${pods}/other:81/proxy/`,
    503,
    /error trying to reach service: dial tcp [\d.]+:81: connect: connection refused/,
  ],
  [`${pods}/nobody/proxy/`, 404, /pods "nobody" not found/],
  [`${services}/web:81/proxy/`, 503, /no service port 81 found for service "web"/],
  [`${services}/web:http/proxy/`, 503, /no endpoints available for service "web:http"/],
  [`${pods}/a:b:c:d/proxy/`, 400, /invalid pod request "a:b:c:d"/],
  ['/api/v1/nodes/nobody/proxy/metrics', 404, /nodes "nobody" not found/],
])('%s fails with %i', async (path, code, expected) => {
  const cluster = await withWeb();
  const { status, body } = await cluster.request({ method: 'GET', path });
  expect((body as { message: string }).message).toMatch(expected);
  expect(status).toBe(code);
});

test.each([
  [`${pods}/web:80/proxy/a/b`, 'web:80', { kind: 'PodProxyOptions', path: '/a/b' }],
  [`${services}/web/proxy/`, 'web', { kind: 'ServiceProxyOptions', path: '/' }],
  ['/api/v1/nodes/node-1/proxy', 'node-1', { kind: 'NodeProxyOptions' }],
])('%s goes through admission before its target is looked up', async (path, name, options) => {
  const seen: unknown[] = [];
  const hook: ValidatingHook = {
    name: 'audit.example.com',
    rules: [{ operations: ['CONNECT'], resources: ['*/proxy'] }],
    review(request) {
      seen.push(request.name, request.kind.kind, request.object);
      return { allowed: false, status: { code: 403 } };
    },
  };
  const cluster = new Cluster({ admission: { validating: [hook] } });
  expect((await cluster.request({ method: 'GET', path })).status).toBe(403);
  expect(seen).toEqual([name, options.kind, { apiVersion: 'v1', ...options }]);
});
