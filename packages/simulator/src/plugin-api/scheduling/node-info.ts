/** The scheduler's data about nodes and Pods. Source: framework/types.go, 1.36.4. */

import type { Node, Taint } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { Labels } from '../../api/selectors.ts';
import { type AffinityTerms, affinityTermsOf } from './affinity-terms.ts';
import { allocatableOf, nonZeroPodRequests, podRequests, type Requests, Resource } from './pod-requests.ts';
import type { ReadonlyPod } from './readonly-pod.ts';

/** A Pod with its requests and affinity terms, which the scheduler calculates only once. */
export interface PodInfo {
  readonly pod: ReadonlyPod;
  readonly requests: Requests;
  readonly nonZeroRequests: Requests;
  readonly terms: AffinityTerms;
}

/** Caches each Pod's PodInfo. Only frozen Pod objects are cached, because they can't change. */
const podInfoCache = new WeakMap<ReadonlyPod, PodInfo>();

/** Calculates a Pod's requests and affinity terms. */
export function podInfoOf(pod: ReadonlyPod): PodInfo {
  const cached = podInfoCache.get(pod);
  if (cached) return cached;
  const requests = podRequests(pod);
  const nonZeroRequests = nonZeroPodRequests(pod, requests);
  const info = { pod, requests, nonZeroRequests, terms: affinityTermsOf(pod) };
  if (Object.isFrozen(pod)) podInfoCache.set(pod, info);
  return info;
}

/** An image's size in bytes, and the names of the nodes that have the image. */
export interface ImageState {
  readonly bytes: number;
  readonly nodes: Set<string>;
}

/** The host ports that are in use on a node, grouped by IP address. */
export class HostPorts {
  readonly #byAddress = new Map<string, Set<string>>();

  add({ address, protocol, port }: HostPort): void {
    const ports = this.#byAddress.get(address) ?? new Set();
    ports.add(`${protocol} ${port}`);
    this.#byAddress.set(address, ports);
  }

  /** Whether the port is in use. A port on 0.0.0.0 conflicts with the same port on any address. */
  conflicts({ address, protocol, port }: HostPort): boolean {
    const key = `${protocol} ${port}`;
    if (address !== ALL_ADDRESSES)
      return Boolean(this.#byAddress.get(ALL_ADDRESSES)?.has(key) || this.#byAddress.get(address)?.has(key));
    for (const ports of this.#byAddress.values()) if (ports.has(key)) return true;
    return false;
  }

  /** @internal */
  clone(): HostPorts {
    const copy = new HostPorts();
    for (const [address, ports] of this.#byAddress) copy.#byAddress.set(address, new Set(ports));
    return copy;
  }
}

/** A container's `hostPort`: a port on the node itself. */
export interface HostPort {
  readonly address: string;
  readonly protocol: string;
  readonly port: number;
}

const ALL_ADDRESSES = '0.0.0.0';

/** The host ports of a Pod's containers and sidecars. Source: scheduler/util, `GetHostPorts`. */
export function hostPortsOf(pod: ReadonlyPod): HostPort[] {
  const sidecars = (pod.spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  return [...pod.spec.containers, ...sidecars].flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort, hostIP, protocol }) =>
      hostPort ? [{ address: hostIP || ALL_ADDRESSES, protocol: protocol || 'TCP', port: hostPort }] : [],
    ),
  );
}

const noTaints: readonly DeepReadonly<Taint>[] = [];
const noLabels: Labels = Object.freeze({});

