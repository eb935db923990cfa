/**
 * Searches many extra metrics, too many to show in a table, for those that the reader's rule changes most.
 */
import { allocatableOf } from '../../plugin-api/scheduling/pod-requests.ts';
import type { Comparison, DayOutcome } from './comparison.ts';
import { meanOf, type Series, type Side, verdictOf } from './figures.ts';
import { formatMetricNumber, type MetricKey } from './metrics.ts';

type Cluster = Pick<Comparison, 'nodes' | 'pods'>;
type Places = DayOutcome['places'];

export interface ExtraMetric extends Pick<Series, 'name' | Side> {
  readonly figure: MetricKey;
}

interface Measure extends Pick<ExtraMetric, 'figure' | 'name'> {
  of(places: Places): number;
}

const SHOWN_MAX = 2;

/** The change as a share of the larger mean, so that figures in different units can be ranked. */
export function relativeChangeOf(series: Pick<Series, Side>): number {
  const [before, after] = [meanOf(series.without), meanOf(series.with)];
  return Math.abs(after - before) / (Math.max(before, after) || 1);
}

/** Returns the extra metrics with the largest significant changes, at most `SHOWN_MAX` of them. */
export function findExtraMetrics(comparison: Cluster & Pick<Comparison, 'days'>): ExtraMetric[] {
  const measures = measuresOf(comparison);
  const isSignificant = (each: ExtraMetric): boolean =>
    ['better', 'worse'].includes(verdictOf(each.without, each.with, measures.length)) &&
    formatMetricNumber(each, meanOf(each.without)) !== formatMetricNumber(each, meanOf(each.with));
  return measures
    .map(({ figure, name, of }) => {
      const on = (side: Side): number[] => comparison.days.map((day) => of(day[side].places));
      return { figure, name, without: on('without'), with: on('with') };
    })
    .filter(isSignificant)
    .sort((a, b) => relativeChangeOf(b) - relativeChangeOf(a))
    .slice(0, SHOWN_MAX);
}

/** Caches each cluster's measures, because the page asks again after each day, with the same objects. */
const measureCache = new WeakMap<Cluster['pods'], Measure[]>();

function measuresOf(cluster: Cluster): Measure[] {
  const measures =
    measureCache.get(cluster.pods) ??
    [...fullestNodeMeasures(cluster), ...podGroupMeasures(cluster)].map(memoize);
  measureCache.set(cluster.pods, measures);
  return measures;
}

function memoize(measure: Measure): Measure {
  const values = new WeakMap<Places, number>();
  const of = (places: Places): number => {
    const value = values.get(places) ?? measure.of(places);
    values.set(places, value);
    return value;
  };
  return { ...measure, of };
}

/** For each node, the sum of its Pods' amounts. */
function sumsOf({ nodes }: Cluster, amounts: readonly number[], places: Places): number[] {
  const sums = nodes.map(() => 0);
  for (let pod = 0; pod < amounts.length; pod++) {
    const node = places[pod];
    if (typeof node === 'number') sums[node] = (sums[node] ?? 0) + (amounts[pod] ?? 0);
  }
  return sums;
}

const resourceNames: Readonly<Record<string, string>> = { cpu: 'CPU', 'ephemeral-storage': 'disk use' };

function fullestNodeMeasures(cluster: Cluster): Measure[] {
  const { nodes, pods } = cluster;
  const allocatables = nodes.map(({ status }) => {
    const { milliCpu, memory, ephemeralStorage, scalar } = allocatableOf(status?.allocatable);
    return new Map([
      ['cpu', milliCpu],
      ['memory', memory],
      ['ephemeral-storage', ephemeralStorage],
      ...scalar,
    ]);
  });
  return [...new Set(pods.flatMap(({ requests = {} }) => Object.keys(requests)))].map((resource) => {
    const amounts = pods.map(({ requests }) => requests[resource] ?? 0);
    const shareOf = (sum: number, node: number): number =>
      sum / (allocatables[node]?.get(resource) || Number.POSITIVE_INFINITY);
    return {
      figure: 'fullest',
      name: `${resourceNames[resource] ?? resource} on the fullest node`,
      of: (places) => Math.round(100 * Math.max(...sumsOf(cluster, amounts, places).map(shareOf))),
    };
  });
}

/**
 * Creates measures for groups of Pods: all Pods, each kind of owner, and each priority. Skips duplicate
 * groups.
 */
function podGroupMeasures(cluster: Cluster): Measure[] {
  const groupsByPod = cluster.pods.map(({ isFixed, ownerKind, priorityClass }) =>
    isFixed || !priorityClass
      ? []
      : ['Pods', `${ownerKind || 'bare'} Pods`, `Pods of priority ${priorityClass}`],
  );
  const seen = new Set<string>();
  return [...new Set(groupsByPod.flat())].flatMap((group): Measure[] => {
    const amounts = groupsByPod.map((groups) => Number(groups.includes(group)));
    if (seen.has(`${amounts}`)) return [];
    seen.add(`${amounts}`);
    // A node's total includes DaemonSets' Pods and static Pods, as `node.pods` does.
    if (group === 'Pods') amounts.fill(1);
    const countsOf = (places: Places): number[] => sumsOf(cluster, amounts, places);
    const stack: Measure = {
      figure: 'stack',
      name: `most ${group} on one node`,
      of: (places) => Math.max(...countsOf(places)),
    };
    const spread: Measure = {
      figure: 'spread',
      name: `nodes with ${group}`,
      of: (places) => countsOf(places).filter(Boolean).length,
    };
    // For all Pods, `spread` would duplicate the main metric "nodes in use".
    return group === 'Pods' ? [stack] : [spread, stack];
  });
}
