/**
 * The scheduler's cache of nodes and their Pods. Once the scheduler picks a node, it counts the Pod there
 * without waiting for the API server. Such a Pod is "assumed" until the watch confirms it or the binding
 * fails. Source: pkg/scheduler/backend/cache, cache.go and node_tree.go, 1.36.4.
 */

import type { Node } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../api/object.ts';
import { type ImageState, NodeInfo, type PodInfo, podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Snapshot } from './snapshot.ts';

interface CachedPod {
  info: PodInfo;
  nodeName: string;
  assumed: boolean;
}

export class SchedulerCache {
  readonly snapshot: Snapshot = new Snapshot();
  readonly #nodes = new Map<string, NodeInfo>();
  /** The nodes' names by zone. Zones are in the order in which they were first seen. */
  readonly #zones = new Map<string, string[]>();
  readonly #pods = new Map<string, CachedPod>();
  readonly #images = new Map<string, ImageState>();
  #imagesVersion = 0;
  /**
   * The nodes for which the cache and the snapshot share one NodeInfo object. The cache has to copy a shared
   * NodeInfo before changing it.
   */
  readonly #shared = new Set<string>();
  readonly #changed = new Set<string>();
  #orderChanged = false;

  get nodeCount(): number {
    return this.#nodes.size;
  }

  addNode(node: DeepReadonly<Node>): void {
    const info = new NodeInfo(node);
    if (this.#nodes.has(info.name)) return this.updateNode(node);
    for (const pod of this.#pods.values()) if (pod.nodeName === info.name) info.addPod(pod.info);
    this.#nodes.set(info.name, info);
    this.#addToZone(info);
    info.images = this.#addImages(node);
    this.#orderChanged = true;
  }

  updateNode(node: DeepReadonly<Node>): void {
    const before = this.#nodes.get(node.metadata.name ?? '');
    if (!before) return this.addNode(node);
    const imagesBefore = before.node.status?.images;
    const info = this.#writable(before);
    if (zoneOf(before.node) !== zoneOf(node)) {
      this.#removeFromZone(before);
      info.setNode(node);
      this.#addToZone(info);
      this.#orderChanged = true;
    } else info.setNode(node);
    if (deepEqual(imagesBefore, node.status?.images)) return;
    this.#removeImages(info);
    info.images = this.#addImages(node);
  }

  removeNode(name: string): void {
    const info = this.#nodes.get(name);
    if (!info) return;
    this.#nodes.delete(name);
    this.#shared.delete(name);
    this.#removeFromZone(info);
    this.#removeImages(info);
    this.#orderChanged = true;
  }

  /** Adds a Pod that's bound to a node. Replaces any earlier entry for the same Pod. */
  addPod(pod: ReadonlyPod): void {
    this.removePod(pod);
    this.#place({ info: podInfoOf(pod), nodeName: pod.spec.nodeName ?? '', assumed: false });
  }

  removePod(pod: ReadonlyPod): void {
    const uid = pod.metadata.uid ?? '';
    const cached = this.#pods.get(uid);
    if (!cached) return;
    this.#pods.delete(uid);
    const node = this.#nodes.get(cached.nodeName);
    if (node) this.#writable(node).removePod(cached.info.pod);
  }

  assume(info: PodInfo, nodeName: string): void {
    this.#place({ info, nodeName, assumed: true });
  }

  /** Removes the Pod if it's only "assumed": placed on a node in this cache, but not confirmed as bound. */
  forget(pod: ReadonlyPod): void {
    if (this.isAssumed(pod)) this.removePod(pod);
  }

  isAssumed(pod: ReadonlyPod): boolean {
    return this.#pods.get(pod.metadata.uid ?? '')?.assumed ?? false;
  }

  /** Returns the cached Pod only if it has been given a node and the API server hasn't confirmed that. */
  assumed({ metadata }: ReadonlyPod): ReadonlyPod | undefined {
    const cached = this.#pods.get(metadata.uid ?? '');
    return cached?.assumed ? cached.info.pod : undefined;
  }

  /** A copy of the cache, with the nodes in the same order. */
  copy(): SchedulerCache {
    const copy = new SchedulerCache();
    for (const name of [...this.#zones.values()].flat()) {
      const info = this.#nodes.get(name);
      if (info) copy.addNode(info.node);
    }
    for (const pod of this.#pods.values()) copy.#place({ ...pod });
    return copy;
  }

  /** Updates the snapshot. It only touches the nodes that have changed since the last call. */
  updateSnapshot(): Snapshot {
    if (this.#orderChanged) {
      this.snapshot.reset(this.#order());
      for (const name of this.#nodes.keys()) this.#shared.add(name);
      this.#orderChanged = false;
    } else {
      for (const name of this.#changed) {
        const info = this.#nodes.get(name);
        if (!info) continue;
        this.snapshot.replace(info);
        this.#shared.add(name);
      }
    }
    this.#changed.clear();
    this.snapshot.imagesVersion = this.#imagesVersion;
    return this.snapshot;
  }

  #place(pod: CachedPod): void {
    this.#pods.set(pod.info.pod.metadata.uid ?? '', pod);
    const node = this.#nodes.get(pod.nodeName);
    if (node) this.#writable(node).addPod(pod.info);
  }

  #writable(info: NodeInfo): NodeInfo {
    this.#changed.add(info.name);
    if (!this.#shared.delete(info.name)) return info;
    const copy = info.clone();
    this.#nodes.set(info.name, copy);
    return copy;
  }

  /** Lists the nodes round robin: the first node of each zone, then the second of each, and so on. */
  #order(): NodeInfo[] {
    const zones = [...this.#zones.values()];
    const list: NodeInfo[] = [];
    for (let index = 0; list.length < this.#nodes.size; index++) {
      for (const zone of zones) {
        const info = this.#nodes.get(zone[index] ?? '');
        if (info) list.push(info);
      }
    }
    return list;
  }

  #addToZone(info: NodeInfo): void {
    const zone = zoneOf(info.node);
    const names = this.#zones.get(zone);
    if (names) names.push(info.name);
    else this.#zones.set(zone, [info.name]);
  }

  #removeFromZone(info: NodeInfo): void {
    const zone = zoneOf(info.node);
    const names = (this.#zones.get(zone) ?? []).filter((name) => name !== info.name);
    if (names.length > 0) this.#zones.set(zone, names);
    else this.#zones.delete(zone);
  }

  #addImages(node: DeepReadonly<Node>): ReadonlyMap<string, ImageState> {
    const images = new Map<string, ImageState>();
    this.#imagesVersion++;
    for (const { names = [], sizeBytes = 0 } of node.status?.images ?? []) {
      for (const name of names) {
        const state = this.#images.get(name) ?? { bytes: sizeBytes, nodes: new Set() };
        state.nodes.add(node.metadata.name ?? '');
        this.#images.set(name, state);
        if (!images.has(name)) images.set(name, state);
      }
    }
    return images;
  }

  #removeImages(info: NodeInfo): void {
    this.#imagesVersion++;
    for (const [name, state] of info.images) {
      state.nodes.delete(info.name);
      if (state.nodes.size === 0) this.#images.delete(name);
    }
  }
}

/** A key for the node's region and zone, or '' if it has neither. */
function zoneOf(node: DeepReadonly<Node>): string {
  const labels = node.metadata.labels ?? {};
  const label = (name: string): string =>
    labels[`topology.kubernetes.io/${name}`] ?? labels[`failure-domain.beta.kubernetes.io/${name}`] ?? '';
  const [region, zone] = [label('region'), label('zone')];
  return region === '' && zone === '' ? '' : `${region}:\u0000:${zone}`;
}
