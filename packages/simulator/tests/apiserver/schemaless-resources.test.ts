/** Custom resources that keep fields which their schema doesn't name. */
import { expect, test } from 'vitest';
import { toOpenApiV2Schema } from '../../src/apiserver/open-api/custom-version-2.ts';
import { testServer } from './server.ts';

const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const withColor = { type: 'object', properties: { color: { type: 'string' } }, additionalProperties: true };
const WIDGETS = '/apis/example.com/v1/widgets';

test.each([
  ['at the root', open],
  ['in spec', { type: 'object', properties: { spec: open } }],
  ['next to known ones', { type: 'object', properties: { spec: withColor } }],
])('server-side apply tracks an owner for each unknown field %s', async (_where, openAPIV3Schema) => {
  const { sim, send } = testServer();
  const widget = { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a' } };
  const apply = async (fieldManager: string, spec: object) => {
    const headers = { 'content-type': 'application/apply-patch+yaml' };
    return (await send('PATCH', `${WIDGETS}/a`, { ...widget, spec }, { headers, query: { fieldManager } }))
      .body;
  };
  await sim.call('test', async () => {
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }];
    await send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'widgets.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { plural: 'widgets', kind: 'Widget' },
        versions,
      },
    });
    await sim.sleep('1s');
    await apply('jane', { color: 'red', sizes: [1] });
    expect(await apply('joe', { count: 2 })).toHaveProperty('spec', { color: 'red', sizes: [1], count: 2 });
    expect(await apply('joe', { sizes: [2] })).toMatchObject({
      code: 409,
      details: { causes: [{ field: '.spec.sizes' }] },
    });
    expect(await apply('jane', { color: 'red' })).toHaveProperty('spec', { color: 'red', count: 2 });
    const headers = { accept: 'application/vnd.kubernetes.protobuf, application/json' };
    expect((await send('GET', WIDGETS, undefined, { headers })).body).toMatchObject({ items: [widget] });
  });
});

test("OpenAPI v2 leaves out the rules that it can't express", () => {
  const properties = { a: { ...open, properties: {} }, b: { type: 'string', nullable: true } };
  expect(
    toOpenApiV2Schema({ type: 'object', required: ['a', 'b'], oneOf: [{ required: ['a'] }], properties }),
  ).toEqual({
    type: 'object',
    required: ['a'],
    properties: { a: { 'x-kubernetes-preserve-unknown-fields': true }, b: {} },
  });
});
