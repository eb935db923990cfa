/** What a trial's trace says about its requests and its rules. */
import { expect, test } from 'vitest';
import { binding, object, pod, policy, rule, trial, workload } from './trial.ts';

test('each result has its namespace and its request, and a Pod from a template is only a dry run', async () => {
  const { cluster } = await trial(policy('true'), [
    pod('a', {}, { namespace: 'shop' }),
    object('ClusterRole rbac.authorization.k8s.io/v1', 'b'),
    workload('Deployment', 'c', { replicas: 0 }),
  ]);
  const { trace } = cluster;
  const tried = trace.ofKind('manifest.tried').map(({ data }) => data);
  expect(tried.map(({ namespace }) => namespace)).toEqual(['shop', '', 'default', 'default', 'default']);
  for (const { sent = 0, object } of tried)
    expect(trace.events[sent - 1]).toMatchObject({ data: { purpose: 'trial', object } });
  expect((await cluster.kubectl('get pods -o name')).stdout).toBe('');
});

test('a rule has its own phase and its own bindings', async () => {
  const mutations = [
    { patchType: 'JSONPatch', jsonPatch: { expression: '[JSONPatch{op: "remove", path: "/a"}]' } },
  ];
  const matchConstraints = { resourceRules: [rule('secrets', 'CREATE')] };
  const mutating = object('MutatingAdmissionPolicy admissionregistration.k8s.io/v1', 'm', {
    spec: { reinvocationPolicy: 'Never', matchConstraints, mutations },
  });
  const bound = binding({ matchResources: { objectSelector: { matchLabels: { a: 'b' } } } });
  const other = { ...binding({ policyName: 'other' }), metadata: { name: 'other' } };
  const { cluster } = await trial([mutating, policy('true', rule('pods')), bound, other], [pod('a')]);
  expect(cluster.trace.ofKind('trial.started').at(-1)?.data.rules).toMatchObject([
    { name: 'm', isValidating: false },
    { name: 'p', isValidating: true, waitsFor: expect.stringContaining('a=b') },
  ]);
});

test('a namespace that has the labels already leaves the others alone', async () => {
  const namespaceSelector = { matchLabels: { a: 'b' } };
  const { rows, notes } = await trial(
    [policy('false', rule('pods')), binding({ matchResources: { namespaceSelector } })],
    [pod('a')],
    { before: ['label namespace kube-public a=b'] },
  );
  expect([rows, notes]).toEqual([['Pod a: depends'], []]);
});

test('an object that can’t be sent keeps its request, and the note says what each request does', async () => {
  const { rows, notes } = await trial(policy('true'), [object('Ingress extensions/v1beta1', 'a')], {
    request: 'scale',
  });
  expect(rows).toEqual(['Ingress a (scale): not tested']);
  expect(notes[0]).toContain('one more replica');
});

test('a second copy is an update of what the reader’s earlier file created, but not of what was assumed', async () => {
  const { cluster } = await trial(
    [policy('true'), binding(), pod('a', {}, { namespace: 'shop' })],
    [pod('a', {}, { namespace: 'shop' }), object('Namespace', 'shop')],
  );
  const operations = cluster.trace.ofKind('manifest.tried').map(({ data }) => data.operation);
  expect(operations).toEqual(['create', 'update', 'create']);
});
