/** Custom resources, as apiextensions-apiserver of 1.36.4 serves them. */
import { expect, test } from 'vitest';
import type { KubeObject } from '../../src/api/object.ts';
import type { ApiStatus } from '../../src/api/status.ts';
import type { Table } from '../../src/apiserver/negotiation/table.ts';
import { drainWatch, merge, type TestServer, testServer } from './server.ts';

const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const cronTabs = '/apis/stable.example.com/v1/namespaces/default/crontabs';

const schema = {
  type: 'object',
  properties: {
    spec: {
      type: 'object',
      required: ['cronSpec'],
      properties: {
        cronSpec: { type: 'string', pattern: '^\\S+$', maxLength: 10 },
        image: { type: 'string', default: 'nginx' },
        replicas: { type: 'integer', minimum: 1, maximum: 10, default: 1 },
        mode: { type: 'string', enum: ['fast', 'slow'] },
        ports: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['name'],
          items: {
            type: 'object',
            required: ['name'],
            properties: { name: { type: 'string' }, port: { 'x-kubernetes-int-or-string': true } },
          },
        },
        free: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
      },
      'x-kubernetes-validations': [
        { rule: "!has(self.mode) || self.mode != 'slow' || self.replicas < 3", message: 'slow ones are few' },
      ],
    },
    status: {
      type: 'object',
      properties: { replicas: { type: 'integer' }, selector: { type: 'string' } },
    },
  },
};

const definition = (
  spec: object = {},
  version: object = {},
): KubeObject & { spec: Record<string, unknown> } => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'crontabs.stable.example.com' },
  spec: {
    group: 'stable.example.com',
    scope: 'Namespaced',
    names: { plural: 'crontabs', kind: 'CronTab', shortNames: ['ct'] },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: schema },
        subresources: {
          status: {},
          scale: {
            specReplicasPath: '.spec.replicas',
            statusReplicasPath: '.status.replicas',
            labelSelectorPath: '.status.selector',
          },
        },
        additionalPrinterColumns: [
          { name: 'Spec', type: 'string', jsonPath: '.spec.cronSpec' },
          { name: 'Replicas', type: 'integer', jsonPath: '.spec.replicas', description: 'How many.' },
          { name: 'First', type: 'string', jsonPath: '.spec.ports[?(@.name=="web")].port', priority: 1 },
          { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
        ],
        ...version,
      },
    ],
    ...spec,
  },
});

const cronTab = (spec: object, name = 'my'): KubeObject & { spec: object } => ({
  apiVersion: 'stable.example.com/v1',
  kind: 'CronTab',
  metadata: { name },
  spec,
});

const messageOf = (body: unknown): string => (body as ApiStatus).message ?? '';

/** Runs a test on a server that has the CustomResourceDefinition (CRD) installed. */
const withCrd = <T>(body: (bench: TestServer) => Promise<T>, crd = definition()): Promise<T> => {
  const bench = testServer();
  return bench.sim.call('test', async () => {
    const created = await bench.send('POST', definitions, crd);
    expect(messageOf(created.body)).toBe('');
    await bench.sim.sleep('1s');
    return body(bench);
  });
};

test('a CRD becomes established, and its resources are then served', async () => {
  const { sim, send } = testServer();
  await sim.call('test', async () => {
    expect((await send('GET', cronTabs)).status).toBe(404);
    const created = await send('POST', definitions, definition());
    expect(created.body).toMatchObject({
      metadata: { generation: 1 },
      spec: {
        names: { singular: 'crontab', listKind: 'CronTabList' },
        conversion: { strategy: 'None' },
      },
      status: { storedVersions: ['v1'] },
    });
    await sim.sleep('1s');
    const { body } = await send('GET', `${definitions}/crontabs.stable.example.com`);
    expect(body).toMatchObject({
      status: {
        acceptedNames: { plural: 'crontabs', kind: 'CronTab', listKind: 'CronTabList' },
        conditions: [
          { type: 'NamesAccepted', status: 'True', reason: 'NoConflicts' },
          { type: 'Established', status: 'True', reason: 'InitialNamesAccepted' },
        ],
      },
    });
    expect((await send('GET', cronTabs)).body).toMatchObject({ kind: 'CronTabList', items: [] });
    expect((await send('GET', '/apis/stable.example.com/v1')).body).toMatchObject({
      resources: [
        { name: 'crontabs', singularName: 'crontab', kind: 'CronTab', shortNames: ['ct'] },
        { name: 'crontabs/status', kind: 'CronTab' },
        { name: 'crontabs/scale', group: 'autoscaling', version: 'v1', kind: 'Scale' },
      ],
    });
  });
});

