import type { PriorityClass } from '../../../api/types/scheduling-v1.ts';

/** The two PriorityClasses that every cluster starts with. Source: pkg/apis/scheduling/v1/helpers.go. */
export const systemPriorityClasses: readonly PriorityClass[] = (
  [
    ['node', 2_000_001_000, 'Used for system critical pods that must not be moved from their current node.'],
    [
      'cluster',
      2_000_000_000,
      'Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.',
    ],
  ] as const
).map(([scope, value, description]) => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name: `system-${scope}-critical` },
  value,
  description,
}));