/** A node as the scheduler sees it: the Node object, its Pods, and the sum of their requests. */
export class NodeInfo {
  readonly name: string;
  /** The Node object. */
  node: DeepReadonly<Node>;
  labels: Labels = noLabels;
  taints: readonly DeepReadonly<Taint>[] = noTaints;
  /** The Pods on the node, including those that are about to be bound to it. */
  readonly pods: ReadonlyPod[] = [];
  /** The PodInfo of each Pod in `pods`, in the same order. */
  readonly podInfos: PodInfo[] = [];
  /** The Pods that have affinity or anti-affinity to other Pods. */
  podsWithAffinity: PodInfo[] = [];
  podsWithRequiredAntiAffinity: PodInfo[] = [];
  allocatable: Resource = new Resource();
  /** The sum of what the Pods request. */
  requested: Resource = new Resource();
  /** Like `requested`, but used for scoring. A missing request counts as 100m of CPU or 200 MiB of memory. */
  nonZeroRequested: Resource = new Resource();
  /** The images on the node, by name. An image with several names has one entry per name. */
  images: ReadonlyMap<string, ImageState> = new Map();
  /**
   * The node's index in the scheduler's snapshot. It's -1 in a copy of a NodeInfo, such as the copy on which
   * preemption tries removing Pods.
   * @internal
   */
  position = -1;
  #usedPorts: HostPorts | undefined;

  constructor(node: DeepReadonly<Node>, allocatable?: Resource) {
    this.name = node.metadata.name ?? '';
    this.node = node;
    this.setNode(node, allocatable);
  }

  /** @internal */
  setNode(node: DeepReadonly<Node>, allocatable = allocatableOf(node.status?.allocatable)): void {
    this.node = node;
    this.labels = node.metadata.labels ?? noLabels;
    this.taints = node.spec?.taints ?? noTaints;
    this.allocatable = allocatable;
  }

  get usedPorts(): HostPorts {
    if (!this.#usedPorts) {
      this.#usedPorts = new HostPorts();
      for (const pod of this.pods) for (const port of hostPortsOf(pod)) this.#usedPorts.add(port);
    }
    return this.#usedPorts;
  }

  /** @internal */
  addPod(info: PodInfo): void {
    this.pods.push(info.pod);
    this.podInfos.push(info);
    if (hasAffinity(info)) this.podsWithAffinity.push(info);
    if (info.terms.requiredAntiAffinity.length > 0) this.podsWithRequiredAntiAffinity.push(info);
    this.#count(info, 1);
  }

  /**
   * Removes a Pod by its uid. As in kube-scheduler, the last Pod takes its place in the list.
   * @internal
   */
  removePod(pod: ReadonlyPod): boolean {
    const index = this.pods.findIndex((other) => other.metadata.uid === pod.metadata.uid);
    const info = this.podInfos[index];
    if (!info) return false;
    this.pods[index] = this.pods.at(-1) ?? pod;
    this.podInfos[index] = this.podInfos.at(-1) ?? info;
    this.pods.pop();
    this.podInfos.pop();
    this.podsWithAffinity = this.podsWithAffinity.filter((other) => other !== info);
    this.podsWithRequiredAntiAffinity = this.podsWithRequiredAntiAffinity.filter((other) => other !== info);
    this.#count(info, -1);
    return true;
  }

  /** @internal */
  clone(): NodeInfo {
    const copy = new NodeInfo(this.node, this.allocatable);
    copy.pods.push(...this.pods);
    copy.podInfos.push(...this.podInfos);
    copy.podsWithAffinity = [...this.podsWithAffinity];
    copy.podsWithRequiredAntiAffinity = [...this.podsWithRequiredAntiAffinity];
    copy.requested = this.requested.clone();
    copy.nonZeroRequested = this.nonZeroRequested.clone();
    copy.images = this.images;
    return copy;
  }

  #count(info: PodInfo, sign: 1 | -1): void {
    this.requested.add(info.requests, sign);
    this.nonZeroRequested.milliCpu += sign * (info.nonZeroRequests.get('cpu') ?? 0);
    this.nonZeroRequested.memory += sign * (info.nonZeroRequests.get('memory') ?? 0);
    this.#usedPorts = undefined;
  }
}

const hasAffinity = ({ terms }: PodInfo): boolean =>
  terms.requiredAffinity.length > 0 ||
  terms.requiredAntiAffinity.length > 0 ||
  terms.preferredAffinity.length > 0 ||
  terms.preferredAntiAffinity.length > 0;
