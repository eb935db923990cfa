/**
 * Calculates a Pod's requests, in this order:
 * 1. Add up the requests of the containers and sidecars.
 * 2. Make a separate sum for each init container: its requests plus those of the sidecars that start earlier.
 * 3. For each resource, take the largest of these sums.
 * 4. If the Pod has Pod-level requests (`spec.resources`), use those amounts instead.
 * 5. Add `spec.overhead`.
 * Source: k8s.io/component-helpers/resource, `PodRequests`, 1.36.4.
 */

import type { Container, ContainerStatus } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { quantityMillis, quantityValue } from '../../api/quantities.ts';
import type { ReadonlyPod } from './readonly-pod.ts';

/** Amounts of resources. CPU is in thousandths of a core, and everything else is in whole units, such as bytes. */
export class Resource {
  milliCpu = 0;
  memory = 0;
  ephemeralStorage = 0;
  allowedPodNumber = 0;
  /** Other resources by name, such as GPUs or huge pages. */
  readonly scalar: Map<string, number> = new Map();

  /** Adds a list of requests, or subtracts it if `sign` is -1. Source: framework/types.go, `Resource.Add`. */
  add(requests: Requests, sign = 1): void {
    for (const [name, amount] of requests) {
      const value = sign * amount;
      if (name === 'cpu') this.milliCpu += value;
      else if (name === 'memory') this.memory += value;
      else if (name === 'ephemeral-storage') this.ephemeralStorage += value;
      else if (name === 'pods') this.allowedPodNumber += value;
      else if (isScalarResource(name)) this.scalar.set(name, (this.scalar.get(name) ?? 0) + value);
    }
  }

  clone(): Resource {
    const copy = new Resource();
    copy.milliCpu = this.milliCpu;
    copy.memory = this.memory;
    copy.ephemeralStorage = this.ephemeralStorage;
    copy.allowedPodNumber = this.allowedPodNumber;
    for (const [name, amount] of this.scalar) copy.scalar.set(name, amount);
    return copy;
  }
}

/** Amounts by resource name. CPU is in thousandths of a core, and other resources are in whole units. */
export type Requests = ReadonlyMap<string, number>;
type RequestsDraft = Map<string, number>;

/** What a Pod requests, in the same units as `node.requested`. For other resources, call `get(name)`. */
export interface PodRequests extends Requests {
  /** The requested CPU, in thousandths of a core, or 0. */
  readonly milliCpu: number;
  /** The requested memory, in bytes, or 0. */
  readonly memory: number;
}

/** Implements PodRequests with fields, because a spread and `JSON.stringify` would leave out getters. */
class RequestTotals extends Map<string, number> implements PodRequests {
  milliCpu = 0;
  memory = 0;
}

/** Scoring uses these CPU and memory requests if a container sets none. Source: scheduler/util. */
const nonZeroDefaults: Requests = new Map([
  ['cpu', 100],
  ['memory', 200 * 1_024 * 1_024],
]);

export interface PodRequestsOptions {
  /** Default requests. If a container has no request for one of these resources, the default is used. */
  readonly missing?: Requests;
  /** Whether Pod-level requests replace the sum of the containers' requests. The default is true. */
  readonly podLevel?: boolean;
}

/** A Pod's total requests. In the simple case, that's the sum of its containers' requests. */
export function podRequests(pod: ReadonlyPod, options: PodRequestsOptions = {}): PodRequests {
  const { spec } = pod;
  const { missing, podLevel = true } = options;
  const total = new RequestTotals();
  const sidecars: RequestsDraft = new Map();
  const init: RequestsDraft = new Map();
  for (const container of spec.containers) add(total, requestsOf(pod, container, missing));
  for (const container of spec.initContainers ?? []) {
    const requests = requestsOf(pod, container, missing);
    if (container.restartPolicy === 'Always') {
      add(total, requests);
      add(sidecars, requests);
      raise(init, sidecars);
    } else {
      const alone = new Map(requests);
      add(alone, sidecars);
      raise(init, alone);
    }
  }
  raise(total, init);
  for (const [name, amount] of parse(spec.resources?.requests)) {
    if (podLevel && isPodLevelResource(name)) total.set(name, amount);
  }
  add(total, parse(spec.overhead));
  total.milliCpu = total.get('cpu') ?? 0;
  total.memory = total.get('memory') ?? 0;
  return total;
}

