/**
 * Computes the metrics ("figures") for each day of a scheduler comparison, and tests whether the results
 * without and with the reader's rule differ significantly.
 */
import type { Comparison, DayFigures, DayOutcome } from './comparison.ts';

export type Side = 'without' | 'with';
type Cluster = Pick<Comparison, 'nodes' | 'pods'>;
type ComparedNode = Comparison['nodes'][number];

export const ZONE_LABEL = 'topology.kubernetes.io/zone';

export const zoneOf = (node: ComparedNode | undefined): string => node?.metadata.labels?.[ZONE_LABEL] ?? '';

export function priceOf(node: ComparedNode): number | undefined {
  const price = Number(node.metadata.labels?.['price'] || Number.NaN);
  return Number.isFinite(price) ? price : undefined;
}

type Places = DayOutcome['places'];

/** Returns the indexes of the nodes that have a Pod. DaemonSets' Pods and static Pods don't count. */
export const nodesInUse = ({ pods }: Cluster, places: Places): number[] => [
  ...new Set(
    places.filter((place, index): place is number => typeof place === 'number' && !pods[index]?.isFixed),
  ),
];

/** For each app, how many Pods it has, and the zone of each one that runs. */
function spreadOf({ nodes, pods }: Cluster, places: Places): Map<string, { pods: number; zones: string[] }> {
  const apps = new Map<string, { pods: number; zones: string[] }>();
  for (const [index, { app: name, isFixed }] of pods.entries()) {
    if (isFixed) continue;
    const [place, app] = [places[index], apps.get(name) ?? { pods: 0, zones: [] }];
    apps.set(name, app);
    app.pods++;
    if (typeof place === 'number') app.zones.push(zoneOf(nodes[place]));
  }
  return apps;
}

export const appsInOneZone = (cluster: Cluster, places: Places): string[] =>
  [...spreadOf(cluster, places)].flatMap(([app, { zones }]) =>
    zones.length > 1 && new Set(zones).size === 1 ? app : [],
  );

export function computeFigures(cluster: Cluster, places: Places): DayFigures {
  const { nodes } = cluster;
  const used = new Set(nodesInUse(cluster, places));
  const apps = [...spreadOf(cluster, places).values()];
  const prices = nodes.map(priceOf);
  const cost = prices.reduce((sum: number, price = 0, index) => sum + (used.has(index) ? price : 0), 0);
  return {
    pending: places.filter((place) => place === 'pending').length,
    waiting: places.filter((place) => place === 'waiting').length,
    nodesInUse: used.size,
    emptyNodes: nodes.length - used.size,
    appsAtRisk: apps.filter(({ pods, zones }) => pods > 1 && new Set(zones).size < 2).length,
    appsInOneZone: appsInOneZone(cluster, places).length,
    ...(prices.some((price) => price !== undefined) && { cost: Math.round(cost * 1e6) / 1e6 }),
  };
}

/** One metric's value on each day, without and with the rule. */
export interface Series extends Readonly<Record<Side, readonly number[]>> {
  readonly figure: 'pending' | 'waiting' | 'nodes' | 'zones' | 'cost' | 'own';
  readonly name: string;
  /** The rule's effect. `fewer Pods` means that the metric improved, but fewer Pods got a node. */
  readonly verdict: 'better' | 'worse' | 'same' | 'could be chance' | 'fewer Pods' | 'rises' | 'falls';
}

/** Whether significantly more Pods lack a node with the rule than without it. */
export function placesFewerPods(days: Comparison['days']): boolean {
  const on = (side: Side): number[] =>
    days.map((day) => day[side].figures.pending + day[side].figures.waiting);
  return verdictOf(on('without'), on('with')) === 'worse';
}

/** Builds a series for each metric that applies to this cluster. The reader's custom metrics come last. */
export function buildSeries(
  { nodes, days }: Pick<Comparison, 'nodes' | 'days'>,
  zones: 'appsInOneZone' | 'appsAtRisk' = 'appsInOneZone',
): Series[] {
  const series = (
    figure: Series['figure'],
    name: string,
    read: (figures: DayFigures) => number | undefined,
  ): Series => {
    const [before = [], after = []] = (['without', 'with'] as const).map((side) =>
      days.map((day) => read(day[side].figures) ?? 0),
    );
    // Only the reader knows whether their own metric should be high or low.
    const verdict = (figure === 'own' ? directionOf : verdictOf)(before, after);
    return { figure, name, without: before, with: after, verdict };
  };
  const hasFewer = placesFewerPods(days);
  const { cost, own = {} } = days[0]?.with.figures ?? {};
  const waiting = series('waiting', 'Pods that wait', (figures) => figures.waiting);
  return [
    series('pending', 'Pods that don’t fit', ({ pending }) => pending),
    ...([...waiting.with, ...waiting.without].some(Boolean) ? [waiting] : []),
    series('nodes', 'nodes in use', (figures) => figures.nodesInUse),
    ...(new Set(nodes.map(zoneOf)).size > 1
      ? [series('zones', 'apps in one zone', (figures) => figures[zones])]
      : []),
    ...(cost === undefined ? [] : [series('cost', 'cost', (figures) => figures.cost)]),
    ...Object.keys(own).map((name) => series('own', name, (figures) => figures.own?.[name])),
  ].map((each) => (hasFewer && each.verdict === 'better' ? { ...each, verdict: 'fewer Pods' } : each));
}

export const meanOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / (values.length || 1);

/** Formats a number briefly: 123.4 as "123", 12.34 as "12.3", and 0.0123 as "0.01". */
export const formatShortNumber = (value: number): string =>
  `${Math.abs(value) >= 100 ? Math.round(value) : Number(Math.abs(value) < 0.1 ? value.toPrecision(1) : value.toFixed(1))}`;

const SIGNIFICANCE_LEVEL = 0.01;

/**
 * Compares two series with a two-sided sign test: how often would tossing a coin for each day that differs
 * give a result this lopsided?
 * @param tries how many metrics were searched for a difference, for a Bonferroni correction
 */
export function verdictOf(before: readonly number[], after: readonly number[], tries = 1): Series['verdict'] {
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
  if (chance * tries > SIGNIFICANCE_LEVEL || wins > losses !== meanOf(after) < meanOf(before))
    return 'could be chance';
  return wins > losses ? 'better' : 'worse';
}

/** Like `verdictOf`, for a metric that's neither better nor worse when it's lower. */
export function directionOf(before: readonly number[], after: readonly number[]): Series['verdict'] {
  const verdict = verdictOf(before, after);
  return verdict === 'better' ? 'falls' : verdict === 'worse' ? 'rises' : verdict;
}
