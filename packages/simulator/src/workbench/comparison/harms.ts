/** Finds problems that an app only has with the reader's rule, even if they're too rare to be significant. */
import type { Comparison, DayOutcome } from './comparison.ts';
import { appsInOneZone, zoneOf } from './figures.ts';
import type { MetricKey } from './metrics.ts';

export interface Harm {
  readonly app: string;
  readonly kind: 'no node' | 'one zone';
  readonly days: number;
  /** The metrics that count this problem. */
  readonly figures: readonly MetricKey[];
}

type Hit = readonly [app: string, figure: MetricKey];

/**
 * "One zone" is only reported from this many days, because even a rule that only breaks ties can cause it
 * once.
 */
const ONE_ZONE_DAYS_MIN = 2;

/**
 * Returns the problems, most frequent first. Checks each app, because in a total one app's gain can hide
 * another's loss.
 */
export function findHarms(comparison: Comparison): Harm[] {
  const { nodes, pods, days } = comparison;
  const onlyWithRule = (kind: Harm['kind'], hitsOf: (outcome: DayOutcome) => Hit[]): Harm[] => {
    const affectedWithoutRule = new Set(days.flatMap((day) => hitsOf(day.without).map(([app]) => app)));
    const byApp = new Map<string, { days: Set<number>; figures: Set<MetricKey> }>();
    for (const [number, day] of days.entries())
      for (const [app, figure] of hitsOf(day.with)) {
        if (affectedWithoutRule.has(app)) continue;
        const seen = byApp.get(app) ?? { days: new Set<number>(), figures: new Set<MetricKey>() };
        byApp.set(app, { days: seen.days.add(number), figures: seen.figures.add(figure) });
      }
    return [...byApp].map(([app, seen]) => ({ app, kind, days: seen.days.size, figures: [...seen.figures] }));
  };
  const unplaced = onlyWithRule('no node', ({ places }) =>
    places.flatMap((place, at): Hit[] => (typeof place === 'number' ? [] : [[pods[at]?.app ?? '', place]])),
  );
  const inOneZone =
    new Set(nodes.map(zoneOf)).size > 1
      ? onlyWithRule('one zone', ({ places }) =>
          appsInOneZone(comparison, places).map((app) => [app, 'zones']),
        )
      : [];
  return [...unplaced, ...inOneZone.filter((harm) => harm.days >= ONE_ZONE_DAYS_MIN)].sort(
    (a, b) => b.days - a.days,
  );
}