test('a custom resource loses its unknown fields, and gets the schema’s defaults', () =>
  withCrd(async ({ send }) => {
    const object = cronTab({
      cronSpec: '*',
      typo: 1,
      free: { any: { thing: true } },
      ports: [{ name: 'a', x: 1 }],
    });
    const { body } = await send('POST', cronTabs, { ...object, status: { replicas: 3 } });
    expect(body).toMatchObject({ metadata: { generation: 1, namespace: 'default' } });
    expect(body).not.toHaveProperty('status');
    expect((body as typeof object).spec).toEqual({
      cronSpec: '*',
      image: 'nginx',
      replicas: 1,
      free: { any: { thing: true } },
      ports: [{ name: 'a' }],
    });
    const strict = await send('POST', cronTabs, object, { query: { fieldValidation: 'Strict' } });
    expect(messageOf(strict.body)).toBe(
      'CronTab in version "v1" cannot be handled as a CronTab: strict decoding error: unknown field "spec.ports[0].x", unknown field "spec.typo"',
    );
    const warned = await send(
      'POST',
      cronTabs,
      { ...object, metadata: { name: 'two' } },
      {
        query: { fieldValidation: 'Warn' },
      },
    );
    expect(warned.headers.warning).toEqual([
      '299 - "unknown field \\"spec.ports[0].x\\""',
      '299 - "unknown field \\"spec.typo\\""',
    ]);
  }));

/** Appends the error that says that the CEL rules were skipped because of `errors`. */
const withoutRules = (errors: string): string =>
  `[${errors}, <nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation]`;

test.each<[object, string]>([
  [{}, withoutRules('spec.cronSpec: Required value')],
  [
    { cronSpec: 5 },
    withoutRules(
      'spec.cronSpec: Invalid value: "integer": spec.cronSpec in body must be of type string: "integer"',
    ),
  ],
  [{ cronSpec: 'a b' }, 'spec.cronSpec: Invalid value: "a b": spec.cronSpec in body should match \'^\\S+$\''],
  [{ cronSpec: 'x'.repeat(11) }, withoutRules('spec.cronSpec: Too long: may not be more than 10 bytes')],
  [
    { cronSpec: '*', replicas: 0 },
    'spec.replicas: Invalid value: 0: spec.replicas in body should be greater than or equal to 1',
  ],
  [
    { cronSpec: '*', replicas: 'two' },
    withoutRules(
      'spec.replicas: Invalid value: "string": spec.replicas in body must be of type integer: "string", .spec.replicas: Invalid value: 0: .spec.replicas accessor error: two is of the type string, expected int64',
    ),
  ],
  [
    { cronSpec: '*', mode: 'odd' },
    withoutRules('spec.mode: Unsupported value: "odd": supported values: "fast", "slow"'),
  ],
  [
    { cronSpec: '*', ports: [{ name: 'a', port: true }] },
    withoutRules(
      'spec.ports[0].port: Invalid value: "boolean": spec.ports[0].port in body must be of type integer,string: "boolean"',
    ),
  ],
  [{ cronSpec: '*', ports: [{ name: 'a' }, { name: 'a' }] }, 'spec.ports[1]: Duplicate value: {"name":"a"}'],
  [{ cronSpec: '*', mode: 'slow', replicas: 3 }, 'spec: Invalid value: slow ones are few'],
])('the spec %j fails schema validation', (spec, message) =>
  withCrd(async ({ send }) => {
    const { status, body } = await send('POST', cronTabs, cronTab(spec));
    expect(messageOf(body)).toBe(`CronTab.stable.example.com "my" is invalid: ${message}`);
    expect(status).toBe(422);
  }),
);

