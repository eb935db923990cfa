/**
 * Tests PUT of a missing object, and changes to a Service's type. Upstream: generic/registry/store.go and
 * pkg/registry/core/service.
 */
import { expect, test } from 'vitest';
import type { Service } from '../../src/api/generated/core-v1.ts';
import type { KubeObject } from '../../src/api/object.ts';
import type { ApiStatus } from '../../src/api/status.ts';
import { merge, type TestServer, testServer } from './server.ts';

const inServer = (body: (server: TestServer) => Promise<void>): Promise<void> => {
  const server = testServer();
  return server.sim.call('test', () => body(server));
};

const root = '/api/v1/namespaces/default';
const leases = '/apis/coordination.k8s.io/v1/namespaces/default/leases';

test('a PUT creates a missing Lease, but not a missing ConfigMap', () =>
  inServer(async ({ send }) => {
    expect((await send('PUT', `${leases}/a`, { metadata: { name: 'a' } })).status).toBe(201);
    const { status, body } = await send('PUT', `${root}/configmaps/a`, { metadata: { name: 'a' } });
    expect([status, (body as ApiStatus).message]).toEqual([404, 'configmaps "a" not found']);
  }));

test('a PUT with the wrong uid gets 409', () =>
  inServer(async ({ send }) => {
    const { uid } = ((await send('POST', leases, { metadata: { name: 'a' } })).body as KubeObject).metadata;
    const { status, body } = await send('PUT', `${leases}/a`, { metadata: { name: 'a', uid: 'b' } });
    expect(status).toBe(409);
    expect((body as ApiStatus).message).toContain(
      `Key: /registry/leases/default/a, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: b, UID in object meta: ${uid}`,
    );
  }));

test('changing a Service’s type adds or removes its node ports, and only ExternalName drops its cluster IP', () =>
  inServer(async ({ send }) => {
    const patch = async (spec: object) =>
      ((await send('PATCH', `${root}/services/a`, { spec }, merge)).body as Service).spec;
    const created = await send('POST', `${root}/services`, {
      metadata: { name: 'a' },
      spec: { ports: [{ port: 80 }] },
    });
    const { clusterIP } = (created.body as Service).spec ?? {};
    const open = await patch({ type: 'NodePort' });
    expect([open?.clusterIP, open?.externalTrafficPolicy]).toEqual([clusterIP, 'Cluster']);
    expect(open?.ports?.[0]?.nodePort).toBeGreaterThanOrEqual(30_000);
    const closed = await patch({ type: 'ClusterIP' });
    expect([closed?.clusterIP, closed?.externalTrafficPolicy]).toEqual([clusterIP, undefined]);
    expect(closed?.ports).toEqual([{ protocol: 'TCP', port: 80, targetPort: 80 }]);
    const named = await patch({ type: 'ExternalName', externalName: 'example.com' });
    expect([named?.clusterIP, named?.ipFamilies, named?.internalTrafficPolicy]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  }));

test.each([
  [{ type: 'NodePort', ports: [{ port: 80, nodePort: 80 }] }, 'The range of valid ports is 30000-32767'],
  [{ ports: [{ port: 80 }], clusterIP: '192.168.0.1' }, 'does not match the current range'],
  [
    { ports: [{ port: 80 }], ipFamilies: ['IPv6'] },
    'spec.ipFamilies[0]: Invalid value: "IPv6": not configured',
  ],
  [
    { ports: [{ port: 80 }], externalTrafficPolicy: 'Local' },
    'may only be set for externally-accessible services',
  ],
  [{ ports: [{ port: 80 }], loadBalancerClass: 'a' }, "may only be used when `type` is 'LoadBalancer'"],
])('a Service with %j is rejected', (spec, why) =>
  inServer(async ({ send }) => {
    const { status, body } = await send('POST', `${root}/services`, { metadata: { name: 'a' }, spec });
    expect([status, (body as ApiStatus).message]).toEqual([422, expect.stringContaining(why)]);
  }),
);
