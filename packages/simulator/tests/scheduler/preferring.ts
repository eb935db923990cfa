import type { NodeSelectorRequirement, PodSpec } from '../../src/api/generated/core-v1.ts';

/** The part of a Pod's spec that prefers nodes by their label `memory`. */
export const preferring = (
  operator: NodeSelectorRequirement['operator'],
  ...values: string[]
): Pick<PodSpec, 'affinity'> => ({
  affinity: {
    nodeAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 10, preference: { matchExpressions: [{ key: 'memory', operator, values }] } },
      ],
    },
  },
});
