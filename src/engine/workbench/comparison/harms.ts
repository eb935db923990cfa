/** What only happens to an app with the reader's rule. It matters even if it's too rare to rule out chance. */
import type { Comparison, DayOutcome } from './comparison.ts';
import { appsInOneZone, zoneOf } from './figures.ts';
import type { MetricKey } from './metrics.ts';

export interface Harm {
  readonly app: string;
  readonly kind: 'no node' | 'one zone';
  readonly days: number;
  /** The rows of the table that count it. */
  readonly figures: readonly MetricKey[];
}

type Hit = readonly [app: string, figure: MetricKey];

/** Even a rule that only breaks ties can put some app in one zone once. */
const ONE_ZONE_DAYS_MIN = 2;

/** It goes by app, because one app's gain can hide another's loss. The most frequent come first. */
export function harmsOf(comparison: Comparison): Harm[] {
  const { nodes, pods, days } = comparison;
  const onlyWithRule = (kind: Harm['kind'], hitsOf: (outcome: DayOutcome) => Hit[]): Harm[] => {
    const anyway = new Set(days.flatMap((day) => hitsOf(day.without).map(([app]) => app)));
    const found = new Map<string, { days: Set<number>; figures: Set<MetricKey> }>();
    for (const [number, day] of days.entries())
      for (const [app, figure] of hitsOf(day.with)) {
        if (anyway.has(app)) continue;
        const seen = found.get(app) ?? { days: new Set<number>(), figures: new Set<MetricKey>() };
        found.set(app, { days: seen.days.add(number), figures: seen.figures.add(figure) });
      }
    return [...found].map(([app, seen]) => ({ app, kind, days: seen.days.size, figures: [...seen.figures] }));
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