test('tables have the CRD’s additionalPrinterColumns', () =>
  withCrd(async ({ send }) => {
    await send('POST', cronTabs, cronTab({ cronSpec: '*', ports: [{ name: 'web', port: 80 }] }));
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    const { columnDefinitions, rows } = (await send('GET', cronTabs, undefined, { headers })).body as Table;
    expect(columnDefinitions.map(({ name, priority }) => [name, priority])).toEqual([
      ['Name', 0],
      ['Spec', 0],
      ['Replicas', 0],
      ['First', 1],
      ['Age', 0],
    ]);
    expect(columnDefinitions[1]?.description).toContain('.spec.cronSpec');
    expect(columnDefinitions[2]?.description).toBe('How many.');
    expect(rows[0]?.cells).toEqual(['my', '*', 1, '80', '0s']);
  }));

test('the status and scale subresources only write their own fields', () =>
  withCrd(async ({ send }) => {
    await send('POST', cronTabs, cronTab({ cronSpec: '*' }));
    const status = { replicas: 2, selector: 'a=b' };
    const patched = await send('PATCH', `${cronTabs}/my/status`, { spec: { replicas: 9 }, status }, merge);
    expect(patched.body).toMatchObject({ metadata: { generation: 1 }, spec: { replicas: 1 }, status });
    const plain = await send(
      'PATCH',
      `${cronTabs}/my`,
      { spec: { replicas: 2 }, status: { replicas: 7 } },
      merge,
    );
    expect(plain.body).toMatchObject({ metadata: { generation: 2 }, spec: { replicas: 2 }, status });
    expect((await send('GET', `${cronTabs}/my/scale`)).body).toMatchObject({
      spec: { replicas: 2 },
      status: { replicas: 2, selector: 'a=b' },
    });
    const scaled = await send('PATCH', `${cronTabs}/my/scale`, { spec: { replicas: 4 } }, merge);
    expect(messageOf(scaled.body)).toBe('');
    expect((await send('GET', `${cronTabs}/my`)).body).toMatchObject({
      spec: { replicas: 4, cronSpec: '*' },
    });
  }));

test('all versions of a CRD serve the same objects, and discovery prefers v1 to v1beta1', () => {
  const version = (name: string, storage: boolean) => ({
    ...{ name, storage, served: true },
    schema: { openAPIV3Schema: schema },
  });
  const crd = definition({ versions: [version('v1beta1', true), version('v1', false)] });
  return withCrd(async ({ send }) => {
    await send('POST', cronTabs, cronTab({ cronSpec: '*' }));
    const old = await send('GET', cronTabs.replace('/v1/', '/v1beta1/'));
    expect(old.body).toMatchObject({
      apiVersion: 'stable.example.com/v1beta1',
      items: [{ spec: { cronSpec: '*' } }],
    });
    expect((await send('GET', '/apis/stable.example.com')).body).toMatchObject({
      preferredVersion: { version: 'v1' },
    });
  }, crd);
});

