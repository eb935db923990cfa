/**
 * Describes the result of a scheduler comparison: a headline, and lines for what the reader's rule (plugin or
 * configuration) made better and worse. A "day" is one round of the comparison.
 */

import { capitalized, formatDays } from '@one-pod/simulator/workbench/comparison/change-words.ts';
import { appsInOneZone, meanOf, verdictOf } from '@one-pod/simulator/workbench/comparison/figures.ts';
import {
  describeFinding,
  describeMetricChange,
  describePreemptions,
} from '@one-pod/simulator/workbench/comparison/finding.ts';
import {
  formatMetricValue,
  isCustomMetric,
  metricOf,
} from '@one-pod/simulator/workbench/comparison/metrics.ts';
import {
  type ComparisonResult,
  isChange,
  type MetricRow,
} from '@one-pod/simulator/workbench/comparison/result.ts';
import { meanChangeOf } from '@one-pod/simulator/workbench/comparison/shift.ts';
import { shortName } from '@one-pod/simulator/workbench/comparison/short-name.ts';
import type { Comparison, DayOutcome } from '#engine';
import { spellCount } from '../../../../explain/wording/format-count.ts';
import { ruleOf } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import {
  buildUnplacedMetric,
  type ChangedMetric,
  changedRows,
  countDaysAllPodsFit,
  customMetricRows,
  type Measure,
  mayGain,
  missesTheProblem,
} from './measure.ts';

export type Phrase = string | { readonly words: string; readonly isGain: boolean };

export interface OutcomeLine {
  readonly phrases: readonly Phrase[];
  /** An example day that shows what this line describes, counted from 1. */
  readonly day?: number;
}

export interface DaysOutcome {
  readonly headline: string;
  readonly lines: readonly OutcomeLine[];
}

const APPS_MAX = 3;

export function describeComparison(
  comparison: Comparison,
  result: ComparisonResult,
  measure: Measure,
): DaysOutcome {
  const rule = ruleOf(comparison);
  const headlineOnly = (headline: string): DaysOutcome => ({ headline, lines: [] });
  if (result.outcome === 'untested') return headlineOnly(describeFinding(comparison, result));
  if (result.outcome === 'failed')
    return headlineOnly(`Your plugin failed on day ${comparison.days.length}.`);
  if (result.outcome === 'unmoved')
    return headlineOnly(
      isCustomMetric(measure) ? describeCustomMetric(measure) : `${capitalized(rule)} didn’t move any Pod.`,
    );

  const changed = changedRows(comparison, result);
  const fit = changed.find(({ figure, countsDays }) => countsDays && figure !== measure.figure);
  const others = changed.filter((row) => row.figure !== measure.figure && row !== fit);
  const gains = others.filter((row) => meanChangeOf(row) < 0);
  const isToldByApp = (row: MetricRow) =>
    metricOf(row).isToldByApp && row.hasHarm && !row.without.some(Boolean);
  const allHarms = describeAppHarms(comparison, result);
  const headlineHarm = isToldByApp(measure) ? allHarms.find(({ kind }) => kind === 'one zone') : undefined;
  const harms = allHarms.filter((harm) => harm !== headlineHarm);
  const costs = others.filter((row) => meanChangeOf(row) > 0 && !isToldByApp(row));
  const isGoodSoFar = gains.length > 0 || (fit ?? measure).verdict !== 'worse';
  const remarks = [
    ...customMetricRows(result).flatMap((row) => (row === measure ? [] : describeCustomMetric(row))),
    ...(changed.length === 0 ? describeUnchanged(comparison) : []),
  ];
  const lines: OutcomeLine[] = [];
  if (remarks.length > 0) lines.push({ phrases: [remarks.join(' ')] });
  if (fit) lines.push(buildFitLine(fit));
  lines.push(...buildChangeLines(gains, false), ...buildChangeLines(costs, isGoodSoFar));
  for (const [index, { words, rest, day }] of harms.entries()) {
    const opening = isGoodSoFar && costs.length + index === 0 ? 'But ' : 'Also, ';
    lines.push({ phrases: [opening, { words, isGain: false }, rest], day });
  }
  const isMentioned = (row: MetricRow): boolean =>
    row === measure ||
    isCustomMetric(row) ||
    changed.some(
      (each) => each.figure === row.figure || (metricOf(each).isUnplaced && metricOf(row).isUnplaced),
    );
  const unmentioned = result.rows.filter((row) => isChange(row) && !isMentioned(row));
  return {
    headline: headlineHarm
      ? `With ${rule}, ${headlineHarm.words}${headlineHarm.rest}`
      : buildHeadline(rule, measure, changed[0], result),
    lines: withOtherChanges(lines, unmentioned, result),
  };
}

