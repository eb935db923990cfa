/**
 * Defines each metric of a scheduler comparison, and its wording. Other code should look up a metric's
 * properties here, and never compare its key with a literal.
 */
import {
  type AppProblem,
  type Clause,
  capitalized,
  type DailyValues,
  describeImprovement,
  describeMeanChange,
  describeNodeChange,
  describeWorsening,
} from './change-words.ts';
import type { Comparison } from './comparison.ts';
import { formatShortNumber, type Series } from './figures.ts';
import { appsThatAre, confinedApps, type MemberLister, preemptedApps, usedNodes } from './members.ts';

/** Identifies a metric. The public types call a metric a "figure". */
export type MetricKey = Series['figure'] | 'preempted' | 'shift' | 'fullest' | 'spread' | 'stack';

export interface Metric {
  /**
   * A `main` metric is always measured, an `own` one is the reader's, and a `searched` one only appears if it
   * changed.
   */
  readonly source: 'main' | 'own' | 'searched';
  readonly unit: 'count' | 'percent' | 'dollars';
  /**
   * What the metric's expanded row lists: the apps or nodes that it counts, its value on each day, or the
   * groups of nodes that gained or lost Pods.
   */
  readonly members: MemberLister | 'days' | 'groups';
  /** The heading of the `members` list, and the text to show if the list is empty. */
  readonly listing: readonly [heading: string, none?: string];
  /**
   * Phrases for a gain and a loss in the printed headline, if lower is better. Undefined for a neutral
   * metric.
   */
  readonly judged: GainAndLossPhrases | undefined;
  /** The directions of change (`rises`, `falls`) that may be bad news. */
  readonly suspect?: readonly string[];
  /** Whether the metric counts Pods that have no node. */
  readonly isUnplaced?: true;
  /** Whether the workbench has a separate sentence for the apps that only have this problem with the rule. */
  readonly isToldByApp?: true;
  /** How the printed headline mentions a rise in this metric, next to a gain in another. */
  readonly sideEffect?: string;
  /**
   * The grammatical subject in "… rises" or "… falls". The default is the row's name, treated as a plural.
   */
  readonly subject?: { readonly isSingular: boolean; of(name: string, nodes?: string): string };
  /**
   * Phrases for the workbench's headline. Undefined if the headline never mentions this metric, or only says
   * that it rises or falls.
   */
  readonly lead: HeadlinePhrases | undefined;
}

interface GainAndLossPhrases {
  gain(sides: DailyValues, comparison: Comparison): Clause;
  loss(sides: DailyValues, comparison: Comparison): string;
}

/** The phrases for a metric in the workbench's headline. The arguments are formatted numbers. */
export interface HeadlinePhrases {
  /** Of the metrics that changed, the lowest rank gets the headline. */
  readonly rank: number;
  /** Completes "An average day …" or "Your plugin …", such as ["uses", "5 nodes"]. */
  does(value: string): readonly [verb: string, amount: string];
  /** Completes "Your plugin …", for metrics where `does` wouldn't make a good headline. */
  changes?(before: string, after: string, falls: boolean): string;
  /** Describes a day on which the metric isn't 0. Counting such days is clearer than "0.9 apps". */
  readonly occurs?: string;
  /** Completes "Day 4: …", such as "it uses 5 nodes instead of 6". */
  onDay(after: string, before: string): string;
}

const formatCount = (value: string, thing: string): string => `${value} ${thing}${value === '1' ? '' : 's'}`;

export const insteadOf = (after: string, before: string): string =>
  before === after ? 'either way' : `instead of ${before}`;

const byApp = (problem: AppProblem): GainAndLossPhrases => ({
  gain: (_, comparison) => [describeImprovement(problem, comparison)],
  loss: (sides, comparison) => describeWorsening(problem, sides, comparison),
});

const pendingApps = appsThatAre('pending');
const EACH_DAY = ['This metric on each day'] as const;
const neutral = { unit: 'count', judged: undefined, lead: undefined } as const;

