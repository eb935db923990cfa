/** Adds up a Pod's resource requests and limits. Source: k8s.io/component-helpers/resource/helpers.go. */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { Quantity } from '../../api/object.ts';
import { addTo, podTotals } from '../../api/pod-totals.ts';

export type ResourceList = Readonly<Record<string, Quantity>>;

export function sumOf(lists: readonly ResourceList[]): ResourceList {
  const sum: Record<string, Quantity> = {};
  for (const list of lists) addTo(sum, list);
  return sum;
}

/**
 * Returns a Pod's total requests or limits. Pod-level `resources` replace the containers' totals, and
 * `overhead` is added.
 */
export function podResources({ spec }: Pod, which: 'requests' | 'limits'): ResourceList {
  const whole = { ...podTotals(spec, which), ...spec.resources?.[which] };
  const overhead = Object.entries(spec.overhead ?? {}).filter(
    ([name]) => which === 'requests' || name in whole,
  );
  return sumOf([whole, Object.fromEntries(overhead)]);
}
