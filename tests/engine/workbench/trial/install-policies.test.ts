/** Tests how policy.yaml is applied, including its non-policy objects and custom kinds that have no CRD. */
import { describe, expect, test } from 'vitest';
import { binding, object, pod, policy, rule, runTrial } from './trial.ts';

const configMap = (name: string, labels = {}): object =>
  object('ConfigMap', name, { data: { name } }, { labels });
const withParams = policy("params.data.name != 'one'", rule('*'), {
  paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
});
const paramRef = { namespace: 'default', parameterNotFoundAction: 'Deny' };

test.each([
  ['an assumed binding', []],
  ['a name', [binding({ paramRef: { ...paramRef, name: 'one' } })]],
  ['a selector', [binding({ paramRef: { ...paramRef, selector: { matchLabels: { a: 'b' } } } })]],
])(
  'each object in policy.yaml gets a result, or a note that it’s the params, with %s',
  async (_, bindings) => {
    const { rows, notes } = await runTrial(
      [withParams, ...bindings, configMap('one', { a: 'b' }), configMap('two'), object('Namespace', 'shop')],
      [pod('a')],
    );
    expect(rows).toEqual(['ConfigMap two: denied', 'Namespace shop: denied', 'Pod a: denied']);
    expect(notes).toContain('The ConfigMap one in policy.yaml was only used as params.');
  },
);

test('a v1beta1 policy is read as v1, and a binding’s missing required fields are filled in', async () => {
  const old = { ...withParams, apiVersion: 'admissionregistration.k8s.io/v1beta1' };
  const bare = binding({ validationActions: undefined, paramRef: { name: 'one', namespace: 'default' } });
  const { rows, notes } = await runTrial([old, bare, configMap('one')], [pod('a')]);
  expect(rows).toEqual(['Pod a: denied']);
  expect(notes.slice(0, 3)).toEqual([
    "This cluster doesn't serve policies in v1beta1, so we read that as v1.",
    'The binding lacks the required validationActions, so we assumed Deny.',
    'The binding lacks the required parameterNotFoundAction, so we assumed Deny.',
  ]);
});

test.each([
  [
    [withParams],
    'This policy takes its params from a ConfigMap, but policy.yaml has none. Add one below a line with ---.',
  ],
  [
    [policy('true'), binding({ policyName: 'q' })],
    "This binding is for the policy q, which isn't in policy.yaml.",
  ],
  [
    [policy('has(object.spec.hostPid)', rule('pods', '*', { apiGroups: [''], apiVersions: ['v1'] }))],
    "Type check: undefined field 'hostPid' in Pod.",
  ],
])('a likely mistake in policy.yaml gets a warning (%#)', async (policies, message) => {
  const { cluster } = await runTrial(policies, [pod('a')]);
  expect(
    cluster.trace.ofKind('manifest.noted').flatMap(({ data }) => (data.isWarning ? data.message : [])),
  ).toEqual([message]);
});

test.each([
  [[policy('1 +')], [pod('a')], 'policy.yaml', /can't compile this expression/],
  [[policy('true'), { ...binding(), kind: 'Binding' }], [pod('a')], 'policy.yaml', /has no kind Binding in/],
  [[pod('a')], [pod('a')], 'policy.yaml', /has no ValidatingAdmissionPolicy/],
  [[], [], 'objects.yaml', /has no objects/],
  [[], [{ kind: 'Pod' }], 'objects.yaml', /needs an `apiVersion` and a `kind`/],
  [[], [{ apiVersion: 'v1', kind: 'Pod' }], 'objects.yaml', /needs a `metadata.name`/],
])(
  'an unusable policy.yaml or objects.yaml is rejected with its file name (%#)',
  async (policies, objects, file, message) => {
    await expect(runTrial(policies, objects)).rejects.toMatchObject({
      file,
      message: expect.stringMatching(message),
    });
  },
);

test('a policy in objects.yaml applies to the other objects, or gets a note if there are none', async () => {
  expect((await runTrial([], [pod('a'), policy('false')])).rows).toEqual(['Pod a: denied']);
  expect((await runTrial([], [policy('false')])).notes.at(-1)).toContain(
    "paste the policy into step 9's policy.yaml",
  );
});

describe('an assumed custom resource', () => {
  test.each([
    ['Widget', rule('widgets'), '', 'a namespaced one without'],
    ['Widget', rule('widgets', '*', { scope: 'Cluster' }), 'Cluster', 'a cluster-scoped one without'],
    ['ClusterIssuer', rule('clusterissuers'), 'Cluster', 'a cluster-scoped one without'],
    ['ClusterPool', rule('clusterpools', '*', { scope: 'Namespaced' }), '', 'a namespaced one without'],
    ['Proxy', rule('proxies proxies/status'), '', 'a namespaced one with status, and without'],
    ['Redis', rule('redis/*'), '', 'a namespaced one with status and scale, and without'],
  ])(
    '%s has the scope and the subresources that the rule names (%#)',
    async (kind, resourceRule, scope, description) => {
      const { admissions, notes } = await runTrial(policy('false', resourceRule), [
        object(`${kind} example.com/v1`, 'a'),
        object(`${kind} example.com/v2`, 'b'),
      ]);
      const row = { result: 'denied', namespace: scope ? '' : 'default' };
      expect(admissions).toMatchObject([row, row]);
      expect(notes).toEqual([
        `${kind} has no CustomResourceDefinition, so we assumed ${description} a schema or defaults.`,
      ]);
    },
  );
});

test('the verdict names a mutating policy whose patch has the wrong type', async () => {
  const mutations = [
    {
      patchType: 'JSONPatch',
      jsonPatch: { expression: "[JSONPatch{op: 'add', path: '/spec/hostname', value: 5}]" },
    },
  ];
  const spec = {
    reinvocationPolicy: 'Never',
    matchConstraints: { resourceRules: [rule('pods', 'CREATE')] },
    mutations,
  };
  const { admissions } = await runTrial(
    [object('MutatingAdmissionPolicy admissionregistration.k8s.io/v1', 'm', { spec })],
    [pod('a')],
  );
  expect(admissions[0]?.verdicts).toMatchObject([
    { result: 'failed', by: 'm', message: expect.stringContaining('spec.hostname') },
  ]);
});
