/** How much of a resource a node is missing. CPU is counted in thousandths, as in the scheduler. */
import { binaryMultiples } from '@one-pod/simulator/api/quantities.ts';
import type { NodeInfo } from '@one-pod/simulator/plugin-api/scheduling/node-info.ts';
import { podRequests, type Resource } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code } from '../words.ts';
import { insufficientResources } from './messages/refusals.ts';

export interface Shortage {
  readonly resource: string;
  readonly needed: number;
  /** The amount that's still available. Negative if the node is overcommitted. */
  readonly free: number;
}

const MEBIBYTE = 1_048_576;

export const shortagesOf = (pod: ReadonlyPod, node: NodeInfo, reasons: readonly string[]): Shortage[] =>
  insufficientResources(reasons).map((resource) => ({
    resource,
    needed: podRequests(pod).get(resource) ?? 0,
    free: amountIn(node.allocatable, resource) - amountIn(node.requested, resource),
  }));

/** Returns the fraction of the request that doesn't fit, for the worst of the shortages. */
export const missingShare = (shortages: readonly Shortage[]): number =>
  Math.max(0, ...shortages.map(({ needed, free }) => 1 - free / needed));

export function amountIn({ milliCpu, memory, ephemeralStorage, scalar }: Resource, resource: string): number {
  if (resource === 'cpu') return milliCpu;
  if (resource === 'memory') return memory;
  return resource === 'ephemeral-storage' ? ephemeralStorage : (scalar.get(resource) ?? 0);
}

const isBytes = (resource: string): boolean => /^(?:memory$|ephemeral-storage$|hugepages-)/.test(resource);

/** Rounds down to an amount that someone would write in a manifest. */
export const roundedDown = (resource: string, amount: number): number =>
  isBytes(resource) && amount > MEBIBYTE ? amount - (amount % MEBIBYTE) : Math.max(0, amount);

/** Formats an amount as an exact quantity, such as `1.2` or `1.5Gi`. */
export function formatResourceQuantity(resource: string, amount: number): string {
  if (resource === 'cpu') return String(amount / 1000);
  const units = isBytes(resource) ? Object.entries({ ...binaryMultiples, M: 1e6, G: 1e9 }) : [];
  const [suffix, size] = units
    .sort((a, b) => b[1] - a[1])
    .find(([, unit]) => amount >= unit && amount % (unit / 2) === 0) ?? ['', 1];
  return `${amount / size}${suffix}`;
}

export function resourceName(resource: string): string {
  if (resource === 'cpu') return 'CPU';
  return resource === 'memory' || resource === 'ephemeral-storage'
    ? resource.replace('-', ' ')
    : code(resource);
}

/** Formats an amount with its resource, such as "2 CPUs" or "1Gi of memory". */
export function formatAmount(resource: string, amount: number): string {
  const quantity = formatResourceQuantity(resource, amount);
  if (amount === 0) return `no ${resourceName(resource)}`;
  if (resource === 'cpu') return `${quantity} CPU${quantity === '1' ? '' : 's'}`;
  return `${quantity} ${isBytes(resource) ? 'of ' : ''}${resourceName(resource)}`;
}