export const metrics: Readonly<Record<MetricKey, Metric>> = {
  pending: {
    source: 'main',
    unit: 'count',
    members: pendingApps,
    listing: ['Days on which a Pod of each app had no node', 'Every Pod had a node on every day.'],
    judged: byApp({
      counter: pendingApps,
      thing: 'Pod',
      one: 'lacks a node',
      many: 'lack a node',
      relief: (apps) => `makes room for ${apps}`,
    }),
    isUnplaced: true,
    lead: {
      rank: 0,
      does: (value) => ['leaves', `${formatCount(value, 'Pod')} without a node`],
      onDay(after, before) {
        if (after === '0') return before === after ? 'every Pod fits either way' : 'every Pod now fits';
        const pods = after === '1' ? 'one Pod gets' : `${after} Pods get`;
        return `${pods} no node${before === after ? '' : ','} ${insteadOf(after, before)}`;
      },
    },
  },
  waiting: {
    source: 'main',
    unit: 'count',
    members: appsThatAre('waiting'),
    listing: ['Days on which a Pod of each app was held back', 'No Pod was held back.'],
    judged: { gain: () => ['holds back fewer Pods'], loss: () => 'Pods are held back' },
    isUnplaced: true,
    // The workbench adds these Pods to the pending ones.
    lead: undefined,
  },
  cost: {
    source: 'main',
    unit: 'dollars',
    members: usedNodes,
    listing: ['Days on which each node was paid for', 'No node was in use.'],
    judged: {
      gain: (sides) => [`lowers the cost ${describeMeanChange(sides)}`],
      loss: (sides) => `the cost rises ${describeMeanChange(sides)}`,
    },
    lead: {
      rank: 1,
      does: (value) => ['costs', value],
      changes: (before, after, falls) =>
        `${falls ? 'cuts' : 'raises'} the average cost from ${before} to ${after} a day`,
      onDay: (after, before) => `it costs ${after} ${insteadOf(after, before)}`,
    },
  },
  nodes: {
    source: 'main',
    unit: 'count',
    members: usedNodes,
    listing: ['Days on which each node was in use', 'No node was in use.'],
    judged: {
      gain: describeNodeChange,
      loss: (sides, comparison) => describeNodeChange(sides, comparison).join(' '),
    },
    lead: {
      rank: 2,
      does: (value) => ['uses', formatCount(value, 'node')],
      onDay: (after, before) => `it uses ${formatCount(after, 'node')} ${insteadOf(after, before)}`,
    },
  },
  zones: {
    source: 'main',
    unit: 'count',
    members: confinedApps,
    listing: ['Days on which each app ran in only one zone', 'No app ran in only one zone.'],
    judged: byApp({
      counter: confinedApps,
      thing: 'app',
      one: 'ends up in one zone',
      many: 'end up in one zone',
      relief: (apps) => `spreads ${apps} over zones`,
    }),
    isToldByApp: true,
    lead: {
      rank: 3,
      does: (value) => ['confines', `${formatCount(value, 'app')} to a single zone`],
      occurs: 'an app has all its Pods in one zone',
      onDay: (after, before) =>
        `${formatCount(after, 'app')} ${after === '1' ? 'is' : 'are'} confined to a single zone ${insteadOf(after, before)}`,
    },
  },
  preempted: {
    ...neutral,
    source: 'main',
    members: preemptedApps,
    listing: ['Days on which a Pod of each app was preempted'],
    // More preemption isn't judged as worse, because it may be what the reader wants.
    suspect: ['rises'],
    sideEffect: 'more Pods are preempted',
    lead: {
      rank: 4,
      does: (value) => ['preempts', formatCount(value, 'Pod')],
      onDay: (after, before) => `it preempts ${formatCount(after, 'Pod')} ${insteadOf(after, before)}`,
    },
  },
  own: {
    ...neutral,
    source: 'own',
    members: 'days',
    listing: EACH_DAY,
    suspect: ['rises', 'falls'],
    subject: { isSingular: true, of: (name) => `“${name}”` },
  },
  shift: {
    ...neutral,
    source: 'searched',
    members: 'groups',
    listing: ['Pods on each group of nodes, on average and apart from DaemonSets’'],
    subject: { isSingular: false, of: (_, nodes) => `Pods on ${nodes}` },
  },
  fullest: {
    ...neutral,
    source: 'searched',
    unit: 'percent',
    members: 'days',
    listing: ['The share that its Pods request on each day'],
    subject: { isSingular: true, of: capitalized },
  },
  /** How many nodes a group of Pods, such as all Job Pods, is spread over. */
  spread: { ...neutral, source: 'searched', members: 'days', listing: EACH_DAY },
  /** The largest number of a group's Pods on one node. */
  stack: {
    ...neutral,
    source: 'searched',
    members: 'days',
    listing: EACH_DAY,
    subject: { isSingular: false, of: (name) => `The ${name}` },
  },
};

interface Keyed {
  readonly figure: MetricKey;
}

export const metricOf = ({ figure }: Keyed): Metric => metrics[figure];

export const isCustomMetric = (row: Keyed): boolean => metricOf(row).source === 'own';

export const isSearched = (row: Keyed): boolean => metricOf(row).source === 'searched';

/** Whether the metric counts Pods that went from some nodes to others. */
export const isShift = (row: Keyed): boolean => metricOf(row).members === 'groups';

/** Formats a metric's value for the printed output, which has no currency sign. */
export const formatMetricNumber = (row: Keyed, value: number): string =>
  metricOf(row).unit === 'percent' ? `${Math.round(value)}%` : formatShortNumber(value);

/** Formats a metric's value with its unit. A price shows cents unless it's whole, or at least $100. */
export const formatMetricValue = (row: Keyed, value: number): string =>
  metricOf(row).unit === 'dollars'
    ? `$${Number.isInteger(value) || value >= 100 ? Math.round(value) : value.toFixed(2)}`
    : formatMetricNumber(row, value);
