/** What the reader's plugins did in one attempt to schedule a Pod. */
import { type Cycle, filtersPassed } from '../../../../../explain/questions/scheduling.ts';

export type ScoreEffect =
  | { readonly kind: 'equal'; readonly points: number }
  /** Without these points, `rival` would have been ahead of the winner, or level with it. Now it's `lead` behind. */
  | { readonly kind: 'decided' | 'broke a tie'; readonly rival: string; readonly lead: number }
  /** The winner would also have won without these points. */
  | { readonly kind: 'agreed' }
  | { readonly kind: 'outweighed'; readonly favorite: string };

/** Undefined if none of the reader's plugins gave scores. */
export function scoreEffectOf({ started, scored, selected }: Cycle): ScoreEffect | undefined {
  const own = scored?.data.plugins.filter(({ plugin }) => started.data.custom?.includes(plugin)) ?? [];
  if (!scored || !selected || !own[0]) return undefined;
  const { nodes, totals } = scored.data;
  if (own.every(({ normalized }) => new Set(normalized).size === 1))
    return { kind: 'equal', points: own[0].normalized[0] ?? 0 };
  const points = nodes.map((_, at) =>
    own.reduce((sum, { normalized, weight }) => sum + weight * (normalized[at] ?? 0), 0),
  );
  const winner = nodes.indexOf(selected.data.node);
  const ownLead = (at: number): number => (points[winner] ?? 0) - (points[at] ?? 0);
  const others = totals.map((total, at) => total - (points[at] ?? 0));
  const best = Math.max(...others);
  const [rival] = [...nodes.keys()]
    .filter((at) => at !== winner && others[at] === best)
    .sort((a, b) => ownLead(a) - ownLead(b));
  if (rival !== undefined) {
    const lead = (totals[winner] ?? 0) - (totals[rival] ?? 0);
    return { kind: others[winner] === best ? 'broke a tie' : 'decided', rival: nodes[rival] ?? '', lead };
  }
  const favorite = points.indexOf(Math.max(...points));
  return ownLead(favorite) === 0
    ? { kind: 'agreed' }
    : { kind: 'outweighed', favorite: nodes[favorite] ?? '' };
}

export const ruledOutByReader = ({ started, filtered }: Cycle): string[] =>
  (filtered?.data.refused ?? [])
    .flatMap(({ plugin, node }) => (started.data.custom?.includes(plugin) ? node : []))
    .sort();

/** How many nodes got as far as the reader's first filter that didn't skip the Pod. */
export function countSeenByReader(cycle: Cycle): number {
  const { plugins = [], skipped = [] } = cycle.filtered?.data ?? {};
  const at = plugins.findIndex(
    (name) => cycle.started.data.custom?.includes(name) && !skipped.includes(name),
  );
  return at < 0 ? 0 : [...filtersPassed(cycle).values()].filter((passed) => passed >= at).length;
}
