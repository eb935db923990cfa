/**
 * The fast path of a scheduling cycle. It caches the built-in plugins' answers, and only asks again about nodes that
 * have changed. It has no scheduling rules of its own, so every answer comes from a plugin. A custom plugin is
 * never cached, even if it replaces a built-in one. See docs/decisions/030-scheduler-fast-path.md.
 */
import type { AnyPlugin } from '../../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import type { ProfilePlugin } from '../framework/extension-points.ts';
import { RawScoreColumn, Refusals, VerdictColumn } from './columns.ts';
import { type Fragment, fragmentsOf } from './fragments.ts';
import type { PerNodeCache } from './kept-by-node.ts';
import { RecentlyUsed } from './recently-used.ts';

/**
 * Returns a plugin's cached answers for a Pod. Two Pods share these answers if they're equal in all fields
 * that the plugin reads.
 */
type Cached<T> = (pod: ReadonlyPod) => T;

export class FastPath {
  readonly #verdicts = new Map<AnyPlugin, Cached<VerdictColumn>>();
  readonly #scores = new Map<AnyPlugin, Cached<RawScoreColumn>>();
  readonly #normalizedByValue = new Set<AnyPlugin>();

  constructor(snapshot: Snapshot, plugins: readonly ProfilePlugin[]) {
    for (const { plugin, builtIn } of plugins) {
      const fragments = builtIn ? fragmentsOf[plugin.name] : undefined;
      if (!fragments) continue;
      const { filter, score, normalizesByValue } = fragments;
      const refusals = new Refusals();
      const newVerdicts = (): VerdictColumn => new VerdictColumn(refusals);
      const newScores = (): RawScoreColumn => new RawScoreColumn();
      if (filter) this.#verdicts.set(plugin, cached(snapshot, filter, newVerdicts));
      if (score) this.#scores.set(plugin, cached(snapshot, score, newScores));
      if (normalizesByValue) this.#normalizedByValue.add(plugin);
    }
  }

  /** The plugin's cached Filter results for this Pod, or undefined if the plugin can't be cached. */
  verdicts(plugin: AnyPlugin, pod: ReadonlyPod): VerdictColumn | undefined {
    return this.#verdicts.get(plugin)?.(pod);
  }

  /** The plugin's cached scores for this Pod, or undefined if the plugin can't be cached. */
  scores(plugin: AnyPlugin, pod: ReadonlyPod): RawScoreColumn | undefined {
    return this.#scores.get(plugin)?.(pod);
  }

  /** Whether duplicate scores can be dropped before calling NormalizeScore: [5, 5, 9] becomes [5, 9]. */
  normalizesByValue(plugin: AnyPlugin): boolean {
    return this.#normalizedByValue.has(plugin);
  }
}

function cached<T extends PerNodeCache>(snapshot: Snapshot, fragmentOf: Fragment, make: () => T): Cached<T> {
  const columns = new RecentlyUsed<T>();
  return (pod) => {
    const column = columns.get(fragmentOf(pod, snapshot), make);
    column.update(snapshot);
    return column;
  };
}
