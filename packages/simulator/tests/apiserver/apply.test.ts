/** Tests server-side apply and managedFields through API requests. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ApiResponse } from '../../src/api/client/client.ts';
import type { KubeObject, ManagedFieldsEntry } from '../../src/api/object.ts';
import { createAdmissionChain } from '../../src/apiserver/admission/chain.ts';
import type { MutatingHook } from '../../src/apiserver/admission/hooks.ts';
import { seconds } from '../../src/sim/time.ts';
import { scaleForSoak } from '../soak.ts';
import { jsonPatch, merge, pod, strategic, type TestServer, testServer } from './server.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const PODS = '/api/v1/namespaces/default/pods';
const MAP = `${MAPS}/m`;
const runs = scaleForSoak(40);

const asManager = (fieldManager: string, more: Record<string, string> = {}) => ({
  query: { fieldManager, ...more },
});
const configMap = (data?: Record<string, string>): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'm' },
  ...(data && { data }),
});

const apply = (
  { send }: TestServer,
  fieldManager: string,
  body: unknown,
  query: Record<string, string> = {},
  path = MAP,
): Promise<ApiResponse> =>
  send('PATCH', path, body, {
    headers: { 'content-type': 'application/apply-patch+yaml' },
    query: { fieldManager, ...query },
  });

const owners = ({ body }: ApiResponse): Record<string, unknown> =>
  Object.fromEntries(
    ((body as KubeObject).metadata.managedFields ?? []).map(
      ({ manager, operation, subresource, fieldsV1 }) => [
        [manager, operation, ...(subresource ? [subresource] : [])].join(' '),
        fieldsV1,
      ],
    ),
  );
const times = ({ body }: ApiResponse): (string | undefined)[] =>
  ((body as KubeObject).metadata.managedFields ?? []).map(({ time }) => time);
const dataOf = ({ body }: ApiResponse): unknown => (body as { data?: unknown }).data;
const versionOf = ({ body }: ApiResponse): unknown => (body as KubeObject).metadata.resourceVersion;

function inServer(body: (server: TestServer) => Promise<void>): Promise<void> {
  const server = testServer();
  return server.sim.call('test', () => body(server));
}

test('a field omitted from the next apply is removed, unless another manager owns it', () =>
  inServer(async (server) => {
    expect((await apply(server, 'one', configMap({ a: '1', b: '2', c: '3' }))).status).toBe(201);
    await apply(server, 'two', configMap({ b: '2' }));
    const next = await apply(server, 'one', configMap({ c: '3' }));
    expect(next.status).toBe(200);
    expect(dataOf(next)).toEqual({ b: '2', c: '3' });
    expect(owners(next)).toEqual({
      'one Apply': { 'f:data': { 'f:c': {} } },
      'two Apply': { 'f:data': { 'f:b': {} } },
    });
  }));

test('applying fields that other managers own is a conflict, and force takes ownership', () =>
  inServer(async (server) => {
    await server.send('POST', MAPS, configMap({ a: '1', b: '1' }), asManager('kubectl-create'));
    await server.send('PATCH', MAP, { data: { b: '2' } }, { ...merge, ...asManager('editor') });
    const refused = await apply(server, 'me', configMap({ a: 'x', b: 'y' }));
    expect(refused.status).toBe(409);
    expect(refused.body).toMatchObject({
      reason: 'Conflict',
      message:
        'Apply failed with 2 conflicts: conflicts with "editor" using v1:\n- .data.b\nconflicts with "kubectl-create" using v1:\n- .data.a',
      details: {
        causes: expect.arrayContaining([
          { reason: 'FieldManagerConflict', message: 'conflict with "editor" using v1', field: '.data.b' },
        ]),
      },
    });
    const one = await apply(server, 'me', configMap({ a: 'x' }));
    expect(one.body).toMatchObject({
      message: 'Apply failed with 1 conflict: conflict with "kubectl-create" using v1: .data.a',
    });
    const forced = await apply(server, 'me', configMap({ a: 'x', b: 'y' }), { force: 'true' });
    expect(dataOf(forced)).toEqual({ a: 'x', b: 'y' });
    expect(owners(forced)).toEqual({
      'me Apply': { 'f:data': { 'f:a': {}, 'f:b': {} } },
      'kubectl-create Update': { 'f:data': {} },
    });
  }));

test('two managers that apply the same value share it, and it stays when one drops it', () =>
  inServer(async (server) => {
    await apply(server, 'one', configMap({ a: '1' }));
    const shared = await apply(server, 'two', configMap({ a: '1' }));
    expect(Object.keys(owners(shared)).sort()).toEqual(['one Apply', 'two Apply']);
    const left = await apply(server, 'one', configMap());
    expect(dataOf(left)).toEqual({ a: '1' });
    expect(Object.keys(owners(left))).toEqual(['two Apply']);
  }));

test('an update takes ownership of the fields that it changes, and removed fields lose their owner', () =>
  inServer(async (server) => {
    await apply(server, 'me', configMap({ a: '1', b: '1' }));
    const changed = await server.send(
      'PATCH',
      MAP,
      { data: { a: '2', b: null } },
      { ...merge, ...asManager('you') },
    );
    expect(owners(changed)).toEqual({ 'you Update': { 'f:data': { 'f:a': {} } } });
  }));

test('a manager’s timestamp only changes when its own fields do', () =>
  inServer(async (server) => {
    await server.send('POST', MAPS, configMap({ a: '1' }), asManager('m'));
    await server.sim.sleep(seconds(2));
    const added = await server.send('PATCH', MAP, { data: { b: '1' } }, { ...merge, ...asManager('n') });
    expect(times(added)).toEqual(['2026-11-23T21:24:28Z', '2026-11-23T21:24:30Z']);
    await server.sim.sleep(seconds(2));
    const removed = await server.send('PATCH', MAP, { data: { b: null } }, { ...merge, ...asManager('m') });
    expect(times(removed)).toEqual(['2026-11-23T21:24:28Z']);
  }));

test('a no-op write changes nothing, but a new manager’s apply is stored', () =>
  inServer(async (server) => {
    const created = await apply(server, 'me', configMap({ a: '1' }));
    await server.sim.sleep(seconds(2));
    expect((await apply(server, 'me', configMap({ a: '1' }))).body).toEqual(created.body);
    expect((await server.send('PATCH', MAP, {}, { ...merge, ...asManager('other') })).body).toEqual(
      created.body,
    );
    const shared = await apply(server, 'you', configMap({ a: '1' }));
    expect(versionOf(shared)).not.toBe(versionOf(created));
    expect(times(shared)).toEqual([undefined, '2026-11-23T21:24:28Z']);
  }));

test('an update that admission undoes still records its sender as an owner', () =>
  inServer(async ({ send }) => {
    const created = await send('POST', PODS, pod('nginx'), asManager('m'));
    const { tolerations } = (created.body as KubeObject & { spec: { tolerations: object[] } }).spec;
    const one = { spec: { tolerations: tolerations.slice(0, 1) } };
    const undone = await send('PATCH', `${PODS}/nginx`, one, { ...merge, ...asManager('n') });
    expect((undone.body as { spec?: unknown }).spec).toEqual((created.body as { spec?: unknown }).spec);
    expect(owners(undone)).toMatchObject({ 'n Update': { 'f:spec': { 'f:tolerations': {} } } });
    expect(versionOf(undone)).not.toBe(versionOf(created));
    const again = await send('PATCH', `${PODS}/nginx`, one, { ...merge, ...asManager('n') });
    expect(again.body).toEqual(undone.body);
  }));

test('a manager’s name comes from fieldManager, then the User-Agent, and defaults to unknown', () =>
  inServer(async ({ send }) => {
    const agent = { headers: { 'user-agent': 'kubectl/v1.36.4 (linux/amd64)' } };
    const named = async (name: string, more: object): Promise<string[]> =>
      Object.keys(owners(await send('POST', MAPS, { ...configMap({ a: '1' }), metadata: { name } }, more)));
    expect(await named('a', { ...agent, ...asManager('me') })).toEqual(['me Update']);
    expect(await named('b', agent)).toEqual(['kubectl Update']);
    expect(await named('c', {})).toEqual(['unknown Update']);
    expect(await named('d', { headers: { 'user-agent': 'a\u0007b\u00e9/1' } })).toEqual(['abé Update']);
  }));

test('only writes to the status subresource own status fields', () =>
  inServer(async ({ send }) => {
    await send('POST', PODS, pod('nginx'), asManager('m'));
    await send(
      'PATCH',
      `${PODS}/nginx/status`,
      { status: { phase: 'Running' } },
      { ...strategic, ...asManager('kubelet') },
    );
    const both = await send(
      'PATCH',
      `${PODS}/nginx`,
      { metadata: { labels: { a: 'b' } }, status: { phase: 'Failed' } },
      { ...merge, ...asManager('n') },
    );
    expect(owners(both)).toMatchObject({
      'kubelet Update status': { 'f:status': { 'f:phase': {} } },
      'n Update': { 'f:metadata': { 'f:labels': { '.': {}, 'f:a': {} } } },
    });
    expect(owners(both)['n Update']).not.toHaveProperty('f:status');
  }));

test('a client can replace or clear managedFields, and invalid entries are ignored', () =>
  inServer(async ({ send }) => {
    const created = await send('POST', MAPS, configMap({ a: '1' }), asManager('m'));
    const [entry] = (created.body as KubeObject).metadata.managedFields as [ManagedFieldsEntry];
    const replace = (value: unknown, op = 'replace') =>
      send('PATCH', MAP, [{ op, path: '/metadata/managedFields', value }], {
        ...jsonPatch,
        ...asManager('n'),
      });
    const renamed = await replace([{ ...entry, manager: 'renamed' }]);
    expect(Object.keys(owners(renamed))).toEqual(['renamed Update']);
    expect(Object.keys(owners(await replace([{ ...entry, operation: 'Do' }])))).toEqual(['renamed Update']);
    expect(Object.keys(owners(await replace(undefined, 'remove')))).toEqual(['renamed Update']);
    const cleared = await replace([{}]);
    expect(owners(cleared)).toEqual({});
    // From then on updates are not tracked, until something is applied.
    const untracked = await send('PATCH', MAP, { data: { b: '1' } }, { ...merge, ...asManager('n') });
    expect(owners(untracked)).toEqual({});
  }));

test('after managedFields is cleared, the next apply assigns existing fields to before-first-apply', () =>
  inServer(async (server) => {
    await server.send('POST', MAPS, configMap({ a: '1', b: '1' }), asManager('m'));
    await server.send('PATCH', MAP, { metadata: { managedFields: [] } }, merge);
    const applied = await apply(server, 'me', configMap({ a: '1' }));
    expect(owners(applied)).toEqual({
      'me Apply': { 'f:data': { 'f:a': {} } },
      'before-first-apply Update': { 'f:data': { '.': {}, 'f:a': {}, 'f:b': {} } },
    });
    expect((await apply(server, 'me', configMap({ b: '2' }))).body).toMatchObject({
      message: 'Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .data.b',
    });
  }));

test('with more than ten updating managers, the oldest are merged into ancient-changes', () =>
  inServer(async ({ send, sim }) => {
    await send('POST', MAPS, configMap({ k0: '0' }), asManager('m0'));
    let last: ApiResponse | undefined;
    for (let index = 1; index <= 12; index++) {
      await sim.sleep(seconds(1));
      last = await send(
        'PATCH',
        MAP,
        { data: { [`k${index}`]: '1' } },
        { ...merge, ...asManager(`m${index}`) },
      );
    }
    const managers = owners(last as ApiResponse);
    expect(Object.keys(managers)).toHaveLength(10);
    expect(managers['ancient-changes Update']).toEqual({
      'f:data': { '.': {}, 'f:k0': {}, 'f:k1': {}, 'f:k2': {}, 'f:k3': {} },
    });
  }));

test('kubectl takes over the fields of client-side apply, and updates the last-applied annotation', () =>
  inServer(async (server) => {
    const ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration';
    const configured = configMap({ a: '1' });
    const annotations = { [ANNOTATION]: JSON.stringify(configured) };
    await server.send(
      'POST',
      MAPS,
      { ...configured, metadata: { name: 'm', annotations } },
      asManager('kubectl-client-side-apply'),
    );
    const other = await apply(server, 'argocd', configMap({ a: '2' }));
    expect(other.status).toBe(409);
    const taken = await apply(server, 'kubectl', configMap({ a: '2' }));
    expect(taken.status).toBe(200);
    const { metadata } = taken.body as KubeObject;
    expect(JSON.parse(metadata.annotations?.[ANNOTATION] ?? '')).toEqual(configMap({ a: '2' }));
    await server.send('PATCH', MAP, { data: { a: '3' } }, { ...merge, ...asManager('editor') });
    expect((await apply(server, 'kubectl', configMap({ a: '4' }))).status).toBe(409);
  }));

test.each([
  [
    'an unknown field',
    { ...configMap(), spec: {} },
    500,
    'failed to create typed patch object (/m; /v1, Kind=ConfigMap): .spec: field not declared in schema',
  ],
  ['another kind', { ...configMap(), kind: 'Secret' }, 400, 'invalid object type: /v1, Kind=Secret'],
  [
    'another version',
    { ...configMap(), apiVersion: 'apps/v1' },
    400,
    'invalid object type: apps/v1, Kind=ConfigMap',
  ],
  [
    'managedFields',
    { ...configMap(), metadata: { name: 'm', managedFields: [] } },
    400,
    'metadata.managedFields must be nil',
  ],
  [
    'another namespace',
    { ...configMap(), metadata: { name: 'm', namespace: 'x' } },
    400,
    'the namespace of the provided object does not match the namespace sent on the request',
  ],
  [
    'a uid',
    { ...configMap(), metadata: { name: 'm', uid: 'u' } },
    409,
    'Operation cannot be fulfilled on configmaps "m": uid mismatch: the provided object specified uid u, and no existing object was found',
  ],
])('an apply with %s is refused', (_name, body, status, message) =>
  inServer(async (server) => {
    expect(await apply(server, 'me', body)).toMatchObject({ status, body: { message } });
  }),
);

test('apply accepts YAML, and reports decoding errors and duplicate keys', () =>
  inServer(async ({ send }) => {
    const text = (bodyText: string, query: Record<string, string> = {}): Promise<ApiResponse> =>
      send('PATCH', MAP, undefined, {
        bodyText,
        headers: { 'content-type': 'application/apply-patch+yaml' },
        query: { fieldManager: 'me', ...query },
      });
    const yaml = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\ndata:\n  a: "1"\n';
    expect((await text(yaml)).status).toBe(201);
    const twice = `${yaml}  a: "2"\n`;
    const why =
      'error converting YAML to JSON: yaml: unmarshal errors:\n  line 6: key "a" already set in map';
    expect(await text(twice, { fieldValidation: 'Strict' })).toMatchObject({
      status: 400,
      body: { message: `error strict decoding YAML: ${why}` },
    });
    expect(dataOf(await text(twice, { fieldValidation: 'Ignore' }))).toEqual({ a: '2' });
    expect((await text('- a')).body).toMatchObject({
      message:
        'error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go value of type map[string]interface {}',
    });
  }));

test('a dry-run apply returns the result without storing it', () =>
  inServer(async (server) => {
    const dry = await apply(server, 'me', configMap({ a: '1' }), { dryRun: 'All' });
    expect(dry.status).toBe(201);
    expect(owners(dry)).toEqual({ 'me Apply': { 'f:data': { 'f:a': {} } } });
    expect((await server.send('GET', MAP)).status).toBe(404);
    await apply(server, 'me', configMap({ a: '1' }));
    expect(dataOf(await apply(server, 'me', configMap({ a: '2' }), { dryRun: 'All' }))).toEqual({ a: '2' });
    expect(dataOf(await server.send('GET', MAP))).toEqual({ a: '1' });
  }));

test('applying to the status of a missing Pod gets 404', () =>
  inServer(async (server) => {
    const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'x' }, status: { phase: 'Running' } };
    expect((await apply(server, 'me', body, {}, `${PODS}/x/status`)).status).toBe(404);
  }));

test('apply is idempotent, and removes the fields that no manager sets', () => {
  const data = fc.dictionary(fc.constantFrom('a', 'b', 'c'), fc.constantFrom('1', '2'), { maxKeys: 3 });
  const step = fc.record({ manager: fc.constantFrom('one', 'two'), data });
  return fc.assert(
    fc.property(fc.array(step, { maxLength: 5 }), (steps) =>
      inServer(async (server) => {
        const wanted = new Map<string, Record<string, string>>();
        for (const { manager, data: wants } of steps) {
          const first = await apply(server, manager, configMap(wants), { force: 'true' });
          const again = await apply(server, manager, configMap(wants), { force: 'true' });
          // An empty map isn't stored, so each apply adds it again and takes it from its other owners.
          const losesOwners =
            !dataOf(first) && Object.keys(owners(first)).some((owner) => owner !== `${manager} Apply`);
          if (!losesOwners) expect(again.body).toEqual(first.body);
          else expect([dataOf(again), Object.keys(owners(again))]).toEqual([undefined, [`${manager} Apply`]]);
          // Force takes a field from each other manager that wanted a different value.
          for (const [other, theirs] of wanted)
            for (const [key, value] of Object.entries(wants))
              if (other !== manager && theirs[key] !== undefined && theirs[key] !== value) delete theirs[key];
          wanted.set(manager, { ...wants });
          expect(dataOf(first) ?? {}).toEqual(Object.assign({}, ...wanted.values()));
        }
      }),
    ),
    { seed: 75, numRuns: runs },
  );
});

test.each([{}, { containers: [] }, { containers: null }])(
  'a Pod with annotations and the spec %j is invalid',
  (spec) =>
    inServer(async ({ send }) => {
      const metadata = { name: 'p', annotations: { a: 'b' } };
      const { status, body } = await send('POST', PODS, { apiVersion: 'v1', kind: 'Pod', metadata, spec });
      expect([status, (body as { message: string }).message]).toEqual([
        422,
        'Pod "p" is invalid: spec.containers: Required value',
      ]);
    }),
);

test.each(['', '/resize'])('a PUT to pods/p%s that removes all containers gets 422', (subresource) =>
  inServer(async ({ send }) => {
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' } };
    await send('POST', PODS, { ...pod, spec: { containers: [{ name: 'p', image: 'nginx' }] } });
    expect((await send('PUT', `${PODS}/p${subresource}`, { ...pod, spec: {} })).status).toBe(422);
  }),
);

test('duplicate owner references are dropped with a warning, on create and on patch', () =>
  inServer(async ({ send }) => {
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'o', uid: 'u1' };
    const ownerReferences = [owner, { ...owner, uid: 'u2' }, owner];
    const created = await send('POST', MAPS, { ...configMap(), metadata: { name: 'm', ownerReferences } });
    const referencesOf = ({ body }: ApiResponse): unknown => (body as KubeObject).metadata.ownerReferences;
    expect(referencesOf(created)).toEqual(ownerReferences.slice(0, 2));
    const warning = (when: string): unknown => [
      `299 - ".metadata.ownerReferences contains duplicate entries${when}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: u1"`,
    ];
    expect(created.headers.warning).toEqual(warning(''));
    const patched = await send('PATCH', MAP, { metadata: { ownerReferences } }, merge);
    expect(referencesOf(patched)).toEqual(ownerReferences.slice(0, 2));
    expect(patched.headers.warning).toEqual(warning(' after mutating admission happens'));
  }));

test.each([
  ['valid', { operation: 'Update' }, ['hook Update'], undefined],
  [
    'invalid',
    { operation: 'Do' },
    ['m Update'],
    [
      '299 - ".metadata.managedFields was in an invalid state after admission; this could be caused by an outdated mutating admission controller; please fix your requests: operation must be `Apply` or `Update`"',
    ],
  ],
])('managedFields from a hook are only accepted if valid: %s entry', (_name, entry, expected, warning) => {
  const managedFields = [
    { manager: 'hook', apiVersion: 'v1', fieldsType: 'FieldsV1', fieldsV1: { 'f:data': {} }, ...entry },
  ];
  const hook: MutatingHook<KubeObject> = {
    name: 'owner.example.com',
    rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }],
    review: () => ({
      allowed: true,
      patch: [{ op: 'add', path: '/metadata/managedFields', value: managedFields }],
    }),
  };
  const server = testServer(createAdmissionChain({ mutating: [hook] }));
  return server.sim.call('test', async () => {
    const created = await server.send('POST', MAPS, configMap({ a: '1' }), asManager('m'));
    expect(Object.keys(owners(created))).toEqual(expected);
    expect(created.headers.warning).toEqual(warning);
  });
});
