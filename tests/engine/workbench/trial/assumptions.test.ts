// @module-tag slow
/**
 * Tests what a trial assumes, warns about and cleans up. A trial tests an admission policy by sending one
 * request for each object in a file, and creates ("assumes") any missing objects that those need.
 */
import { expect, test } from 'vitest';
import { Cluster, host } from '#engine';
import { binding, fileOf, object, pod, policy, rule, runTrial, service, workload } from './trial.ts';

const denyPods = policy('false', rule('pods', 'CREATE'));
const core = { apiGroups: [''], apiVersions: ['v1'] };
const selecting = (namespaceSelector: object, name = 'b'): object => ({
  ...binding({ matchResources: { namespaceSelector } }),
  metadata: { name },
});
const labels = (matchLabels: object, name?: string) => selecting({ matchLabels }, name);
const expression = (operator: string) =>
  selecting({ matchExpressions: [{ key: 'a', operator, values: ['x', 'y'] }] });

test.for<[string, object[], object[], string[]]>([
  [
    'assumes the first value of an In expression',
    [expression('In')],
    [pod('a')],
    ['a=x, so we assumed that default'],
  ],
  ['assumes no label for a NotIn expression', [expression('NotIn')], [pod('a')], []],
  [
    'labels the namespace of the first namespaced object',
    [labels({ a: 'b' })],
    [
      object('ClusterRole rbac.authorization.k8s.io/v1', 'r'),
      object('ConfigMap', 'a', {}, { namespace: 'kube-public' }),
    ],
    ['a=b, so we assumed that kube-public'],
  ],
  [
    'assumes no label if the file has Namespaces',
    [labels({ a: 'b' })],
    [object('Namespace', 'shop'), pod('a')],
    [],
  ],
  [
    'doesn’t assume a different namespace name',
    [labels({ 'kubernetes.io/metadata.name': 'prod', a: 'b' })],
    [pod('a')],
    [],
  ],
  [
    'assumes only one value for each label',
    [labels({ a: 'b' }), labels({ a: 'c' }, 'c')],
    [pod('a')],
    ['a=b, so'],
  ],
])('to match a binding’s namespaceSelector, a trial %s', async ([, bindings, objects, notes]) => {
  expect((await runTrial([denyPods, ...bindings], objects)).notes).toEqual(
    notes.map((each) => expect.stringContaining(each)),
  );
});

test('a ServiceAccount in the file is only used if it’s in the Pod’s namespace', async () => {
  const { notes } = await runTrial(denyPods, [
    pod('a', { serviceAccount: 'app' }, { namespace: 'kube-public' }),
    pod('b', { serviceAccountName: 'app' }),
    object('ConfigMap', 'app', {}, { namespace: 'kube-public' }),
    object('ServiceAccount', 'other', {}, { namespace: 'kube-public' }),
    object('ServiceAccount', 'app'),
  ]);
  expect(notes).toEqual(["There's no service account app, so we assumed one."]);
});

test('an assumed PriorityClass or RuntimeClass takes its values from the Pods that use it', async () => {
  const classes = (name: string) => ({ priorityClassName: name, runtimeClassName: name });
  const { rows, notes } = await runTrial(policy('object.spec.priority == 7', rule('pods', 'CREATE')), [
    pod('a', { ...classes('a'), priority: 5, overhead: { cpu: '1' } }),
    pod('b', { ...classes('b'), priority: 7, overhead: { cpu: '2' } }),
  ]);
  expect(rows).toEqual(['Pod a: denied', 'Pod b: allowed']);
  expect(notes.join()).not.toContain('left that out');
});

