/** Tests what the controllers do when a namespace is created or deleted. */
import { expect, test, vi } from 'vitest';
import { Cluster, type ConfigMap, type Namespace } from '#engine';
import { Simulation } from '../../src/sim/simulation.ts';
import { get, patch } from './test-cluster.ts';

test('separate controllers create a new namespace’s service account and root certificate', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create namespace team');
  await cluster.sleep('20ms');
  const writes = cluster.trace
    .ofActor('kube-controller-manager')
    .flatMap((event) => (event.kind === 'request.sent' ? [`${event.data.method} ${event.data.path}`] : []));
  expect(writes).toEqual([
    'POST /api/v1/namespaces/team/serviceaccounts',
    'POST /api/v1/namespaces/team/configmaps',
  ]);
  expect(
    cluster.trace
      .ofKind('request.authenticated')
      .flatMap(({ data }) => (data.user.includes('serviceaccount') ? [data.user] : [])),
  ).toEqual([
    'system:serviceaccount:kube-system:service-account-controller',
    'system:serviceaccount:kube-system:root-ca-cert-publisher',
  ]);
  const run = await cluster.kubectl('run web --image nginx -n team');
  expect(run.stdout).toBe('pod/web created\n');
  await cluster.until({ pod: 'web', namespace: 'team', phase: 'Running' });
});

test('the default service account and root certificate are restored after a deletion or change', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('delete serviceaccount default');
  await cluster.kubectl('delete configmap kube-root-ca.crt');
  const path = '/api/v1/namespaces/kube-public/configmaps/kube-root-ca.crt';
  await patch(cluster, path, { data: { 'ca.crt': 'mine' } });
  await cluster.sleep('1s');
  const { stdout } = await cluster.kubectl('get serviceaccounts,configmaps -o name');
  expect(stdout).toBe('serviceaccount/default\nconfigmap/kube-root-ca.crt\n');
  expect((await get<ConfigMap>(cluster, path)).data?.['ca.crt']).toContain('BEGIN CERTIFICATE');
});

test('an empty namespace is gone five seconds after it was deleted', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create namespace team');
  const before = cluster.now;
  const { stdout, exitCode } = await cluster.kubectl('delete namespace team');
  expect({ stdout, exitCode }).toEqual({ stdout: 'namespace "team" deleted\n', exitCode: 0 });
  expect((cluster.now - before) / 1_000_000).toBeGreaterThan(5);
  expect((cluster.now - before) / 1_000_000).toBeLessThan(6);
  expect((await cluster.request({ method: 'GET', path: '/api/v1/namespaces/team' })).status).toBe(404);
  expect((await cluster.kubectl('get sa,cm -n team')).stderr).toBe('No resources found in team namespace.\n');
});

test('a terminating namespace keeps its other objects until its last Pod is gone', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create namespace team');
  await cluster.kubectl(`run slow --image busybox -n team -- sh -c 'sleep 3600'`);
  await cluster.until({ pod: 'slow', namespace: 'team', phase: 'Running' });
  await cluster.kubectl('delete namespace team --wait=false');
  await cluster.sleep('7s');
  expect((await cluster.kubectl('get configmaps -n team -o name')).stdout).toBe(
    'configmap/kube-root-ca.crt\n',
  );
  const refused = await cluster.kubectl('create configmap late -n team');
  expect(refused.stderr).toContain('because it is being terminated');
  await cluster.sleep('60s');
  expect((await cluster.request({ method: 'GET', path: '/api/v1/namespaces/team' })).status).toBe(404);
});

test('a terminating namespace’s conditions say what blocks its deletion', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create namespace team');
  const metadata = { name: 'kept', namespace: 'team', finalizers: ['example.com/backup'] };
  await cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata });
  await cluster.kubectl('delete namespace team --wait=false');
  await cluster.sleep('7s');
  const { status } = await get<Namespace>(cluster, '/api/v1/namespaces/team');
  expect(status?.phase).toBe('Terminating');
  expect(status?.conditions?.map(({ type, status, message }) => [type, status, message])).toEqual([
    ['NamespaceDeletionDiscoveryFailure', 'False', 'All resources successfully discovered'],
    ['NamespaceDeletionGroupVersionParsingFailure', 'False', 'All legacy kube types successfully parsed'],
    [
      'NamespaceDeletionContentFailure',
      'False',
      'All content successfully deleted, may be waiting on finalization',
    ],
    [
      'NamespaceContentRemaining',
      'True',
      'Some resources are remaining: configmaps. has 1 resource instances',
    ],
    [
      'NamespaceFinalizersRemaining',
      'True',
      'Some content in the namespace has finalizers remaining: example.com/backup in 1 resource instances',
    ],
  ]);
  await patch(cluster, '/api/v1/namespaces/team/configmaps/kept', { metadata: { finalizers: null } });
  await cluster.sleep('20s');
  expect((await cluster.request({ method: 'GET', path: '/api/v1/namespaces/team' })).status).toBe(404);
});

test('controllers load on the first relevant write, and the trace omits their initial reads', async () => {
  const load = vi.spyOn(Simulation.prototype, 'load');
  const loaded = (): string[] =>
    load.mock.calls.map(([part]) => String(part)).filter((part) => part.includes('controller'));
  try {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    await cluster.until({ pod: 'nginx', phase: 'Running' });
    await cluster.kubectl('delete pod nginx');
    await cluster.sleep('10m');
    expect(loaded()).toEqual([]);
    await cluster.kubectl('create namespace team');
    expect(loaded()).not.toEqual([]);
    const reads = cluster.trace
      .ofActor('kube-controller-manager')
      .filter((event) => event.kind === 'request.sent' && event.data.method === 'GET');
    expect(reads).toEqual([]);
  } finally {
    load.mockRestore();
  }
});
