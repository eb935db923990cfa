import type { Diagnosis } from '../../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { Status } from '../../plugin-api/scheduling/status.ts';
import type { EventData } from '../../trace/events.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import type { ScoreTable } from '../framework/score-table.ts';
import type { NodeRefusal } from '../trace-events.ts';
import { lazy, nameList } from './compact-lists.ts';

type Filtered = EventData['nodes.filtered'];
type Search = Omit<Filtered, 'feasible' | 'refused'>;

export const filteredEvent = (
  search: Search,
  snapshot: Snapshot,
  feasible: readonly NodeInfo[],
  diagnosis: Diagnosis,
): Filtered => filtered(search, nameList(snapshot, feasible), refusals(diagnosis));

/**
 * Builds the `nodes.filtered` trace event. This function is separate from `filteredEvent` so that the
 * getters' closures don't keep the large `snapshot` in memory.
 */
const filtered = (
  search: Search,
  names: () => readonly string[],
  refused: () => NodeRefusal[],
): Filtered => ({
  ...search,
  get feasible() {
    return names();
  },
  get refused() {
    return refused();
  },
});

export function scoredEvent(pod: string, scores: ScoreTable): EventData['nodes.scored'] {
  const totals = lazy(() => Array.from(scores.totals));
  return {
    pod,
    get nodes() {
      return scores.nodes;
    },
    plugins: scores.plugins,
    get totals() {
      return totals();
    },
  };
}

/** Returns a function that lists the rejected nodes. Copies `nodeToStatus` now: preemption may change it. */
function refusals({ nodeToStatus }: Diagnosis): () => NodeRefusal[] {
  const nodes = [...nodeToStatus.nodes.keys()];
  const statuses = deduplicate([...nodeToStatus.nodes.values()]);
  return lazy(() =>
    statuses.map(({ plugin, code, reasons }, index) => ({ node: nodes[index] ?? '', plugin, code, reasons })),
  );
}

/** Replaces equal Statuses with one shared object, to save memory. */
function deduplicate(statuses: readonly Status[]): Status[] {
  const lastOf = new Map<string, Status>();
  return statuses.map((status) => {
    const last = lastOf.get(status.plugin);
    if (last?.code === status.code && last.message === status.message) return last;
    lastOf.set(status.plugin, status);
    return status;
  });
}
