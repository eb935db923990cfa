/** The figures of a day, and whether a difference between the two sides is more than chance. */
import type { Comparison, DayFigures, DayOutcome } from './comparison.ts';

export type Side = 'without' | 'with';
type Cluster = Pick<Comparison, 'nodes' | 'pods'>;
type ComparedNode = Comparison['nodes'][number];

export const zoneOf = (node: ComparedNode | undefined): string =>
  node?.metadata.labels?.['topology.kubernetes.io/zone'] ?? '';

export function priceOf(node: ComparedNode): number | undefined {
  const price = Number(node.metadata.labels?.['price'] || Number.NaN);
  return Number.isFinite(price) ? price : undefined;
}

export function figuresOf({ nodes, pods }: Cluster, places: DayOutcome['places']): DayFigures {
  const used = new Set<number>();
  const apps = new Map<string, { pods: number; zones: Set<string> }>();
  for (const [index, { app: name, isFixed }] of pods.entries()) {
    if (isFixed) continue;
    const [place, app] = [places[index], apps.get(name) ?? { pods: 0, zones: new Set<string>() }];
    apps.set(name, app);
    app.pods++;
    if (typeof place !== 'number') continue;
    used.add(place);
    app.zones.add(zoneOf(nodes[place]));
  }
  const prices = nodes.map(priceOf);
  const cost = prices.reduce((sum: number, price = 0, index) => sum + (used.has(index) ? price : 0), 0);
  return {
    pending: places.filter((place) => place === 'pending').length,
    waiting: places.filter((place) => place === 'waiting').length,
    nodesInUse: used.size,
    emptyNodes: nodes.length - used.size,
    appsAtRisk: [...apps.values()].filter((app) => app.pods > 1 && app.zones.size < 2).length,
    ...(prices.some((price) => price !== undefined) && { cost: Math.round(cost * 1e6) / 1e6 }),
  };
}

/** One figure on every day. Less is better. */
export interface Series extends Readonly<Record<Side, readonly number[]>> {
  readonly name: string;
  /** `fewer Pods`: the figure is lower, but so is the number of Pods that got a node. */
  readonly verdict: 'better' | 'worse' | 'same' | 'could be chance' | 'fewer Pods';
}

/** The figures that say something about this cluster, with the reader's own last. */
export function seriesOf({ nodes, days }: Pick<Comparison, 'nodes' | 'days'>): Series[] {
  const series = (name: string, read: (figures: DayFigures) => number | undefined): Series => {
    const [before = [], after = []] = (['without', 'with'] as const).map((side) =>
      days.map((day) => read(day[side].figures) ?? 0),
    );
    return { name, without: before, with: after, verdict: verdictOf(before, after) };
  };
  const placesFewer = series('', ({ pending, waiting }) => pending + waiting).verdict === 'worse';
  const { cost, own = {} } = days[0]?.with.figures ?? {};
  const waiting = series('Pods that wait', (figures) => figures.waiting);
  return [
    series('Pods that don’t fit', ({ pending }) => pending),
    ...([...waiting.with, ...waiting.without].some(Boolean) ? [waiting] : []),
    series('nodes in use', ({ nodesInUse }) => nodesInUse),
    ...(new Set(nodes.map(zoneOf)).size > 1
      ? [series('apps in one zone', ({ appsAtRisk }) => appsAtRisk)]
      : []),
    ...(cost === undefined ? [] : [series('cost', (figures) => figures.cost)]),
    ...Object.keys(own).map((name) => series(name, (figures) => figures.own?.[name])),
  ].map((each) => (placesFewer && each.verdict === 'better' ? { ...each, verdict: 'fewer Pods' } : each));
}

export const meanOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / (values.length || 1);

/** With three digits at most, or as a whole number. */
export const shortNumber = (value: number): string =>
  `${Math.abs(value) >= 100 ? Math.round(value) : Number(Math.abs(value) < 0.1 ? value.toPrecision(1) : value.toFixed(1))}`;

const CHANCE_MAX = 0.01;

/** A sign test: how often would tossing a coin for each day that differs give a result this one-sided? */
export function verdictOf(before: readonly number[], after: readonly number[]): Series['verdict'] {
  const wins = after.filter((value, day) => value < (before[day] ?? 0)).length;
  const losses = after.filter((value, day) => value > (before[day] ?? 0)).length;
  const tosses = wins + losses;
  if (tosses === 0) return 'same';
  let chance = 0;
  for (let heads = 0, ways = 1; heads <= Math.min(wins, losses); heads++) {
    chance += 2 * ways;
    ways = (ways * (tosses - heads)) / (heads + 1);
  }
  for (let toss = 0; toss < tosses; toss++) chance /= 2;
  if (chance > CHANCE_MAX || wins > losses !== meanOf(after) < meanOf(before)) return 'could be chance';
  return wins > losses ? 'better' : 'worse';
}
