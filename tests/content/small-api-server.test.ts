/** Tests the API server of the compact control plane. */
import { expect, test } from 'vitest';
import { apiServer } from '../../src/compact/api-server.ts';
import { Store } from '../../src/compact/store.ts';

const PODS = '/api/v1/namespaces/default/pods';
const SETS = '/apis/apps/v1/namespaces/default/replicasets';
const STRATEGIC = 'application/strategic-merge-patch+json';

const pod = (name: string, container = {}) => ({
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name: 'c', image: 'nginx', ...container }] },
});
const set = (spec: object) => ({
  kind: 'ReplicaSet',
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: pod('').spec },
    ...spec,
  },
});

/** Creates a server that holds one Pod, named `a`. */
async function start(container = {}) {
  const store = new Store();
  const server = apiServer(store);
  const send = (method: string, path: string, body?: unknown, type = 'application/json'): Promise<Response> =>
    server(
      new Request(`http://127.0.0.1${path}`, {
        method,
        headers: { 'Content-Type': type },
        body: typeof body === 'string' ? body : (JSON.stringify(body) ?? null),
      }),
    );
  await send('POST', PODS, pod('a', container));
  return { store, send };
}

test.each<[string, string, unknown, number, string]>([
  ['GET', '/api/v1/namespaces/other/pods', undefined, 400, "doesn't support"],
  ['GET', `${PODS}/a/log`, undefined, 400, "doesn't support GET"],
  ['GET', `${PODS}?labelSelector=a`, undefined, 400, "doesn't support the selector"],
  ['GET', `${PODS}?fieldSelector=status.podIP=a`, undefined, 400, "doesn't support the field"],
  ['POST', `${PODS}?dryRun=All`, pod('b'), 400, "doesn't support dry runs"],
  ['DELETE', `${PODS}/a`, { dryRun: ['All'] }, 400, "doesn't support dry runs"],
  ['POST', PODS, '{', 400, "isn't JSON"],
  ['POST', PODS, {}, 400, 'kind must be Pod'],
  ['POST', PODS, { ...pod('b'), kind: 'pod' }, 400, 'kind must be Pod'],
  ['POST', PODS, pod('b/c'), 400, "isn't a valid name"],
  ['POST', PODS, pod('.'), 400, "isn't a valid name"],
  ['POST', PODS, pod('b', { stdin: true }), 400, "doesn't support attaching"],
  ['PUT', `${PODS}/a`, pod('b'), 400, "name can't change"],
  ['PATCH', `${PODS}/a`, { spec: { nodeName: 'n' } }, 400, "nodeName can't change"],
  ['PATCH', `${PODS}/a`, { metadata: { resourceVersion: '7' } }, 409, 'has been modified'],
  ['PATCH', `${PODS}/a`, { metadata: { labels: { team: 'crypto' } } }, 403, 'no team'],
  ['POST', PODS, { ...pod('b'), spec: {} }, 400, 'needs an image'],
  ['PUT', `${PODS}/a/status`, { metadata: { resourceVersion: '7' } }, 409, 'has been modified'],
  ['POST', PODS, pod('a'), 409, 'pods/a exists'],
  ['PUT', `${PODS}/b`, pod('b'), 404, 'pods/b is gone'],
  ['POST', SETS, set({ selector: {} }), 400, 'needs selector.matchLabels'],
  ['POST', SETS, set({ selector: { matchLabels: { app: 'db' } } }), 400, "doesn't match"],
  ['POST', SETS, set({ template: {} }), 400, 'needs a template'],
  ['POST', SETS, set({ replicas: -1 }), 400, 'from 0 to 100'],
  ['POST', SETS, set({ replicas: 101 }), 400, 'from 0 to 100'],
])('%s %s %j is rejected with a Status, and writes nothing', async (method, path, body, code, message) => {
  const { store, send } = await start();
  const response = await send(method, path, body);
  expect(response.status).toBe(code);
  expect(await response.json()).toMatchObject({
    kind: 'Status',
    code,
    message: expect.stringContaining(message),
  });
  expect(store.revision).toBe(1);
});