const definition = (group: string, kind: string, plural: string): object =>
  object('CustomResourceDefinition apiextensions.k8s.io/v1', `${plural}.${group}`, {
    spec: {
      group,
      names: { kind, plural },
      scope: 'Cluster',
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  });

test('a CRD later in the file is used, but only for its own kind and group', async () => {
  const { rows, notes } = await runTrial(policy('false', rule('mice')), [
    ...['Mouse a.com/v1', 'Cat a.com/v1', 'Cat b.com/v1'].map((type) => object(type, 'a')),
    definition('b.com', 'Mouse', 'mouses'),
    definition('a.com', 'Dog', 'dogs'),
    definition('a.com', 'Mouse', 'mice'),
  ]);
  expect(rows.slice(0, 3)).toEqual(['Mouse a: denied', 'Cat a: not matched', 'Cat a: not matched']);
  expect(notes).toEqual([expect.stringMatching(/^Cat has no CustomResourceDefinition/)]);
});

test.for<[string, object, string]>([
  ['Proxy', rule('*'), 'proxies Namespaced'],
  ['Gateway', rule('*'), 'gateways Namespaced'],
  ['Mesh', rule('*'), 'meshes Namespaced'],
  ['Cluster', rule('*'), 'clusters Namespaced'],
  ['Shelf', rule('*', '*', { scope: 'Cluster' }), 'shelfs Namespaced'],
  ['Hero', rule('pods heroes'), 'heroes Namespaced'],
  ['Widget', rule('*', '*', { scope: 'Cluster', apiGroups: ['example.com'] }), 'widgets Cluster'],
  ['Widget', rule('widget', '*', { scope: 'Cluster', apiGroups: ['other.com'] }), 'widgets Namespaced'],
])('for the kind %s and the rule %j, the assumed CRD is: %s', async ([kind, resourceRule, expected]) => {
  const { cluster } = await runTrial(policy('true', resourceRule), [object(`${kind} example.com/v1`, 'a')]);
  const { stdout } = await cluster.kubectl("get crd -o jsonpath='{..spec.names.plural} {..spec.scope}'");
  expect(stdout).toBe(expected);
});

test('an assumed CRD also serves the version that the policy names', async () => {
  const { rows, notes } = await runTrial(policy('false', rule('routes', '*', { apiVersions: ['v1'] })), [
    object('Route a.com/v1beta1', 'a'),
  ]);
  expect(rows).toEqual(['Route a: denied']);
  expect(notes[0]).toContain('a namespaced one in v1beta1 and v1 without');
});

test.for(['create', 'delete'] as const)('a CRD’s conversion webhook isn’t called (%s)', async (request) => {
  const { spec, ...rest } = Object(definition('a.com', 'Cat', 'cats'));
  const clientConfig = { service: { name: 'hook', namespace: 'default' } };
  const conversion = { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } };
  const versions = [...spec.versions, { ...spec.versions[0], name: 'v2', storage: false }];
  const { admissions, notes } = await runTrial(
    policy('true', rule('cats', '*', { apiVersions: ['v1'] })),
    [{ ...rest, spec: { ...spec, conversion, versions } }, object('Cat a.com/v2', 'a')],
    { request },
  );
  expect(admissions.find(({ kind }) => kind === 'Cat')).toMatchObject({
    result: 'allowed',
    isAccepted: true,
  });
  expect(notes.join()).toContain("The conversion webhook of cats.a.com doesn't run here");
});

const withParams = policy('params.max > 1', rule('pods'), {
  paramKind: { apiVersion: 'example.com/v1', kind: 'Limit' },
});
const limit = (metadata = {}, version = 'v1') =>
  object(`Limit example.com/${version}`, 'l', { max: 1 }, metadata);
const paramRef = { name: 'l', namespace: 'default', parameterNotFoundAction: 'Allow' };

test.for<[string, object[], string]>([
  ['cluster-scoped', [limit()], 'denied'],
  ['namespaced', [limit({ namespace: 'kube-public' })], 'denied'],
  ['namespaced', [limit(), binding({ paramRef })], 'denied'],
  ['namespaced', [limit(), binding({ paramRef: { ...paramRef, name: 'other' } })], 'not matched'],
])('the assumed CRD for a policy’s params is %s (%#)', async ([scope, others, result]) => {
  const { rows, notes, cluster } = await runTrial([withParams, ...others], [pod('a')]);
  expect(rows.at(-1)).toBe(`Pod a: ${result}`);
  expect(notes[0]).toContain(`a ${scope} one`);
  expect(cluster.trace.ofKind('manifest.noted').filter(({ data }) => data.isWarning)).toEqual([]);
});

