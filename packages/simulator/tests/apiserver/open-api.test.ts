/** Tests the OpenAPI documents. The expected hashes are of kube-apiserver 1.36.4's, without descriptions. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../src/api/object.ts';
import { builtInResources } from '../../src/apiserver/discovery/discovery.ts';
import { documentNames, OpenApiDocuments } from '../../src/apiserver/open-api/documents.ts';
import { toProtobuf as version2Protobuf } from '../../src/apiserver/open-api/version-2-messages.ts';
import { toProtobuf as version3Protobuf } from '../../src/apiserver/open-api/version-3-messages.ts';
import { testServer } from './server.ts';
import { withoutProse } from './without-prose.ts';

type Json = Readonly<Record<string, unknown>>;

interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Json>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Json>> };
}

/** Serializes JSON as Go does, with `<`, `>` and `&` escaped. */
const goText = (value: unknown): string =>
  JSON.stringify(value).replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);

const sha256 = (bytes: unknown): string =>
  createHash('sha256')
    .update(bytes as Uint8Array)
    .digest('hex');

const get = (path: string, accept = '*/*'): Promise<{ status: number; body: unknown; type: unknown }> => {
  const { sim, send } = testServer();
  return sim.call('test', async () => {
    const { status, body, headers } = await send('GET', path, undefined, { headers: { accept } });
    return { status, body, type: headers['content-type'] };
  });
};

const documents = new OpenApiDocuments(builtInResources());

test('the OpenAPI v3 documents match a real server’s', async () => {
  const all = await Promise.all(
    documentNames()
      .toSorted()
      .map((name) => documents.version3(name)),
  );
  expect(sha256(JSON.stringify(all.map(withoutProse)))).toBe(
    'ffd48e44e245585ae5a4c92118feb91a7c61c8a0b35567b8d377b55555496885',
  );
});

test('a built-in document is shared between clusters, and frozen', async () => {
  const document = (await documents.version3('apis/apps/v1')) as unknown as Document;
  expect(await new OpenApiDocuments(builtInResources()).version3('apis/apps/v1')).toBe(document);
  expect(() => Object.assign(document.components.schemas, { Mine: {} })).toThrow(TypeError);
});

test('each hash in the /openapi/v3 index matches its document', async () => {
  const { sim, send } = testServer();
  await sim.call('test', async () => {
    const { body } = await send('GET', '/openapi/v3');
    const entries = Object.entries((body as { paths: Record<string, { serverRelativeURL: string }> }).paths);
    expect(entries).toHaveLength(47);
    for (const [name, { serverRelativeURL }] of entries) {
      const [path = '', hash] = serverRelativeURL.split('?hash=');
      const document = await send('GET', path, undefined, { query: { hash: hash as string } });
      const actual = createHash('sha512').update(goText(document.body)).digest('hex').toUpperCase();
      expect(actual, name).toBe(hash);
    }
  });
});

test('the OpenAPI v2 document matches a real server’s in protobuf, and is also served as JSON', async () => {
  const accept = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';
  const { type } = await get('/openapi/v2', accept);
  expect(type).toBe('application/com.github.proto-openapi.spec.v2.v1.0+protobuf');
  const bytes = version2Protobuf({ ...withoutProse(await documents.version2()), parameters: {} });
  expect(sha256(Uint8Array.from(bytes))).toBe(
    'e9d1fbb4a93b326c38501085a03f19304d5049b27060f4aba74f3bd08a232ce1',
  );
  const json = await get('/openapi/v2', 'application/json');
  expect(json.body).toMatchObject({ swagger: '2.0', info: { title: 'Kubernetes', version: '1.36' } });
});

test('the OpenAPI v3 document for apps/v1 matches a real server’s in protobuf', async () => {
  const accept = 'application/com.github.proto-openapi.spec.v3@v1.0+protobuf';
  const { type } = await get('/openapi/v3/apis/apps/v1', accept);
  expect(type).toBe('application/com.github.proto-openapi.spec.v3.v1.0+protobuf');
  const bytes = version3Protobuf(withoutProse(await documents.version3('apis/apps/v1')));
  expect(sha256(Uint8Array.from(bytes))).toBe(
    'a29411b836b326029d855325cf6293b140679eeb1c1f688503e8925e05343da2',
  );
});

test.each([
  ['/openapi/v3/apis/nothing/v1', '*/*', 404],
  ['/openapi/v3/api/v2', '*/*', 404],
  ['/openapi/v4', '*/*', 404],
  ['/openapi/v2/more', '*/*', 404],
  ['/openapi/v2', 'application/yaml', 406],
  ['/openapi/v3/api/v1', 'text/html', 406],
  ['/openapi/v3/api/v1', 'text/html, application/json;q=0.9', 200],
])('GET %s with Accept: %s returns %i', async (path, accept, status) => {
  expect((await get(path, accept)).status).toBe(status);
});

test('the OpenAPI documents include a custom resource’s paths and schema', async () => {
  const { sim, send } = testServer();
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'crontabs.stable.example.com' },
    spec: {
      group: 'stable.example.com',
      scope: 'Namespaced',
      names: { plural: 'crontabs', kind: 'CronTab' },
      versions: [
        {
          ...{ name: 'v1', served: true, storage: true, subresources: { status: {} } },
          schema: {
            openAPIV3Schema: {
              type: 'object',
              properties: { spec: { type: 'object', description: 'What to do.' } },
            },
          },
        },
      ],
    },
  } as KubeObject;
  await sim.call('test', async () => {
    await send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', definition);
    await sim.sleep('1s');
    const { body: index } = await send('GET', '/openapi/v3');
    expect(index).toHaveProperty(['paths', 'apis/stable.example.com/v1', 'serverRelativeURL']);
    const { body } = await send('GET', '/openapi/v3/apis/stable.example.com/v1');
    const { paths, components } = body as Document;
    const root = '/apis/stable.example.com/v1';
    expect(Object.keys(paths)).toEqual([
      `${root}/crontabs`,
      `${root}/namespaces/{namespace}/crontabs`,
      `${root}/namespaces/{namespace}/crontabs/{name}`,
      `${root}/namespaces/{namespace}/crontabs/{name}/status`,
    ]);
    expect(paths[`${root}/namespaces/{namespace}/crontabs/{name}`]?.['patch']).toMatchObject({
      operationId: 'patchStableExampleComV1NamespacedCronTab',
      'x-kubernetes-group-version-kind': { group: 'stable.example.com', version: 'v1', kind: 'CronTab' },
    });
    expect(components.schemas['com.example.stable.v1.CronTab']).toMatchObject({
      properties: {
        spec: { type: 'object', description: 'What to do.' },
        metadata: {
          allOf: [{ $ref: '#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta' }],
        },
      },
    });
    const whole = (await send('GET', '/openapi/v2')).body as { definitions: Json };
    expect(whole.definitions).toHaveProperty(['com.example.stable.v1.CronTabList']);
  });
});
