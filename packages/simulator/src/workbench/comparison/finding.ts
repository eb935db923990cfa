/** Writes a comparison's headline: a sentence or two on the significant effects of the reader's rule. */
import { capitalized, describeMeanChange, formatDays } from './change-words.ts';
import type { Comparison } from './comparison.ts';
import { placesFewerPods, type Side } from './figures.ts';
import { formatMetricNumber, isCustomMetric, isSearched, metricOf } from './metrics.ts';
import { analyzeComparison, type ComparisonResult, isChange, type MetricRow } from './result.ts';
import { meanChangeOf, type Shift } from './shift.ts';
import { describeMissingFields } from './untested-words.ts';

const NAMES_MAX = 2;
/** The most changes that a headline mentions. The results table shows the rest. */
const FACTS_MAX = 3;
/** A headline that reports no change mentions the number of days if there were fewer than this. */
const DAYS_ENOUGH = 30;

export function describeFinding(
  comparison: Comparison,
  result: ComparisonResult = analyzeComparison(comparison),
): string {
  const gaps = result.untested.filter(({ figure }) => figure === undefined);
  if (result.outcome === 'untested')
    return `Your rule couldn’t be tested, because ${describeMissingFields(gaps)}.`;
  if (result.outcome === 'failed')
    return `A plugin failed on day ${comparison.days.length}, so the comparison stopped there.`;
  const headline =
    result.outcome === 'changed' ? describeChanges(comparison, result) : describeNoChange(comparison, result);
  if (gaps.length > 0)
    return `${headline} Part of your rule couldn’t be tested: ${describeMissingFields(gaps)}.`;
  return result.untested.length > 0
    ? `${headline} Your metric couldn’t be counted: ${describeMissingFields(result.untested)}.`
    : headline;
}

function describeNoChange(
  { days, changesPreemption }: Comparison,
  { outcome, rows }: ComparisonResult,
): string {
  const after = `After ${formatDays(days.length)}, `;
  if (outcome === 'unmoved') return `${after}every metric is the same on both sides.`;
  const hasCustomMetric = rows.some((row) => isCustomMetric(row) && row.verdict !== 'not tested');
  const none = `${hasCustomMetric ? 'neither our metrics nor yours' : 'none of our metrics'} changed by more than chance.`;
  const sentence = days.length < DAYS_ENOUGH ? after + none : capitalized(none);
  return changesPreemption ? `${describePreemptions(days)} ${sentence}` : sentence;
}

/** Says on how many days Pods were preempted. Preemption is so rare that a change is seldom significant. */
export function describePreemptions(days: Comparison['days']): string {
  const on = (side: Side): number => days.filter((day) => day[side].preempted).length;
  return on('without') + on('with') === 0
    ? 'Preemption couldn’t be tested, because no day needed it.'
    : `Pods are preempted on ${on('without')} of ${formatDays(days.length)} without your rule, and on ${on('with') || 'none'} with it.`;
}

function describeChanges(comparison: Comparison, { rows, leading, shift }: ComparisonResult): string {
  const rowsWith = (verdict: MetricRow['verdict']): MetricRow[] =>
    rows.filter((each) => each.verdict === verdict);
  const customRows = rows.filter((row) => isCustomMetric(row) && isChange(row)).slice(0, NAMES_MAX);
  const allCosts = rowsWith('worse').flatMap((row) => metricOf(row).judged?.loss(row, comparison) ?? []);
  // The sum of pending and waiting Pods can rise significantly even if neither count does by itself.
  const namesUnplaced = rowsWith('worse').some((row) => metricOf(row).isUnplaced);
  if (!namesUnplaced && placesFewerPods(comparison.days)) allCosts.unshift('fewer Pods get a node');
  if (customRows.length + rowsWith('better').length > 0)
    allCosts.push(...rowsWith('rises').flatMap((row) => metricOf(row).sideEffect ?? []));
  // If there are any costs, leave room to mention at least one next to the gains.
  const room = FACTS_MAX - customRows.length;
  const gains = rowsWith('better').slice(0, Math.min(2, room - Math.min(1, allCosts.length)));
  const lost = allCosts.slice(0, Math.min(2, room - gains.length)).join(', and ');
  const gained = [
    customRows.map((row) => describeMetricChange(row)).join(', and '),
    capitalized(describeGains(gains, comparison)),
  ].filter(Boolean);
  // We can't tell whether a change in the reader's own metric is a gain.
  const link = gains.length > 0 ? 'but' : 'and';
  if (gained.length > 0) return `${gained.join('. ')}${lost && `, ${link} ${lost}`}.`;
  if (!leading || (lost && isSearched(leading))) return `With your rule, ${lost}.`;
  return `${describeMetricChange(leading, shift)}${lost && `, and ${lost}`}.`;
}

function describeGains(rows: readonly MetricRow[], comparison: Comparison): string {
  const [first = [], [second, when] = []] = rows.map((row) => metricOf(row).judged?.gain(row, comparison));
  // Put "on 3 of 30 days" before the second gain. At the end, it would seem to apply to both gains.
  if (when) return `${first.join(' ')}, and ${when} also ${second}`;
  return second ? `${first.join(' ')} and ${second}` : first.join(' ');
}

/** Describes a metric's change, such as "Nodes with Job Pods fall from 7.1 to 3 on average". */
export function describeMetricChange(row: Omit<MetricRow, 'verdict'>, shift?: Pick<Shift, 'words'>): string {
  const { subject } = metricOf(row);
  const verb = `${meanChangeOf(row) > 0 ? 'rise' : 'fall'}${subject?.isSingular ? 's' : ''}`;
  const amounts = describeMeanChange(row, (value) => formatMetricNumber(row, value));
  return `${subject?.of(row.name, shift?.words) ?? capitalized(row.name)} ${verb} ${amounts}`;
}
