/** Rules that have gaps, and helpers for finding those gaps and pasting their fixes. */
import { readFileSync } from 'node:fs';
import type { Gap } from '@one-pod/simulator/internal/workbench/trial/trace-events.ts';
import { Cluster, host, type ValidatingHook } from '#engine';

export const readWorkbenchFile = (name: string): string =>
  readFileSync(new URL(`../../../../content/cells/workbench/validate/${name}`, import.meta.url), 'utf8');

export const policyFor = (expression: string): string => `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: rule }
spec:
  validations:
  - expression: ${JSON.stringify(expression)}
  matchConstraints:
    resourceRules:
    - { apiGroups: [''], apiVersions: [v1], resources: [pods], operations: [CREATE] }
`;

export const MEMORY_CAP = policyFor(
  `(object.spec.containers + object.spec.?initContainers.orValue([])).all(c,
    c.?resources.?limits.?memory.hasValue() && !quantity(c.resources.limits.memory).isGreaterThan(quantity('2Gi')))`,
);

/** Sends the objects to a new cluster that has the policy and the hooks, and searches for gaps. */
export async function searchGaps(policy: string, objects: string, validating: ValidatingHook[] = []) {
  const { files } = host;
  host.files = { 'policy.yaml': policy, 'objects.yaml': objects };
  try {
    const cluster = new Cluster({ admission: { validating } });
    await cluster.applyPolicies('policy.yaml');
    const output = await cluster.sendEach('objects.yaml', { findGaps: true });
    const { gaps = [], allowed, rejected } = cluster.trace.ofKind('trial.searched')[0]?.data ?? {};
    return { cluster, output, gaps, allowed, rejected };
  } finally {
    host.files = files;
  }
}

/** Follows a fix's instructions in the text of a policy or a webhook, as a reader would. */
export const withFix = (text: string, { fix }: Gap): string =>
  fix.reduce((fixed, [instruction, code = '']) => {
    if (instruction.includes('`resourceRules`'))
      return fixed.replace(/^( *)resourceRules:\n/gm, `$&$1${code}\n`);
    if (instruction.includes('`rules`')) return fixed.replace('rules: [', `$&${code}`);
    if (instruction.includes('`object.spec.containers`'))
      return fixed.replaceAll('object.spec.containers', code);
    return code ? fixed.replace('...containers]', `...${code}]`) : fixed;
  }, text);