/** A Pod's requests as used for scoring. A missing request counts as 100m of CPU or 200 MiB of memory. */
export function nonZeroPodRequests(pod: ReadonlyPod, requests: Requests = podRequests(pod)): Requests {
  if (!Object.keys(pod.spec.resources?.requests ?? {}).some(isPodLevelResource))
    return podRequests(pod, { missing: nonZeroDefaults });
  const missing = new Map([...nonZeroDefaults].filter(([name]) => !requests.get(name)));
  return missing.size === 0 ? requests : podRequests(pod, { missing });
}

/** The resource requests that NodeResourcesFit uses for scoring. Ignores the Pod's own `spec.resources`. */
export const scoredPodRequests = (pod: ReadonlyPod): Requests =>
  podRequests(pod, { missing: nonZeroDefaults, podLevel: false });

/**
 * A container's requests. During a resize, the container's spec and status can show different amounts. The
 * larger amount counts.
 */
function requestsOf(pod: ReadonlyPod, container: DeepReadonly<Container>, missing?: Requests): Requests {
  const { containerStatuses, initContainerStatuses } = pod.status ?? {};
  const isOwn = ({ name }: DeepReadonly<ContainerStatus>): boolean => name === container.name;
  const sidecarStatuses = container.restartPolicy === 'Always' ? initContainerStatuses : undefined;
  const status = containerStatuses?.find(isOwn) ?? sidecarStatuses?.find(isOwn);
  let requests = parse(container.resources?.requests);
  if (status?.resources) {
    if (isResizeInfeasible(pod)) requests = new Map();
    raise(requests, parse(status.resources.requests));
    raise(requests, parse(status.allocatedResources));
  }
  if (missing) for (const [name, amount] of missing) if (!requests.has(name)) requests.set(name, amount);
  return requests;
}

const isResizeInfeasible = (pod: ReadonlyPod): boolean =>
  pod.status?.conditions?.some(
    ({ type, reason }) => type === 'PodResizePending' && reason === 'Infeasible',
  ) ?? false;

function parse(list: Readonly<Record<string, string>> | undefined): RequestsDraft {
  const requests: RequestsDraft = new Map();
  for (const name in list) {
    const quantity = list[name] ?? '0';
    requests.set(name, name === 'cpu' ? quantityMillis(quantity) : quantityValue(quantity));
  }
  return requests;
}

function add(total: RequestsDraft, requests: Requests): void {
  for (const [name, amount] of requests) total.set(name, (total.get(name) ?? 0) + amount);
}

/** Raises each resource in `total` to at least its amount in `requests`. */
function raise(total: RequestsDraft, requests: Requests): void {
  for (const [name, amount] of requests) total.set(name, Math.max(total.get(name) ?? 0, amount));
}

const isPodLevelResource = (name: string): boolean =>
  name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');

/** Whether the scheduler tracks this resource in `Resource.scalar`, as it does GPUs and huge pages. */
export const isScalarResource = (name: string): boolean =>
  isExtendedResource(name) ||
  name.startsWith('hugepages-') ||
  name.includes('kubernetes.io/') ||
  name.startsWith('attachable-volumes-');

/** Whether a resource is defined outside Kubernetes, such as `example.com/gpu`. */
export const isExtendedResource = (name: string): boolean =>
  name.includes('/') && !name.includes('kubernetes.io/') && !name.startsWith('requests.');

export function allocatableOf(list: Readonly<Record<string, string>> | undefined): Resource {
  const resource = new Resource();
  resource.add(parse(list));
  return resource;
}
