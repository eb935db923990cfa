/**
 * Turns maxSurge and maxUnavailable into numbers of Pods.
 * Source: deployment_util.go, `ResolveFenceposts`, 1.36.4.
 */

import type { IntOrString } from '../../api/object.ts';
import type { Deployment } from '../../api/types/apps-v1.ts';

/** Resolves a value that's either a number or a percentage of `whole`. */
export function resolveIntOrPercent(
  value: IntOrString,
  whole: number,
  round: (value: number) => number,
): number {
  return typeof value === 'number' ? value : round((Number.parseInt(value, 10) * whole) / 100);
}

function limits({ spec = {} }: Deployment): { readonly surge: number; readonly unavailable: number } {
  const { replicas = 1, strategy } = spec;
  if (strategy?.type !== 'RollingUpdate') return { surge: 0, unavailable: 0 };
  const { maxSurge = 0, maxUnavailable = 0 } = strategy.rollingUpdate ?? {};
  const surge = resolveIntOrPercent(maxSurge, replicas, Math.ceil);
  const unavailable = resolveIntOrPercent(maxUnavailable, replicas, Math.floor);
  // If both are rounded to 0, the update could never begin.
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable };
}

/** How many Pods may exist beyond `replicas`. */
export const surgeOf = (deployment: Deployment): number => limits(deployment).surge;

/** How many of the desired Pods may be unavailable. */
export const unavailableOf = (deployment: Deployment): number =>
  Math.min(limits(deployment).unavailable, deployment.spec?.replicas ?? 1);
