/** A fix that lowers a Pod's resource requests to what a node has free. */

import type { PodSpec, ResourceRequirements } from '@one-pod/simulator/api/generated/core-v1.ts';
import { quantityMillis, quantityValue } from '@one-pod/simulator/api/quantities.ts';
import { isScalarResource, podRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { formatList } from '../../words.ts';
import type { Obstacle } from '../obstacle.ts';
import {
  formatAmount,
  formatResourceQuantity,
  missingShare,
  roundedDown,
  shortagesOf,
} from '../resources.ts';
import { LARGE_FIX_SIZE, type SchedulingFix, withSpec } from './fix.ts';

/** The largest fraction by which a request may be cut. Beyond that, it would hardly be the same Pod. */
const CUT_MAX = 0.9;

export function lowerRequests({ pod, node, reasons }: Obstacle): SchedulingFix[] {
  const shortages = shortagesOf(pod, node, reasons);
  const cut = missingShare(shortages);
  if (cut > CUT_MAX) return [];
  let lowered = pod;
  const texts: string[] = [];
  for (const { resource, needed, free } of shortages) {
    const overhead = parse(resource, pod.spec.overhead?.[resource]);
    const room = roundedDown(resource, free - overhead);
    if (room === 0) return [];
    lowered = capRequests(lowered, resource, room + overhead);
    texts.push(
      `${formatAmount(resource, room)} instead of ${formatResourceQuantity(resource, needed - overhead)}`,
    );
  }
  const isShared =
    requirementsOf(pod.spec as PodSpec).filter(({ requests = {} }) =>
      shortages.some(({ resource }) => resource in requests),
    ).length > 1;
  return [
    {
      kind: 'requests',
      extra: cut * 10 + (cut > 0.5 ? LARGE_FIX_SIZE : 0),
      text: `ask for ${formatList(texts)}`,
      caveat: isShared ? "That's the total for the Pod, including sidecars and init containers." : undefined,
      pod: lowered,
    },
  ];
}

const parse = (resource: string, quantity = '0'): number =>
  resource === 'cpu' ? quantityMillis(quantity) : quantityValue(quantity);

const requirementsOf = (spec: PodSpec): ResourceRequirements[] =>
  [spec, ...spec.containers, ...(spec.initContainers ?? [])].flatMap(({ resources }) => resources ?? []);

/** Lowers the largest requests until the Pod needs no more than `total`. */
function capRequests(pod: ReadonlyPod, resource: string, total: number): ReadonlyPod {
  const withCap = (cap: number): ReadonlyPod =>
    withSpec(pod, (spec) => {
      for (const { requests, limits } of requirementsOf(spec)) {
        const most =
          requests === spec.resources?.requests ? total - parse(resource, spec.overhead?.[resource]) : cap;
        if (!requests || parse(resource, requests[resource]) <= most) continue;
        requests[resource] = formatResourceQuantity(resource, most);
        // For GPUs and huge pages, the limit has to equal the request.
        if (limits && isScalarResource(resource)) limits[resource] = requests[resource];
      }
    });
  const unit = resource.startsWith('hugepages-') ? quantityValue(resource.slice('hugepages-'.length)) : 1;
  let [fits, tooMuch] = [0, Math.min(Math.floor(total / unit) + 1, Number.MAX_SAFE_INTEGER)];
  while (tooMuch - fits > 1) {
    const middle = fits + Math.floor((tooMuch - fits) / 2);
    if ((podRequests(withCap(middle * unit), { podLevel: false }).get(resource) ?? 0) <= total) fits = middle;
    else tooMuch = middle;
  }
  return withCap(fits * unit);
}