/** Appends the changed metrics in `rows` to a summary. If it has several lines, only adds their count. */
function withOtherChanges(
  lines: readonly OutcomeLine[],
  rows: readonly MetricRow[],
  { shift }: ComparisonResult,
): readonly OutcomeLine[] {
  const [first, ...rest] = lines;
  if (rows.length === 0) return first ? lines : [{ phrases: ['We found no other clear gain or loss.'] }];
  if (!first || rest.length === 0)
    return [...lines, { phrases: [rows.map((row) => `${describeMetricChange(row, shift)}.`).join(' ')] }];
  // The button for the whole table follows the first line.
  const remark = ` ${capitalized(spellCount(rows.length, 'more metric'))} changed.`;
  return [{ ...first, phrases: [...first.phrases, remark] }, ...rest];
}

function buildHeadline(
  rule: string,
  measure: Measure,
  change: ChangedMetric | undefined,
  { hasMovedPods, shift }: ComparisonResult,
): string {
  const subject = capitalized(rule);
  if (isCustomMetric(measure)) return describeCustomMetric(measure);
  if (missesTheProblem(measure))
    return `${subject} ${hasMovedPods ? 'moves Pods, but doesn’t help more of them' : 'doesn’t help more Pods'} fit.`;
  if (mayGain(measure)) return `${subject} may help, but the gain could be chance.`;
  if (!change && isChange(measure)) return `${describeMetricChange(measure, shift)}.`;
  if (!change)
    return hasMovedPods
      ? `${subject} moves Pods, but no metric clearly changed.`
      : 'No metric clearly changed.';
  if (measure.countsDays) return `${subject} fits all Pods on ${describeFit(measure).join('')}`;
  const occurrence = describeOccurrence(change);
  if (occurrence) return `With ${rule}, ${occurrence.words}${occurrence.rest}`;
  const { before, after } = meansOf(change);
  const falls = meanChangeOf(change) < 0;
  const predicate =
    change.lead.changes?.(before, after, falls) ??
    `${change.lead.does(after).join(' ')} on average, ${falls ? 'down' : 'up'} from ${before}`;
  return `${subject} ${predicate}.`;
}

function describeFit(unplaced: Measure): [days: string, rest: string] {
  const before = countDaysAllPodsFit(unplaced.without);
  const after = countDaysAllPodsFit(unplaced.with);
  const rest = after === before ? ' either way' : `, ${after > before ? 'up' : 'down'} from ${before}`;
  // Only say that a loss could be chance. For a gain, the headline already says so.
  const doubt = after >= before || isChange(unplaced) ? '' : ', which could be chance';
  return [`${after} of ${formatDays(unplaced.with.length)}`, `${rest}${doubt}.`];
}

function buildFitLine(unplaced: Measure): OutcomeLine {
  const [words, rest] = describeFit(unplaced);
  const isGain = unplaced.verdict === 'better';
  return { phrases: [isGain ? 'All Pods fit on ' : 'But all Pods fit on ', { words, isGain }, rest] };
}

function describeCustomMetric(row: MetricRow): string {
  if (isChange(row)) return `${describeMetricChange(row)}.`;
  return `“${row.name}” didn’t change${row.verdict === 'same' ? '' : ' by more than chance'}.`;
}

/** Says how many Pods fit and are preempted, for a rule that changes none of the main metrics. */
const describeUnchanged = (comparison: Comparison): string[] => [
  `All Pods fit on ${describeFit(buildUnplacedMetric(comparison)).join('')}`,
  ...(comparison.changesPreemption ? [describePreemptions(comparison.days)] : []),
];