test('custom resources can be watched, and server-side apply merges their lists by key', () =>
  withCrd(async ({ send, watch }) => {
    const watched = await watch(cronTabs);
    const apply = (manager: string, ports: object[]) =>
      send('PATCH', `${cronTabs}/my`, undefined, {
        headers: { 'content-type': 'application/apply-patch+yaml' },
        query: { fieldManager: manager },
        bodyText: JSON.stringify(cronTab({ cronSpec: '*', ports })),
      });
    await apply('one', [{ name: 'a', port: 1 }]);
    const { body } = await apply('two', [{ name: 'b', port: 2 }]);
    expect(body).toMatchObject({
      spec: {
        ports: [
          { name: 'a', port: 1 },
          { name: 'b', port: 2 },
        ],
      },
    });
    expect((await drainWatch(watched)).map(({ type }) => type)).toEqual(['ADDED', 'MODIFIED']);
  }));

test('unknown metadata fields are rejected with Strict field validation, and otherwise dropped', () =>
  withCrd(async ({ send }) => {
    const object = { ...cronTab({ cronSpec: '*' }), metadata: { name: 'my', replicas: 2 } };
    const strict = await send('POST', cronTabs, object, { query: { fieldValidation: 'Strict' } });
    expect(messageOf(strict.body)).toMatch(/strict decoding error: unknown field "metadata.replicas"$/);
    const { body } = await send('POST', cronTabs, object);
    expect((body as KubeObject).metadata).not.toHaveProperty('replicas');
  }));

test('validation supports Go’s regular expressions, oneOf, anyOf and not', () => {
  const address = {
    type: 'object',
    properties: { type: { type: 'string' }, value: { type: 'string' } },
    oneOf: [
      { properties: { type: { enum: ['IP'] }, value: { anyOf: [{ format: 'ipv4' }, { format: 'ipv6' }] } } },
      { properties: { type: { not: { enum: ['IP'] } } } },
    ],
  };
  const properties = { day: { type: 'string', pattern: '^((?i)sun|mon)day$' }, address };
  const customSchema = { type: 'object', properties: { spec: { type: 'object', properties } } };
  return withCrd(
    async ({ send }) => {
      const create = async (spec: object) => messageOf((await send('POST', cronTabs, cronTab(spec))).body);
      expect(await create({ day: 'tuesday' })).toContain(
        "spec.day in body should match '^((?i)sun|mon)day$'",
      );
      expect(await create({ address: { type: 'IP', value: 'nowhere' } })).toContain(
        '"spec.address" must validate one and only one schema (oneOf). Found none valid',
      );
      expect(await create({ day: 'SUNday', address: { type: 'IP', value: '::1' } })).toBe('');
    },
    definition({}, { schema: { openAPIV3Schema: customSchema }, additionalPrinterColumns: [] }),
  );
});

test('field selectors only accept the CRD’s selectableFields', () =>
  withCrd(
    async ({ send }) => {
      for (const [name, image] of [
        ['one', 'a'],
        ['two', 'b'],
      ])
        await send('POST', cronTabs, cronTab({ cronSpec: '*', image }, name));
      const selected = await send('GET', cronTabs, undefined, { query: { fieldSelector: 'spec.image=b' } });
      expect(selected.body).toMatchObject({ items: [{ metadata: { name: 'two' } }] });
      const other = await send('GET', cronTabs, undefined, { query: { fieldSelector: 'spec.mode=fast' } });
      expect(messageOf(other.body)).toContain('field label not supported: spec.mode');
    },
    definition({}, { selectableFields: [{ jsonPath: '.spec.image' }] }),
  ));

test('an admission policy can take its parameters from a custom resource', () =>
  withCrd(async ({ sim, send }) => {
    const api = '/apis/admissionregistration.k8s.io/v1';
    await send('POST', cronTabs, cronTab({ cronSpec: '*', image: 'web' }));
    await send('POST', `${api}/validatingadmissionpolicies`, {
      metadata: { name: 'named' },
      spec: {
        paramKind: { apiVersion: 'stable.example.com/v1', kind: 'CronTab' },
        matchConstraints: {
          resourceRules: [
            { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] },
          ],
        },
        validations: [{ expression: 'object.metadata.name == params.spec.image', message: 'another name' }],
      },
    });
    await send('POST', `${api}/validatingadmissionpolicybindings`, {
      metadata: { name: 'named' },
      spec: {
        policyName: 'named',
        validationActions: ['Deny'],
        paramRef: { name: 'my', parameterNotFoundAction: 'Deny' },
      },
    });
    await sim.sleep('1s');
    const create = (name: string) =>
      send('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name } });
    expect(messageOf((await create('db')).body)).toMatch(/denied request: another name$/);
    expect((await create('web')).status).toBe(201);
  }));

