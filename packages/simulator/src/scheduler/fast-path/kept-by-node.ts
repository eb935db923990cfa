import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { Snapshot } from '../cache/snapshot.ts';

/** A cache with one entry per node, in the same order as the scheduler's node list (`Snapshot.list`). */
export abstract class PerNodeCache {
  #order = -1;
  #changesSeen = 0;

  /** Updates the entries of the changed nodes. Resets every entry if the `changes` log has been cleared. */
  update({ order, changes, list }: Snapshot): void {
    if (order !== this.#order) this.nodesReplaced(list);
    else for (let at = this.#changesSeen; at < changes.length; at++) this.nodeChanged(changes[at] ?? 0, list);
    this.#order = order;
    this.#changesSeen = changes.length;
  }

  protected abstract nodesReplaced(nodes: readonly NodeInfo[]): void;
  protected abstract nodeChanged(position: number, nodes: readonly NodeInfo[]): void;
}