const typeWarningsFor = async (testedPolicy: object): Promise<string[]> =>
  (await runTrial(testedPolicy, [service('a')])).notes.filter((note) => note.startsWith('Type check'));
const condition = (text: string) => ({ matchConditions: [{ name: 'c', expression: text }] });
const both = rule('pods services pods/status', '*', core);

test.for<[string, object, RegExp[]]>([
  ['a field of one kind', policy('has(object.spec.ports)', both), [/'ports' in Pod\. That's harmless/]],
  [
    'the issue that most kinds have',
    policy('has(object.spec.ports) || has(object.nope)', both),
    [/'nope' in (Pod, Service|Service, Pod)\.$/],
  ],
  ['a condition with a field of no kind', policy('true', both, condition('has(object.nope)')), [/'nope'/]],
  ['a condition with a field of one kind', policy('true', both, condition('has(object.spec.ports)')), []],
  ['a quantity', policy("object.spec.overhead['cpu'] != ''", rule('pods', '*', core)), []],
  [
    'each line of a message and a rule',
    policy('true', both, {
      validations: [{ expression: 'has(object.one)', messageExpression: 'string(object.two)' }],
    }),
    [/'one'/, /'two'/],
  ],
])('the CEL type check gives the expected warnings for %s', async ([, testedPolicy, warnings]) => {
  expect(await typeWarningsFor(testedPolicy)).toEqual(warnings.map((each) => expect.stringMatching(each)));
});

const HEAD =
  'apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingAdmissionPolicy\nmetadata: {name: p}\nspec:\n';
const MATCH = `  matchConstraints: ${JSON.stringify({ resourceRules: [rule('pods')] })}\n`;

test.for<[string, number, boolean]>([
  [`${HEAD}${MATCH}  validations:\n  - expression: >-\n      true &&\n      nope`, 9, true],
  [`${HEAD}${MATCH}  failurePolicy: Nope\n  validations: [{expression: 'true'}]`, 6, true],
  [`${HEAD}${MATCH}  failurePolicy: Nope\n  validations: [{expression: 'true', reason: Nope}]`, 6, true],
  [`${HEAD}${MATCH}  validations: [{expression: 'true'}]\n  color: red`, 7, true],
  [`${HEAD}${MATCH}  failurePolicy: 7`, 6, true],
  [`${HEAD}a: b: c`, 5, false],
])(
  'a policy’s error has its line number, in the exception and the trace (%#)',
  async ([text, line, wasRead], { onTestFinished }) => {
    const { files } = host;
    onTestFinished(() => void (host.files = files));
    host.files = { 'policy.yaml': text };
    const cluster = new Cluster({ nodes: 1 });
    await expect(cluster.applyPolicies('policy.yaml')).rejects.toMatchObject({ line });
    expect(cluster.trace.ofKind('trial.failed')).toMatchObject([
      { data: { file: 'policy.yaml', line, wasRead } },
    ]);
  },
);

test('with groups but no user, requests are sent as kubernetes-admin', async () => {
  const { admissions } = await runTrial(
    policy(
      "request.userInfo.username == 'kubernetes-admin' && 'dev' in request.userInfo.groups",
      rule('pods'),
    ),
    [pod('a')],
    { groups: ['dev'] },
  );
  // The policy passes, but the verdict is 'depends', because the username is only a default.
  expect(admissions).toMatchObject([
    { isAccepted: true, verdicts: [{ result: 'depends', about: 'the user' }] },
  ]);
});

test('Pods aren’t scheduled during a trial, and a Deployment stored as setup gets no ReplicaSet', async () => {
  const created = await runTrial(policy('true'), [pod('a'), workload('Deployment', 'b')]);
  expect(created.cluster.pod('a')?.spec.nodeName).toBeUndefined();
  const scaled = await runTrial(policy('true'), [workload('Deployment', 'b')], { request: 'scale' });
  expect(
    scaled.cluster.trace.ofKind('etcd.put').filter(({ data }) => data.key.includes('replicasets')),
  ).toEqual([]);
});

test('objects stored as setup skip disabled admission plugins and PodSecurity', async () => {
  const { rows } = await runTrial(
    policy('!has(oldObject.spec.volumes)', rule('pods', 'DELETE')),
    [pod('a', { hostPID: true })],
    {
      request: 'delete',
      cluster: { admission: { disabled: ['ServiceAccount'] } },
      before: ['label namespace default pod-security.kubernetes.io/enforce=baseline'],
    },
  );
  expect(rows).toEqual(['Pod a (delete): allowed']);
});

test('updates build on each other, and a denied one changes nothing', async () => {
  const copy = (size: string) => object('ConfigMap', 'a', { data: { size } });
  const { rows } = await runTrial(
    policy('int(object.data.size) == int(oldObject.data.size) + 1'),
    ['1', '2', '9', '3'].map(copy),
    { request: 'update' },
  );
  expect(rows.map((row) => row.split(': ')[1])).toEqual(['allowed', 'denied', 'allowed']);
});

test('a deletion uses the last copy of an object, and objects with generateName are distinct', async () => {
  const generated = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { generateName: 'g-' },
    data: { size: '2' },
  };
  const copy = (size: string, metadata = {}) => object('ConfigMap', 'a', { data: { size } }, metadata);
  const { rows } = await runTrial(
    policy("oldObject.data.size == '2'"),
    [
      copy('1'),
      copy('3'),
      copy('2', { namespace: 'default' }),
      copy('1', { namespace: 'kube-public' }),
      generated,
      generated,
    ],
    { request: 'delete' },
  );
  expect(rows.map((row) => row.split(': ')[1])).toEqual(['allowed', 'denied', 'allowed', 'allowed']);
});

test('if an object already exists, its first copy in the file is also sent as an update', async () => {
  const copy = (size: string) => object('ConfigMap', 'a', { data: { size } });
  const { rows } = await runTrial(
    policy('int(object.data.size) == int(oldObject.data.size) + 1'),
    [copy('2'), copy('3')],
    {
      request: 'update',
      before: ['create configmap a --from-literal size=1'],
    },
  );
  expect(rows).toEqual(Array(2).fill('ConfigMap a (update): allowed'));
});

test('the second copy of an object removes the fields that it omits', async () => {
  const { rows } = await runTrial(policy("request.operation == 'CREATE' || !('old' in object.data)"), [
    object('ConfigMap', 'a', { data: { old: '1' } }),
    object('ConfigMap', 'a', { data: { new: '1' } }),
  ]);
  expect(rows).toEqual(['ConfigMap a: allowed', 'ConfigMap a (update): allowed']);
});

test('applyPolicies prints each created object, each rejection, and each warning with its line', async ({
  onTestFinished,
}) => {
  const { files } = host;
  onTestFinished(() => void (host.files = files));
  const objects = [
    policy('false', rule('pods deployments')),
    binding(),
    { ...binding({ policyName: 'q' }), metadata: { name: 'c' } },
  ];
  host.files = { 'all.yaml': fileOf(...objects, object('Namespace', 'shop'), pod('a')) };
  expect((await new Cluster({ nodes: 1 }).applyPolicies('all.yaml')).split('\n')).toEqual([
    'validatingadmissionpolicy.admissionregistration.k8s.io/p created',
    'validatingadmissionpolicybinding.admissionregistration.k8s.io/b created',
    'validatingadmissionpolicybinding.admissionregistration.k8s.io/c created',
    expect.stringMatching(/^Warning: all.yaml, line \d+: This binding is for the policy q/),
    'namespace/shop created',
    expect.stringMatching(/^Error from server: pods "a" is forbidden/),
  ]);
});
