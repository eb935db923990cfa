import type { Tally } from '../../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import { PerNodeCache } from './kept-by-node.ts';
import { RecentlyUsed } from './recently-used.ts';

/** Implements `handle.tally`, with which plugins count Pods across nodes. This version has no cache. */
export function countAllNodes<T>({ start, count }: Omit<Tally<T>, 'key'>, nodes: readonly NodeInfo[]): T {
  const counts = start();
  for (const node of nodes) count(counts, node, 1);
  return counts;
}

/** Implements `handle.tally` with a cache, so that only the nodes that have changed are counted again. */
export function createTallyCache(snapshot: Snapshot): <T>(tally: Tally<T>) => T {
  const cache = new RecentlyUsed<CachedTally<unknown>>();
  return <T>(tally: Tally<T>): T => {
    const entry = cache.get(tally.key, () => new CachedTally<unknown>(tally as Tally<unknown>));
    entry.update(snapshot);
    return entry.counts(snapshot.list) as T;
  };
}

class CachedTally<T> extends PerNodeCache {
  readonly #tally: Tally<T>;
  /** Each node as it was last counted, so that its old share of the counts can be removed when it changes. */
  #counted: NodeInfo[] = [];
  #counts: T | undefined;

  constructor(tally: Tally<T>) {
    super();
    this.#tally = tally;
  }

  counts(nodes: readonly NodeInfo[]): T {
    if (this.#counts === undefined) {
      this.#counts = countAllNodes(this.#tally, nodes);
      this.#counted = [...nodes];
    }
    return this.#counts;
  }

  protected nodesReplaced(): void {
    this.#counts = undefined;
  }

  protected nodeChanged(position: number, nodes: readonly NodeInfo[]): void {
    const [before, after] = [this.#counted[position], nodes[position]];
    if (this.#counts === undefined || !before || !after || before === after) return;
    // A change to the Node object can add or remove a topology domain, such as a zone. Count all nodes again.
    if (before.node !== after.node) return this.nodesReplaced();
    this.#tally.count(this.#counts, before, -1);
    this.#tally.count(this.#counts, after, 1);
    this.#counted[position] = after;
  }
}