test.each(['true', '1', 'True', ''])(
  'with watch=%s, a node sees a Pod from its binding to its deletion',
  async (yes) => {
    const { send } = await start();
    await send('POST', PODS, pod('b'));
    await send('POST', `${PODS}/a/binding`, { target: { name: 'n' } });
    expect((await send('POST', `${PODS}/a/binding`, { target: { name: 'm' } })).status).toBe(409);
    await send('PUT', `${PODS}/a/status`, { status: { phase: 'Running' } });
    await send('DELETE', `${PODS}/a`);
    const watch = await send('GET', `${PODS}?watch=${yes}&resourceVersion=1&fieldSelector=spec.nodeName=n`);
    const reader = watch.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (const [at, type] of ['ADDED', 'MODIFIED', 'DELETED'].entries())
      expect(JSON.parse((await reader?.read())?.value ?? '')).toMatchObject({
        type,
        object: { metadata: { name: 'a', resourceVersion: `${at + 3}` } },
      });
    await reader?.cancel();
  },
);

test.each(['0', 'false', 'False'])('watch=%s returns a list instead of watching', async (no) => {
  const { send } = await start();
  expect(await (await send('GET', `${PODS}?watch=${no}`)).json()).toMatchObject({ kind: 'PodList' });
});

test('a PUT preserves the Pod’s node and status, and a status update changes only the status', async () => {
  const { store, send } = await start();
  await send('POST', `${PODS}/a/binding`, { target: { name: 'n' } });
  await send('PUT', `${PODS}/a/status`, { ...pod('a', { image: 'other' }), status: { phase: 'Running' } });
  expect(store.get('pods/a')?.spec?.containers).toEqual(pod('a').spec.containers);
  await send('PUT', `${PODS}/a`, { ...pod('a', { image: 'redis' }), status: { phase: 'Failed' } });
  expect(store.get('pods/a')).toMatchObject({
    spec: { nodeName: 'n', containers: [{ image: 'redis' }] },
    status: { phase: 'Running' },
  });
});

test('a new Pod gets its namespace, and a status update skips admission', async () => {
  const { store, send } = await start();
  expect(store.get('pods/a')?.metadata.namespace).toBe('default');
  store.put('pods/b', pod('b'));
  await send('PUT', `${PODS}/b/status`, { status: { phase: 'Running' } });
  expect(store.get('pods/b')?.metadata).toEqual({ name: 'b', resourceVersion: '3' });
});

test('server-side apply is rejected with a hint to turn it off', async () => {
  const { send } = await start();
  const response = await send('PATCH', `${PODS}/a`, pod('a'), 'application/apply-patch+yaml');
  expect((await response.json()).message).toContain('Add --server-side=false');
});

test('a strategic patch merges containers by name, and is rejected if it needs unsupported features', async () => {
  const { store, send } = await start({ ports: [{ containerPort: 80 }], args: ['a', 'b'], volumeMounts: [] });
  const patch = (container: object) =>
    send(
      'PATCH',
      `${PODS}/a`,
      { spec: { '$setElementOrder/containers': [], containers: [{ name: 'c', ...container }] } },
      STRATEGIC,
    );
  await patch({ args: ['c'], ports: [{ containerPort: 81 }, { $patch: 'delete', containerPort: 80 }] });
  expect(store.get('pods/a')?.spec).toEqual(
    pod('a', { args: ['c'], ports: [{ containerPort: 81 }], volumeMounts: [] }).spec,
  );
  for (const container of [{ volumeMounts: [{ name: 'v' }] }, { $retainKeys: [] }])
    expect((await (await patch(container)).json()).message).toContain('Use kubectl replace');
  expect(store.revision).toBe(2);
});

test('a write warns about the fields that the kubelet ignores', async () => {
  const { send } = await start();
  const warningFor = async (path: string, object: object) =>
    (await send('POST', path, object)).headers.get('Warning');
  expect(await warningFor(PODS, pod('b'))).toBeNull();
  expect(await warningFor(PODS, pod('c', { command: ['sh'], args: ['x'] }))).toBe(
    '299 - "our kubelet ignores command, args"',
  );
  const template = { ...set({}).spec.template, spec: pod('', { env: [{ name: 'A' }] }).spec };
  expect(await warningFor(SETS, set({ template }))).toBe('299 - "our kubelet ignores env"');
});
