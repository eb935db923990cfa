/** Taints and tolerations. Source: k8s.io/component-helpers/scheduling/corev1, 1.36.4. */

import type { Taint, Toleration } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';

type Tolerations = readonly DeepReadonly<Toleration>[] | undefined;
type Effect = Taint['effect'];

/** The effects that keep a Pod off a node. */
export const hardEffects: readonly Effect[] = ['NoSchedule', 'NoExecute'];

/** Finds the first taint that has one of the `effects` and that the Pod doesn't tolerate. */
export const findUntoleratedTaint = (
  taints: readonly DeepReadonly<Taint>[],
  tolerations: Tolerations,
  effects: readonly Effect[] = hardEffects,
): DeepReadonly<Taint> | undefined =>
  taints.find(
    (taint) =>
      effects.includes(taint.effect) && !tolerations?.some((toleration) => tolerates(toleration, taint)),
  );

/**
 * Whether a toleration matches a taint. An empty `key` matches any key. An empty `effect` matches any effect.
 * The operators `Lt` and `Gt` never match, because their feature gate is off.
 */
export function tolerates(toleration: DeepReadonly<Toleration>, taint: DeepReadonly<Taint>): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false;
  if (toleration.key && toleration.key !== taint.key) return false;
  if (toleration.operator === 'Exists') return true;
  return (
    (!toleration.operator || toleration.operator === 'Equal') &&
    (toleration.value ?? '') === (taint.value ?? '')
  );
}
