/** Tests `buildPolicyFile`, which builds a downloadable file of the admission policies that a reader ran. */
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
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
    expect.stringMatching(/^# Start with validationActions: \[Warn, Audit\]/),
    expect.stringContaining('[Deny]'),
    expect.stringContaining('p has no binding'),
  ]);
});
