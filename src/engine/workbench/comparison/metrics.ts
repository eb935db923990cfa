/** Describes each metric of a comparison. Other code asks this table, and never compares a metric's key with a literal. */
import {
  type Clause,
  capitalized,
  fromTo,
  nodesInWords,
  reliefInWords,
  type Sides,
  type Trouble,
  troubleInWords,
} from './change-words.ts';
import type { Comparison } from './comparison.ts';
import { type Series, shortNumber } from './figures.ts';
import { appsThatAre, type Counter, confinedApps, preemptedApps, usedNodes } from './members.ts';

/** Released types call a metric a figure. */
export type MetricKey = Series['figure'] | 'preempted' | 'shift' | 'fullest' | 'spread' | 'stack';

export interface Metric {
  /** We always measure a `main` metric. A `searched` one only appears if it changed. */
  readonly source: 'main' | 'own' | 'searched';
  readonly unit: 'count' | 'percent' | 'dollars';
  /** What an opened metric lists: what it counts, its value on each day, or the groups of nodes that trade Pods. */
  readonly members: Counter | 'days' | 'groups';
  /** The heading of that list, and the sentence for an empty one. */
  readonly listing: readonly [heading: string, none?: string];
  /** If less is better, the printed title's words. Otherwise, the metric only rises or falls. */
  readonly judged: Judged | undefined;
  /** Of `rises` and `falls`, those that may be bad news. */
  readonly suspect?: readonly string[];
  /** Its Pods have no node. */
  readonly isUnplaced?: true;
  /** The workbench has a sentence that names the apps behind this metric, if only the rule causes it. */
  readonly isToldByApp?: true;
  /** The printed title's words for a rise, next to a gain. */
  readonly sideEffect?: string;
  /** The subject of "rise" or "fall". The default is the row's name, as a plural. */
  readonly subject?: { readonly isSingular: boolean; of(name: string, nodes?: string): string };
  /** Undefined if the workbench's headline is never about it, or only says that it rises or falls. */
  readonly lead: Lead | undefined;
}

interface Judged {
  gain(sides: Sides, comparison: Comparison): Clause;
  loss(sides: Sides, comparison: Comparison): string;
}

/** The workbench's words. Their numbers are already formatted. */
export interface Lead {
  /** Of the metrics that changed, the lowest rank gets the headline. */
  readonly rank: number;
  /** Follows "An average day" or "Your plugin". */
  does(value: string): readonly [verb: string, amount: string];
  /** Follows "Your plugin", if `does` wouldn't make a good headline. */
  changes?(before: string, after: string, falls: boolean): string;
  /** A day on which the metric isn't 0. Counting such days is clearer than "0.9 apps". */
  readonly occurs?: string;
  /** Follows "Day 4:". */
  onDay(after: string, before: string): string;
}

const some = (value: string, thing: string): string => `${value} ${thing}${value === '1' ? '' : 's'}`;

export const insteadOf = (after: string, before: string): string =>
  before === after ? 'either way' : `instead of ${before}`;

const byApp = (trouble: Trouble): Judged => ({
  gain: (_, comparison) => [reliefInWords(trouble, comparison)],
  loss: (sides, comparison) => troubleInWords(trouble, sides, comparison),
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
      does: (value) => ['leaves', `${some(value, 'Pod')} without a node`],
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
      gain: (sides) => [`lowers the cost ${fromTo(sides)}`],
      loss: (sides) => `the cost rises ${fromTo(sides)}`,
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
    judged: { gain: nodesInWords, loss: (sides, comparison) => nodesInWords(sides, comparison).join(' ') },
    lead: {
      rank: 2,
      does: (value) => ['uses', some(value, 'node')],
      onDay: (after, before) => `it uses ${some(after, 'node')} ${insteadOf(after, before)}`,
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
      does: (value) => ['confines', `${some(value, 'app')} to a single zone`],
      occurs: 'an app has all its Pods in one zone',
      onDay: (after, before) =>
        `${some(after, 'app')} ${after === '1' ? 'is' : 'are'} confined to a single zone ${insteadOf(after, before)}`,
    },
  },
  preempted: {
    ...neutral,
    source: 'main',
    members: preemptedApps,
    listing: ['Days on which a Pod of each app was preempted'],
    // Preemption may be what the reader wants.
    suspect: ['rises'],
    sideEffect: 'more Pods are preempted',
    lead: {
      rank: 4,
      does: (value) => ['preempts', some(value, 'Pod')],
      onDay: (after, before) => `it preempts ${some(after, 'Pod')} ${insteadOf(after, before)}`,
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
  /** The nodes that some Pods use. */
  spread: { ...neutral, source: 'searched', members: 'days', listing: EACH_DAY },
  /** The most of those Pods on one node. */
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

export const isOwn = (row: Keyed): boolean => metricOf(row).source === 'own';

export const isSearched = (row: Keyed): boolean => metricOf(row).source === 'searched';

/** Whether the metric counts Pods that went from some nodes to others. */
export const isShift = (row: Keyed): boolean => metricOf(row).members === 'groups';

/** Without a currency, as the printed text has it. */
export const shownNumber = (row: Keyed, value: number): string =>
  metricOf(row).unit === 'percent' ? `${Math.round(value)}%` : shortNumber(value);

/** A price keeps its cents unless it's large. */
export const valueInWords = (row: Keyed, value: number): string =>
  metricOf(row).unit === 'dollars'
    ? `$${Number.isInteger(value) || value >= 100 ? Math.round(value) : value.toFixed(2)}`
    : shownNumber(row, value);