test('a CRD whose names are already in use isn’t established', () =>
  withCrd(async ({ sim, send }) => {
    const other = {
      ...definition({ names: { plural: 'crons', kind: 'CronTab' } }),
      metadata: { name: 'crons.stable.example.com' },
    };
    await send('POST', definitions, other);
    await sim.sleep('1s');
    expect((await send('GET', `${definitions}/crons.stable.example.com`)).body).toMatchObject({
      status: {
        conditions: [
          { type: 'NamesAccepted', status: 'False', message: '"CronTabList" is already in use' },
          { type: 'Established', status: 'False', reason: 'NotAccepted' },
        ],
      },
    });
  }));

test('while a CRD is being deleted, its objects can be updated but not created', () =>
  withCrd(async ({ sim, send }) => {
    const held = {
      ...cronTab({ cronSpec: '*' }),
      metadata: { name: 'my', finalizers: ['example.com/hold'] },
    };
    await send('POST', cronTabs, held);
    await send('DELETE', `${definitions}/crontabs.stable.example.com`);
    await sim.sleep('1s');
    expect((await send('POST', cronTabs, held)).body).toMatchObject({
      code: 403,
      message:
        'crontabs.stable.example.com "my" is forbidden: create not allowed while custom resource definition is terminating',
    });
    expect((await send('PATCH', `${cronTabs}/my`, { metadata: { finalizers: null } }, merge)).status).toBe(
      200,
    );
  }));

test('deleting a CRD deletes its objects', () =>
  withCrd(async ({ sim, send, etcd }) => {
    await send('POST', cronTabs, cronTab({ cronSpec: '*' }));
    expect(etcd.peekRange({ key: '/registry/stable.example.com/crontabs/default/my' })).toHaveLength(1);
    const { body } = await send('DELETE', `${definitions}/crontabs.stable.example.com`);
    expect(body).toMatchObject({
      metadata: { finalizers: ['customresourcecleanup.apiextensions.k8s.io'] },
    });
    await sim.sleep('10s');
    expect((await send('GET', `${definitions}/crontabs.stable.example.com`)).status).toBe(404);
    expect((await send('GET', cronTabs)).status).toBe(404);
    expect(etcd.peekRange({ key: '/registry/stable.example.com/crontabs/default/my' })).toHaveLength(0);
  }));

test.each<[object, object, string]>([
  [
    { group: 'example' },
    {},
    'spec.group: Invalid value: "example": should be a domain with at least one dot',
  ],
  [{}, { schema: undefined }, 'spec.versions[0].schema.openAPIV3Schema: Required value'],
  [{}, { storage: false }, 'must have exactly one version marked as storage version'],
  [
    {},
    { schema: { openAPIV3Schema: { type: 'object', properties: { spec: {} } } } },
    'spec.validation.openAPIV3Schema.properties[spec].type: Required value: must not be empty for specified object fields',
  ],
  [
    {},
    { additionalPrinterColumns: [{ name: 'A', type: 'text', jsonPath: 'spec' }] },
    'spec.additionalPrinterColumns[0].type: Invalid value: "text": must be one of boolean,date,integer,number,string',
  ],
])('a CRD with %j and %j is rejected', async (spec, version, message) => {
  const { sim, send } = testServer();
  await sim.call('test', async () => {
    const { status, body } = await send('POST', definitions, definition(spec, version));
    expect(messageOf(body)).toContain(message);
    expect(status).toBe(422);
  });
});