const meansOf = (row: MetricRow): { before: string; after: string } => ({
  before: formatMetricValue(row, meanOf(row.without)),
  after: formatMetricValue(row, meanOf(row.with)),
});

/** A sentence split into the part to highlight (`words`) and the rest. */
interface Statement {
  readonly words: string;
  readonly rest: string;
}

/**
 * Describes a change as a number of days, such as "… on 12 of 30 days, up from 3". Returns undefined if that
 * count doesn't reflect the change.
 */
function describeOccurrence(row: ChangedMetric): Statement | undefined {
  const [before, after] = [row.without.filter(Boolean).length, row.with.filter(Boolean).length];
  if (!row.lead.occurs || (after - before) * meanChangeOf(row) <= 0) return undefined;
  const rest = ` on ${after} of ${formatDays(row.with.length)}, ${after > before ? 'up' : 'down'} from ${before}.`;
  return { words: row.lead.occurs, rest };
}

/**
 * Builds one line for all changes in averages, and one for each change that's clearer as a number of days. If
 * `contrasts` is true, the first line starts with "But".
 */
function buildChangeLines(rows: readonly ChangedMetric[], contrasts: boolean): OutcomeLine[] {
  const averaged = rows.filter((row) => !describeOccurrence(row));
  const lines = averaged.length > 0 ? [buildAverageLine(contrasts ? 'But an' : 'An', averaged)] : [];
  for (const row of rows) {
    const { words, rest = '' } = describeOccurrence(row) ?? {};
    const opening = contrasts && lines.length === 0 ? 'But ' : 'Also, ';
    if (words) lines.push({ phrases: [opening, highlight(row, words), rest] });
  }
  return lines;
}

const highlight = (row: MetricRow, words: string): Phrase =>
  metricOf(row).judged ? { words, isGain: row.verdict === 'better' } : words;

function buildAverageLine(article: string, rows: readonly ChangedMetric[]): OutcomeLine {
  const clauses = rows.flatMap((row, index): Phrase[] => {
    const { before, after } = meansOf(row);
    const [verb, amount] = row.lead.does(after);
    const link = index === 0 ? '' : index === rows.length - 1 ? ', and ' : ', ';
    return [`${link}${verb} `, highlight(row, amount), ` instead of ${before}`];
  });
  return { phrases: [`${article} average day `, ...clauses, '.'] };
}

/**
 * Describes the problems that an app only has with the rule, however rarely: a Pod without a node, or all
 * Pods in one zone.
 */
function describeAppHarms(
  comparison: Comparison,
  { harms }: ComparisonResult,
): (Statement & { kind: 'no node' | 'one zone'; day: number })[] {
  const { pods, days } = comparison;
  const all = [...new Set(pods.map(({ app }) => app))];
  return (['no node', 'one zone'] as const).flatMap((kind) => {
    const apps = harms.filter((harm) => harm.kind === kind).map(({ app }) => app);
    if (apps.length === 0) return [];
    const hitOn = ({ places }: DayOutcome): string[] =>
      kind === 'one zone'
        ? appsInOneZone(comparison, places)
        : pods.flatMap(({ app }, index) => (typeof places[index] === 'number' ? [] : app));
    const hits = days.map((day) => Number(hitOn(day.with).some((app) => apps.includes(app))));
    const names = apps.map((app) => shortName(app, all));
    if (names.length > APPS_MAX) names.splice(APPS_MAX - 1, names.length, 'another app');
    const subject = new Intl.ListFormat('en', { type: 'disjunction' }).format(names);
    const words = kind === 'one zone' ? `${subject} ends up in one zone` : `a Pod of ${subject} gets no node`;
    const doubt = verdictOf([], hits) === 'worse' ? '' : ' That could be chance.';
    return {
      kind,
      words,
      rest: ` on ${formatDays(hits.filter(Boolean).length)}, up from 0.${doubt}`,
      day: hits.indexOf(1) + 1,
    };
  });
}
