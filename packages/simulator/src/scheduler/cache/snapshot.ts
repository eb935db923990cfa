import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';

/** `Snapshot.changes` is cleared when its length exceeds both this number and the number of nodes. */
const CHANGES_MIN = 1_024;

/**
 * A copy of the node list that stays the same while the scheduler picks a node for one Pod.
 * The list alternates between zones: a node from zone A, one from zone B, then A again.
 * Source: backend/cache/snapshot.go, 1.36.4.
 */
export class Snapshot {
  #list: NodeInfo[] = [];
  /** The nodes' names, in order. The array is replaced whenever the order changes. */
  names: readonly string[] = [];
  /** A version that goes up when the node order changes or `changes` is cleared. It invalidates caches. */
  order = 0;
  /** A log of the nodes that have changed, as indexes into `list`. The oldest change is first. */
  readonly changes: number[] = [];
  readonly #index = new Map<string, number>();
  #withAffinity: readonly NodeInfo[] | undefined;
  #withRequiredAntiAffinity: readonly NodeInfo[] | undefined;
  /** Increases when a node is added or removed, and when a node's images change. */
  imagesVersion = 0;

  get list(): readonly NodeInfo[] {
    return this.#list;
  }

  get(name: string): NodeInfo | undefined {
    return this.#list[this.#index.get(name) ?? -1];
  }

  get withAffinity(): readonly NodeInfo[] {
    this.#withAffinity ??= this.#list.filter((node) => node.podsWithAffinity.length > 0);
    return this.#withAffinity;
  }

  get withRequiredAntiAffinity(): readonly NodeInfo[] {
    this.#withRequiredAntiAffinity ??= this.#list.filter(
      (node) => node.podsWithRequiredAntiAffinity.length > 0,
    );
    return this.#withRequiredAntiAffinity;
  }

  /** Replaces all nodes, after the set of nodes or their order has changed. */
  reset(nodes: NodeInfo[]): void {
    this.#list = nodes;
    this.names = nodes.map(({ name }) => name);
    this.#index.clear();
    for (const [position, node] of nodes.entries()) {
      this.#index.set(node.name, position);
      node.position = position;
    }
    this.#forgetChanges();
    this.#withAffinity = undefined;
    this.#withRequiredAntiAffinity = undefined;
  }

  /** Replaces one node that has changed. */
  replace(node: NodeInfo): void {
    const position = this.#index.get(node.name);
    if (position === undefined) return;
    const before = this.#list[position] as NodeInfo;
    this.#list[position] = node;
    node.position = position;
    if (this.changes.length > Math.max(CHANGES_MIN, this.#list.length)) this.#forgetChanges();
    this.changes.push(position);
    if (before.podsWithAffinity.length + node.podsWithAffinity.length > 0) this.#withAffinity = undefined;
    if (before.podsWithRequiredAntiAffinity.length + node.podsWithRequiredAntiAffinity.length > 0)
      this.#withRequiredAntiAffinity = undefined;
  }

  #forgetChanges(): void {
    this.order++;
    this.changes.length = 0;
  }
}
