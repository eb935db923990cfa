/**
 * Adds up a Pod's requests or limits. The total is the larger of two amounts:
 * - the sum over the regular containers and the sidecars
 * - the most that one init container needs, together with the sidecars that start before it
 * Source: k8s.io/component-helpers/resource/helpers.go.
 */

import { addQuantities } from './canonical-quantities.ts';
import type { PodSpec } from './generated/core-v1.ts';
import type { DeepReadonly, Quantity } from './object.ts';
import { compareQuantities } from './quantities.ts';

/** Quantities by the name of the resource. */
export type ResourceList = Record<string, Quantity>;

export function podTotals(
  { containers, initContainers = [] }: Pick<DeepReadonly<PodSpec>, 'containers' | 'initContainers'>,
  what: 'requests' | 'limits',
): ResourceList {
  const sum: ResourceList = {};
  for (const { resources } of containers ?? []) addTo(sum, resources?.[what]);
  const sidecars: ResourceList = {};
  const peak: ResourceList = {};
  for (const { resources, restartPolicy } of initContainers) {
    if (restartPolicy === 'Always') {
      addTo(sum, resources?.[what]);
      addTo(sidecars, resources?.[what]);
    }
    const running = { ...sidecars };
    if (restartPolicy !== 'Always') addTo(running, resources?.[what]);
    raiseToMax(peak, running);
  }
  raiseToMax(sum, peak);
  return sum;
}

export function addTo(sum: ResourceList, more: Readonly<ResourceList> = {}): void {
  for (const [name, quantity] of Object.entries(more)) {
    const current = sum[name];
    sum[name] = current === undefined ? quantity : addQuantities(current, quantity);
  }
}

function raiseToMax(sum: ResourceList, others: Readonly<ResourceList>): void {
  for (const [name, quantity] of Object.entries(others)) {
    const current = sum[name];
    if (current === undefined || compareQuantities(current, quantity) < 0) sum[name] = quantity;
  }
}

/** Like `podTotals`, but Pod-level values in `spec.resources` override the sums of the containers. */
export function wholePodTotals(spec: DeepReadonly<PodSpec>, what: 'requests' | 'limits'): ResourceList {
  const podLevel = Object.entries(spec.resources?.[what] ?? {}).filter(
    ([name]) => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-'),
  );
  return { ...podTotals(spec, what), ...Object.fromEntries(podLevel) };
}
