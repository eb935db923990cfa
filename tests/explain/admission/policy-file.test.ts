/** Tests `buildPolicyFile`, which builds a downloadable file of the admission policies that a reader ran. */
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { Cluster, host } from '#engine';
import { buildPolicyFile } from '../../../src/explain/admission/policy-file.ts';
import {
  binding,
  cronJob,
  labelingPolicy,
  pod,
  policy,
  rule,
  runTrial,
} from '../../engine/workbench/trial/trial.ts';

const inVersion = (version: string, object: object): object => ({
  ...object,
  apiVersion: `admissionregistration.k8s.io/${version}`,
});

test('buildPolicyFile keeps API versions, adds missing bindings, and drops bindings without a policy', async () => {
  const stray = { ...binding({ policyName: 'gone' }), metadata: { name: 'stray' } };
  const policies = [
    inVersion('v1beta1', labelingPolicy()),
    policy('true'),
    inVersion('v1beta1', binding()),
    stray,
  ];
  const { text = '' } = buildPolicyFile((await runTrial(policies, [pod('a')])).cluster.trace) ?? {};
  const objects = parseAllDocuments(text).map((each) => each.toJS());
  expect(objects.map(({ apiVersion, kind }) => `${kind} ${apiVersion.split('/')[1]}`)).toEqual([
    'MutatingAdmissionPolicy v1beta1',
    'ValidatingAdmissionPolicy v1',
    'ValidatingAdmissionPolicyBinding v1beta1',
    'MutatingAdmissionPolicyBinding v1beta1',
  ]);
  expect(text).not.toContain('read that as v1');
});

test('buildPolicyFile keeps the order of keys, and only has comments about the policy', async () => {
  const spec = { validations: [{ message: 'yes', expression: 'true' }], failurePolicy: 'Fail' };
  const objects = [pod('a', { serviceAccountName: 'robot' }, { namespace: 'shop' }), cronJob('nightly')];
  const { trace } = (await runTrial([policy('true', rule('pods'), spec)], objects)).cluster;
  const { text = '' } = buildPolicyFile(trace) ?? {};
  expect(text).toMatch(
    /matchConstraints:.*validations:\n {2}- message: "yes"\n {4}expression.*failurePolicy/s,
  );
  expect(text.match(/^#.*/gm)).toEqual([
    expect.stringMatching(/^# Instead of Deny, this file has validationActions: \[Warn, Audit\]/),
    expect.stringContaining('[Deny]'),
    expect.stringContaining('p has no binding'),
  ]);
});

test.each([
  ['an assumed binding', [], 'Warn, Audit'],
  ['a binding without actions', [binding({ validationActions: undefined })], 'Warn, Audit'],
  ['Deny and Audit', [binding({ validationActions: ['Deny', 'Audit'] })], 'Warn, Audit'],
  ['Audit', [binding({ validationActions: ['Audit'] })], 'Audit'],
])('buildPolicyFile denies nothing, given %s', async (_, bindings, actions) => {
  const { trace } = (await runTrial([policy('false'), ...bindings], [pod('a')])).cluster;
  expect(buildPolicyFile(trace)?.text).toContain(`\n  validationActions: [${actions}]\n`);
});

const COMMENTED = `# c1
---
# c2

# c3
apiVersion: admissionregistration.k8s.io/v1 # c4
kind: ValidatingAdmissionPolicy
metadata: { name: p } # c5
spec: # c6
  # c7
  validations:
  # c8
  - expression: | # c9
      false
    # c10
    message: No. # c11
  matchConstraints:
    resourceRules:
    - apiGroups: [''] # c12
      apiVersions:
      - v1 # c13
      resources: [pods]
      operations: [CREATE]
    # c14
# c15
---
# c16
apiVersion: v1
kind: List
items:
# c17
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: { name: p }
  spec:
    policyName: p
    validationActions: [Deny] # c18
---
# c19
`;

test.each([COMMENTED, `Try this:\n\`\`\`yaml\n${COMMENTED}\`\`\``])(
  'buildPolicyFile keeps the reader’s comments, in their order (%#)',
  async (file) => {
    const { files } = host;
    onTestFinished(() => void (host.files = files));
    host.files = { 'policy.yaml': file };
    const cluster = new Cluster();
    await cluster.applyPolicies('policy.yaml');
    const [text = '', plain = ''] = [['a: [', file], []].map(
      (each) => buildPolicyFile(cluster.trace, each)?.text,
    );
    expect(text.match(/# c\d+/g)).toEqual(COMMENTED.match(/# c\d+/g));
    expect(text).toContain('validationActions: [Warn, Audit] # c18');
    const read = (yaml: string): unknown[] => parseAllDocuments(yaml).map((each) => each.toJS());
    expect(read(text)).toEqual(read(plain));
  },
);
