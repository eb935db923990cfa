/**
 * Builds the data for the picture of a scheduler comparison. In each round, or "day", the same Pods are
 * scheduled on two "sides": without and with the reader's plugin or configuration.
 */

import { meanOf, type Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { describeFinding } from '@one-pod/simulator/workbench/comparison/finding.ts';
import { listMetricMembers, type MetricMember } from '@one-pod/simulator/workbench/comparison/members.ts';
import { metricOf } from '@one-pod/simulator/workbench/comparison/metrics.ts';
import {
  analyzeComparison,
  type ComparisonResult,
  type MetricRow,
} from '@one-pod/simulator/workbench/comparison/result.ts';
import { ruleNameOf } from '@one-pod/simulator/workbench/comparison/summary.ts';
import type { ComparedDay, Comparison, DayFigures } from '#engine';
import { nameOf } from '../../../../../../explain/questions/run.ts';
import { formatCount } from '../../../../../../explain/wording/format-count.ts';
import { buildNodeColumns, COLUMNS_MAX, chartLabelsOf, type NodeColumn, rankResources } from './columns.ts';
import { countPodsByLabel, type LabelCounts } from './labels.ts';

/** A block in the chart: one Pod or, if there are too many, all of an app's Pods in one column. */
export interface ChartBlock {
  /** The Pod's `namespace/name`, if the reader can click the block to see how the Pod was scheduled. */
  readonly pod?: string;
  readonly title: string;
  /** An index into `apps`, or -1 for any other app. */
  readonly app: number;
  readonly amount: number;
  readonly column: number | 'pending' | 'waiting';
}

export interface OpenFigure extends Pick<MetricRow, 'figure' | 'name'> {
  /** An index into the day's `series`. */
  readonly index: number;
  readonly members: readonly MetricMember[];
}

export interface DayFacts extends Pick<Comparison, 'digest' | 'plannedDays' | 'isConfigured'> {
  readonly outcome: ComparisonResult['outcome'];
  readonly unusedProfiles: readonly string[];
  /** The day that's drawn, counted from 1. */
  readonly number: number;
  readonly resource: string;
  readonly resources: readonly string[];
  readonly columns: readonly NodeColumn[];
  /** The keys of the node labels whose values are shown above the columns. */
  readonly chartLabels: readonly string[];
  /** This day's Pod counts, grouped by the node labels that the plugin reads. */
  readonly labels: readonly LabelCounts[];
  /** Like `labels`, but averaged over all days. Only set while the table of all metrics is open. */
  readonly averageLabels?: readonly LabelCounts[];
  /** The apps that have a color of their own. */
  readonly apps: readonly string[];
  readonly arrivals: number;
  /** Each side's blocks, in order of arrival. Empty if the cluster is drawn as tiles. */
  readonly blocks: Readonly<Record<Side, readonly ChartBlock[]>>;
  /** Each node's total requests, and its number of Pods without DaemonSet Pods and static Pods. */
  readonly loads: Readonly<Record<Side, readonly { amount: number; pods: number }[]>>;
  readonly open?: OpenFigure | undefined;
  /** The details of every metric. Only set while the table of all metrics is open. */
  readonly unfolded?: readonly OpenFigure[] | undefined;
  /** Each side's metrics, with one entry per finished day. */
  readonly figures: Readonly<Record<Side, readonly DayFigures[]>>;
  readonly series: readonly MetricRow[];
  /** The index in `series` of the most notable metric that rises or falls, or -1. */
  readonly leading: number;
  readonly ruleName: string;
  readonly sentence: string;
  readonly hasMovedPods: boolean;
  readonly hasPluginActed: boolean;
  /** The custom plugins' extension points, such as `Filter`. */
  readonly points?: readonly string[] | undefined;
  /** Set if the plugin was never called at this picture's extension point, on any day. */
  readonly isNeverCalled?: true;
  readonly repeats: boolean | undefined;
  readonly error: string | undefined;
}

export const APPS_MAX = 8;
const BLOCKS_MAX = 150;

/** Encodes the selected day, resource and optional metric as a view string, such as `7 memory 2`. */
export const encodeDayView = (number: number, resource: string, figure?: number | 'all'): string =>
  `${number} ${resource} ${figure ?? ''}`.trim();

/**
 * Returns the day to draw, counted from 1: the day on which the comparison failed, or else the one in `view`.
 */
export const dayNumberOf = ({ days }: Comparison, view = ''): number =>
  days.at(-1)?.with.error ? days.length : Math.min(days.length, Number.parseInt(view, 10) || 1);

/** Names what makes the two sides differ, as a singular noun such as "your rule". */
export const ruleOf = (comparison: Comparison): string => ruleNameOf(comparison, 'your rule');

const results = new WeakMap<Comparison, ComparisonResult>();

export function cachedResultOf(comparison: Comparison): ComparisonResult {
  const result = results.get(comparison) ?? analyzeComparison(comparison);
  results.set(comparison, result);
  return result;
}

export function readDay(comparison: Comparison, view: string | undefined, canOpen: boolean): DayFacts {
  const { days, pods, nodes, digest, plannedDays, isConfigured, repeats } = comparison;
  const number = dayNumberOf(comparison, view);
  const day = days[number - 1] as ComparedDay;
  const resources = rankResources(comparison);
  const [, picked, figure] = view?.split(' ') ?? [];
  const resource = resources.find((name) => name === picked) ?? resources[0] ?? '';
  const columns = buildNodeColumns(comparison, resource);
  const hasTiles = nodes.length > COLUMNS_MAX;
  const apps = hasTiles ? [] : largestApps(pods, resources[0] ?? '');
  const stays = pods.flatMap(({ isFixed, keptBecause }, index) => (isFixed || keptBecause ? index : []));
  const arrived = hasTiles ? [] : [...stays, ...day.order];
  const columnOf = new Map(columns.map(({ node }, at) => [node, at]));
  const amountOf = ({ requests }: Comparison['pods'][number]): number =>
    resource === 'pods' ? 1 : (requests[resource] ?? 0);
  const loadsOf = (side: Side): DayFacts['loads'][Side] => {
    const loads = nodes.map(() => ({ amount: 0, pods: 0 }));
    for (const [index, pod] of pods.entries()) {
      const load = loads[Number(day[side].places[index])];
      if (!load) continue;
      load.amount += amountOf(pod);
      if (!pod.isFixed) load.pods++;
    }
    return loads;
  };
  const result = cachedResultOf(comparison);
  const sentence = describeFinding(comparison, result);
  const blocksOf = (side: Side): ChartBlock[] => {
    const blocks = arrived.flatMap((index): ChartBlock | [] => {
      const [pod, place] = [pods[index], day[side].places[index] ?? 'pending'];
      if (!pod) return [];
      const where = typeof place === 'number' ? nodes[place]?.metadata.name : unscheduledLabels[place];
      return {
        ...(canOpen && side === 'with' && !pod.isFixed && !pod.keptBecause && { pod: pod.key }),
        title: `${nameOf(pod.key)}: ${where}`,
        app: apps.indexOf(pod.app),
        amount: amountOf(pod),
        column: typeof place === 'number' ? (columnOf.get(place) ?? 0) : place,
      };
    });
    return blocks.length > BLOCKS_MAX ? mergeBlocksByApp(blocks, apps) : blocks;
  };
  return {
    ...{ number, resource, resources, columns, apps, digest, plannedDays, isConfigured, repeats },
    chartLabels: chartLabelsOf(comparison),
    labels: countPodsByLabel(comparison, [day]),
    ...(figure === 'all' && { averageLabels: countPodsByLabel(comparison, days) }),
    arrivals: day.order.length,
    blocks: { without: blocksOf('without'), with: blocksOf('with') },
    loads: { without: loadsOf('without'), with: loadsOf('with') },
    open: buildMetricDetails(comparison, result, Number(figure)),
    unfolded:
      figure === 'all'
        ? result.rows.flatMap((_, at) => buildMetricDetails(comparison, result, at) ?? [])
        : undefined,
    figures: {
      without: days.map((each) => each.without.figures),
      with: days.map((each) => each.with.figures),
    },
    series: result.rows,
    leading: result.leading ? result.rows.indexOf(result.leading) : -1,
    ruleName: ruleOf(comparison),
    sentence,
    outcome: result.outcome,
    unusedProfiles: comparison.unusedProfiles ?? [],
    hasMovedPods: result.hasMovedPods,
    hasPluginActed: days.some((each) => each.with.hasPluginActed),
    points: day.with.plugins?.flatMap(({ points }) => points),
    error: day.with.error,
  };
}

/** Breaks a metric down by Pod, app or node. A metric without such parts is broken down by day. */
function buildMetricDetails(
  comparison: Comparison,
  { rows, shift }: ComparisonResult,
  index: number,
): OpenFigure | undefined {
  const row = rows[index];
  if (!row) return undefined;
  const { figure, name } = row;
  const { members: kind } = metricOf(row);
  if (kind === 'groups') {
    const members = shift?.groups.map((group) => ({
      name: group.name,
      note: formatCount(group.nodes.length, 'node'),
      without: meanOf(group.without),
      with: meanOf(group.with),
    }));
    return { index, figure, name: `Pods by ${shift?.label}`, members: members ?? [] };
  }
  const members =
    kind === 'days'
      ? row.with.map((value, day) => ({
          name: `Day ${day + 1}`,
          note: '',
          without: row.without[day] ?? 0,
          with: value,
        }))
      : listMetricMembers(comparison, kind);
  return { index, figure, name, members };
}

export const unscheduledLabels = { pending: 'Pending', waiting: 'Held back' } as const;

function largestApps(pods: Comparison['pods'], resource: string): string[] {
  const sizes = new Map<string, number>();
  for (const { app, requests, isFixed } of pods)
    if (!isFixed) sizes.set(app, (sizes.get(app) ?? 0) + (requests[resource] ?? 0));
  return [...sizes]
    .sort(([, a], [, b]) => b - a)
    .slice(0, APPS_MAX)
    .map(([app]) => app);
}

function mergeBlocksByApp(blocks: readonly ChartBlock[], apps: readonly string[]): ChartBlock[] {
  const groups = new Map<string, { block: ChartBlock; count: number }>();
  for (const { app, column, amount } of blocks) {
    const { block, count = 0 } = groups.get(`${app} ${column}`) ?? {};
    const title = `${apps[app] ?? 'Other apps'}: ${formatCount(count + 1, 'Pod')}`;
    groups.set(`${app} ${column}`, {
      block: { app, column, title, amount: amount + (block?.amount ?? 0) },
      count: count + 1,
    });
  }
  return [...groups.values()].map(({ block }) => block).sort((a, b) => a.app - b.app);
}
