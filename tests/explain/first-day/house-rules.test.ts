/** Compares puzzle 3's policy, which is written for beginners, with the same rules in CEL's optional syntax. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Cluster } from '#engine';
import { companyCluster } from '../../../content/cells/first-day/company.ts';

/** The policy's variables in release de0e9735c. Readers' saved repairs have to get the same answers. */
const released = parse(`
variables:
- name: containers
  expression: |-
    dyn(object.spec.containers) +
    object.spec.?initContainers.orValue([])
- name: users
  expression: |-
    // Each container's runAsUser. Without one, it's 0,
    // or is left out if runAsNonRoot is set.
    variables.containers.map(c,
      c.?securityContext.?runAsUser
        .or(object.spec.?securityContext.?runAsUser)
        .orValue(c.?securityContext.?runAsNonRoot
          .or(object.spec.?securityContext.?runAsNonRoot)
          .orValue(false) ? -1 : 0)
    ).filter(user, user >= 0)
- name: labels
  expression: namespaceObject.metadata.labels
- name: rule1
  expression: |-
    // Rule 1: no container may run as root, user 0.
    !variables.users.exists(user, user == 0)
- name: rule2
  expression: |-
    // Rule 2: a namespace's labels limit its users.
    !variables.users.exists(user,
      user < int(variables.labels['min-user']) ||
      user > int(variables.labels['max-user']))
`);

const securityContext = fc.record(
  { runAsUser: fc.constantFrom(0, 1, 99, 100, 101, 150, 199, 200), runAsNonRoot: fc.boolean() },
  { requiredKeys: [] },
);
const containers = (prefix: string, minLength: number) =>
  fc
    .array(fc.record({ securityContext }, { requiredKeys: [] }), { minLength, maxLength: 2 })
    .map((all) => all.map((fields, at) => ({ name: prefix + at, image: 'nginx', ...fields })));
const specs = fc.record(
  { securityContext, initContainers: containers('init', 0), containers: containers('app', 1) },
  { requiredKeys: ['containers'] },
);

async function startCompany(): Promise<Cluster> {
  return companyCluster({ name: 'none', rules: [], review: () => ({ allowed: true }) }, {});
}

/** Returns `accepted`, or the end of the API server's message. */
async function answerOf(cluster: Cluster, spec: object): Promise<string> {
  const { status, body } = await cluster.request({
    method: 'POST',
    path: '/api/v1/namespaces/web/pods',
    query: { dryRun: 'All' },
    body: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'intranet' }, spec },
  });
  return status === 201
    ? 'accepted'
    : (body as { message: string }).message.replace(/.*denied request: /, '');
}

test('the policy gives 1,000 generated Pods the same answers as the released one', {
  tags: ['slow'],
}, async () => {
  const [current, reference] = [await startCompany(), await startCompany()];
  const patched = await reference.request({
    method: 'PATCH',
    path: '/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/house-rules',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: released },
  });
  expect(patched.body).toMatchObject({ spec: released });
  await reference.sleep('3s');
  const answers: string[] = [];
  for (const spec of await fc.sample(specs, { seed: 3, numRuns: 1000 })) {
    const answer = await answerOf(current, spec);
    expect(answer, JSON.stringify(spec)).toBe(await answerOf(reference, spec));
    answers.push(answer);
  }
  for (const kind of ['accepted', 'This Pod breaks rule 1', 'This Pod breaks rule 2'])
    expect(answers.filter((answer) => answer === kind).length, kind).toBeGreaterThan(100);
});
