/** Works out how the reader's plugins affected one attempt to schedule a Pod. */
import { filtersPassed, type SchedulingCycle } from '../../../../../explain/questions/scheduling.ts';

export type ScoreEffect =
  | { readonly kind: 'equal'; readonly points: number }
  /**
   * Without the scores from the reader's plugins, the node `rival` would have beaten or tied the winner. With
   * them, it's `lead` points behind.
   */
  | { readonly kind: 'decided' | 'broke a tie'; readonly rival: string; readonly lead: number }
  /** The same node would have won without the reader's plugins. */
  | { readonly kind: 'agreed' }
  | { readonly kind: 'outweighed'; readonly favorite: string };

/** Returns how the reader's Score plugins affected the choice of node, or undefined if none of them ran. */
export function readScoreEffect({ started, scored, selected }: SchedulingCycle): ScoreEffect | undefined {
  const readerPlugins =
    scored?.data.plugins.filter(({ plugin }) => started.data.custom?.includes(plugin)) ?? [];
  if (!scored || !selected || !readerPlugins[0]) return undefined;
  const { nodes, totals } = scored.data;
  if (readerPlugins.every(({ normalized }) => new Set(normalized).size === 1))
    return { kind: 'equal', points: readerPlugins[0].normalized[0] ?? 0 };
  const points = nodes.map((_, at) =>
    readerPlugins.reduce((sum, { normalized, weight }) => sum + weight * (normalized[at] ?? 0), 0),
  );
  const winner = nodes.indexOf(selected.data.node);
  const leadFromReader = (at: number): number => (points[winner] ?? 0) - (points[at] ?? 0);
  const builtInTotals = totals.map((total, at) => total - (points[at] ?? 0));
  const best = Math.max(...builtInTotals);
  const [rival] = [...nodes.keys()]
    .filter((at) => at !== winner && builtInTotals[at] === best)
    .sort((a, b) => leadFromReader(a) - leadFromReader(b));
  if (rival !== undefined) {
    const lead = (totals[winner] ?? 0) - (totals[rival] ?? 0);
    return {
      kind: builtInTotals[winner] === best ? 'broke a tie' : 'decided',
      rival: nodes[rival] ?? '',
      lead,
    };
  }
  const favorite = points.indexOf(Math.max(...points));
  return leadFromReader(favorite) === 0
    ? { kind: 'agreed' }
    : { kind: 'outweighed', favorite: nodes[favorite] ?? '' };
}

export const ruledOutByReader = ({ started, filtered }: SchedulingCycle): string[] =>
  (filtered?.data.refused ?? [])
    .flatMap(({ plugin, node }) => (started.data.custom?.includes(plugin) ? node : []))
    .sort();

/** Counts the nodes that reached the reader's first Filter plugin, ignoring plugins that skipped the Pod. */
export function countSeenByReader(cycle: SchedulingCycle): number {
  const { plugins = [], skipped = [] } = cycle.filtered?.data ?? {};
  const at = plugins.findIndex(
    (name) => cycle.started.data.custom?.includes(name) && !skipped.includes(name),
  );
  return at < 0 ? 0 : [...filtersPassed(cycle).values()].filter((passed) => passed >= at).length;
}
