import type { Pod } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';
import { compareQuantities, isQuantity } from './quantities.ts';

/** Whether two quantities are equal, such as `1Ki` and `1024`. The Pod may not have been validated yet. */
const isSameAmount = (a: string, b: string): boolean =>
  isQuantity(a) && isQuantity(b) ? compareQuantities(a, b) === 0 : a === b;

/**
 * Computes a Pod's QoS class. It's Guaranteed if every container has CPU and memory limits that equal its requests,
 * BestEffort if no container has any such requests or limits, and Burstable otherwise.
 * Source: pkg/apis/core/v1/helper/qos `ComputePodQOS`.
 */
export function qosClass({ spec }: DeepReadonly<Pod>): string {
  const containers = [...(spec.containers ?? []), ...(spec.initContainers ?? [])];
  const cpuAndMemory = (list: Readonly<Record<string, string>> | undefined): [string, string][] =>
    Object.entries(list ?? {}).filter(
      ([name, value]) => (name === 'cpu' || name === 'memory') && !/^[+-]?0*\.?0*\D*$/.test(value),
    );
  const resources = spec.resources ? [spec.resources] : containers.map((container) => container.resources);
  const hasResources = resources.some(
    (entry) => cpuAndMemory(entry?.requests).length + cpuAndMemory(entry?.limits).length > 0,
  );
  if (!hasResources) return 'BestEffort';
  const guaranteed = resources.every((entry) => {
    const limits = cpuAndMemory(entry?.limits);
    const requests = Object.fromEntries(cpuAndMemory(entry?.requests));
    return (
      limits.length === 2 && limits.every(([name, limit]) => isSameAmount(requests[name] ?? limit, limit))
    );
  });
  return guaranteed ? 'Guaranteed' : 'Burstable';
}
