/** Tests the trace events of a trial, which sends each object in a file through the admission policies. */
import { expect, test } from 'vitest';
import { binding, object, pod, policy, rule, runTrial, workload } from './trial.ts';

test('manifest.tried has each object’s namespace and request, and a template’s Pod isn’t stored', async () => {
  const { cluster } = await runTrial(policy('true'), [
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

test('trial.started says whether each policy is validating, and only uses that policy’s bindings', async () => {
  const mutations = [
    { patchType: 'JSONPatch', jsonPatch: { expression: '[JSONPatch{op: "remove", path: "/a"}]' } },
  ];
  const matchConstraints = { resourceRules: [rule('secrets', 'CREATE')] };
  const mutating = object('MutatingAdmissionPolicy admissionregistration.k8s.io/v1', 'm', {
    spec: { reinvocationPolicy: 'Never', matchConstraints, mutations },
  });
  const bound = binding({ matchResources: { objectSelector: { matchLabels: { a: 'b' } } } });
  const other = { ...binding({ policyName: 'other' }), metadata: { name: 'other' } };
  const { cluster } = await runTrial([mutating, policy('true', rule('pods')), bound, other], [pod('a')]);
  expect(cluster.trace.ofKind('trial.started').at(-1)?.data.rules).toMatchObject([
    { name: 'm', isValidating: false },
    { name: 'p', isValidating: true, waitsFor: expect.stringContaining('a=b') },
  ]);
});

test('no namespace labels are assumed if some namespace already matches the selector', async () => {
  const namespaceSelector = { matchLabels: { a: 'b' } };
  const { rows, notes } = await runTrial(
    [policy('false', rule('pods')), binding({ matchResources: { namespaceSelector } })],
    [pod('a')],
    { before: ['label namespace kube-public a=b'] },
  );
  expect([rows, notes]).toEqual([['Pod a: depends'], []]);
});

test('an object that can’t be sent still shows the request type, which a note explains', async () => {
  const { rows, notes } = await runTrial(policy('true'), [object('Ingress extensions/v1beta1', 'a')], {
    request: 'scale',
  });
  expect(rows).toEqual(['Ingress a (scale): not tested']);
  expect(notes[0]).toContain('one more replica');
});

test('an object from an earlier file is sent as an update, but an assumed one as a creation', async () => {
  const { cluster } = await runTrial(
    [policy('true'), binding(), pod('a', {}, { namespace: 'shop' })],
    [pod('a', {}, { namespace: 'shop' }), object('Namespace', 'shop')],
  );
  const operations = cluster.trace.ofKind('manifest.tried').map(({ data }) => data.operation);
  expect(operations).toEqual(['create', 'update', 'create']);
});
