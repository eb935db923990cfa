/** Custom resources with a conversion webhook. kube-apiserver 1.36.4 gave the same answers for the same webhook. */
import { afterEach, expect, test } from 'vitest';
import type { KubeObject } from '../../src/api/object.ts';
import { host } from '../../src/sim/host.ts';
import { merge, type TestServer, testServer } from './server.ts';

type Thing = KubeObject & { spec: Record<string, string> };

const version = (name: string, ...fields: string[]): object => {
  const properties = Object.fromEntries(fields.map((field) => [field, { type: 'string' }]));
  const openAPIV3Schema = { type: 'object', properties: { spec: { type: 'object', properties } } };
  return { name, served: true, storage: name === 'v1', schema: { openAPIV3Schema } };
};

const clientConfig = { url: 'https://127.0.0.1:9443/convert', caBundle: 'Y2E=' };
const definition = {
  metadata: { name: 'things.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Cluster',
    names: { plural: 'things', kind: 'Thing' },
    versions: [version('v1', 'hostPort'), version('v2', 'host', 'port')],
    conversion: { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } },
  },
};

const [v1, v2] = ['/apis/example.com/v1/things', '/apis/example.com/v2/things'];
const thing = {
  apiVersion: 'example.com/v2',
  kind: 'Thing',
  metadata: { name: 'x' },
  spec: { host: 'a', port: '1' },
};

function convert({ spec, ...rest }: Thing, apiVersion: string): Thing {
  const [name = '', port = ''] = spec['hostPort']?.split(':') ?? [];
  const fields = apiVersion.endsWith('v1')
    ? { hostPort: `${spec['host']}:${spec['port']}` }
    : { host: name, port };
  return { ...rest, apiVersion, spec: { ...fields, unknown: 'pruned' } };
}

/**
 * Runs a test with a CRD and a fake conversion webhook. `overrides` replaces parts of the webhook's response.
 */
function withWebhook(body: (bench: TestServer) => Promise<void>, overrides: object = {}): Promise<void> {
  host.send = async (call) => {
    const { request, ...review } = JSON.parse(call.body);
    const convertedObjects = request.objects.map((each: Thing) => convert(each, request.desiredAPIVersion));
    const response = { uid: request.uid, result: { status: 'Success' }, convertedObjects, ...overrides };
    return { status: 200, body: JSON.stringify({ ...review, response }) };
  };
  const bench = testServer();
  return bench.sim.call('test', async () => {
    await bench.send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', definition);
    await bench.sim.sleep('1s');
    await body(bench);
  });
}

afterEach(() => {
  host.send = undefined;
});

test('with a conversion webhook, an object is stored as v1, and can be read, patched and watched as v2', () =>
  withWebhook(async ({ send, watch, etcd }) => {
    const { events } = await watch(v2);
    expect(((await send('POST', v2, thing)).body as Thing).spec).toEqual(thing.spec);
    await send('PATCH', `${v2}/x`, { spec: { port: '2' } }, merge);
    const stored = etcd.peek('/registry/example.com/things/x')?.value as Thing;
    expect([stored.apiVersion, stored.spec]).toEqual(['example.com/v1', { hostPort: 'a:2' }]);
    expect((await send('GET', `${v1}/x`)).body).toMatchObject({ spec: stored.spec });
    expect((await send('GET', v2)).body).toMatchObject({ items: [{ spec: { host: 'a', port: '2' } }] });
    await send('DELETE', `${v2}/x`);
    for (const [type, port] of Object.entries({ ADDED: '1', MODIFIED: '2', DELETED: '2' }))
      expect(await events.receive()).toMatchObject({ type, object: { spec: { host: 'a', port } } });
  }));

test.each([
  [{ result: { status: 'Failure', message: 'no way' } }, 'failed: no way'],
  [{ convertedObjects: [] }, 'returned 0 objects, expected 1'],
  [
    { convertedObjects: [thing] },
    'returned invalid object at index 0: invalid groupVersion (expected example.com/v1, received example.com/v2)',
  ],
])('a write fails if the webhook answers %j', (overrides, why) =>
  withWebhook(async ({ send }) => {
    const message = `conversion webhook for example.com/v2, Kind=Thing ${why}`;
    expect(await send('POST', v2, thing)).toMatchObject({ status: 500, body: { message } });
  }, overrides),
);
