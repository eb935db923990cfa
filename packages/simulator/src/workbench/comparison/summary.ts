/** Builds the tables and captions that `display` shows for a scheduler comparison. */
import type { View } from '../../display/display.ts';
import { formatDays } from './change-words.ts';
import type { Comparison } from './comparison.ts';
import { buildSeries, formatShortNumber, meanOf, type Side } from './figures.ts';
import { describeFinding, describeMetricChange } from './finding.ts';
import { describeReads } from './read-words.ts';
import { analyzeComparison, type ComparisonResult, type MetricRow } from './result.ts';
import { adviceFor } from './untested-words.ts';
import { describeHarms } from './warning.ts';

/**
 * Names what differs from the default scheduler: "your plugin", "your configuration" or both. Next to a
 * configuration, a plugin that treats all nodes alike isn't mentioned.
 * @param both the name for a plugin and a configuration together
 */
export function ruleNameOf({ isConfigured, days }: Comparison, both = 'your changes'): string {
  if (!isConfigured) return 'your plugin';
  return days.some((day) => day.with.hasPluginActed) ? both : 'your configuration';
}

/** Returns sentences about the limits of a comparison's result. Backticks mark code. */
export const describeCaveats = (comparison: Comparison, result: ComparisonResult): string[] => [
  ...adviceFor(result.untested),
  ...describeReads(comparison, result),
  ...(hasLoop(comparison) ? [LOOPING] : []),
  ...(comparison.repeats === false
    ? ['We ran day 1 twice, and its Pods went to different nodes, so these metrics may be skewed.']
    : []),
];

const hasLoop = ({ days }: Comparison): boolean =>
  days.some((day) => day.with.keepsPreempting || day.without.keepsPreempting);

/** The scheduler's message about a Pod that doesn't fit, without the part about preemption. */
export const shortReason = (message: string): string =>
  message.replace(/ (?:no new claims to deallocate|preemption: ).*/, '');

/** Returns the caveats, and a sentence about the app that's worst affected by lacking a node. */
export function remarksOf(comparison: Comparison, result: ComparisonResult): string[] {
  const { unfit, hasMovedPods } = result;
  const caveats = describeCaveats(comparison, result);
  if (!unfit || hasLoop(comparison)) return caveats;
  const lack = `${unfit.name} lacks a node on ${unfit.with} of ${formatDays(comparison.days.length)}`;
  const sides = hasMovedPods
    ? `with ${ruleNameOf(comparison)}, and ${unfit.with === unfit.without ? 'also ' : ''}on ${unfit.without || 'none'} without`
    : 'with the default scheduler';
  return [...caveats, `${lack} ${sides}. ${shortReason(unfit.note)}`];
}

const LOOPING =
  'A preempted Pod kept coming back, only to be preempted again. To end the day, we stopped replacing it, so it counts as a Pod that doesn’t fit.';

/** Builds the view for `display(comparison.findings)`. Metrics without a row go in the caption. */
export function buildFindingsView(comparison: Comparison): View {
  const result = analyzeComparison(comparison);
  const title = describeFinding(comparison, result);
  const series = buildSeries(comparison);
  const others = result.rows
    .slice(series.length)
    .filter(({ verdict }) => verdict === 'rises' || verdict === 'falls')
    .map((row) => describeMetricChange(row, result.shift))
    .flatMap((sentence) => (title.includes(sentence) ? [] : `${sentence}.`));
  const caveat = 'Each day places the Pods from scratch, but a real scheduler never moves a running Pod.';
  return {
    ...tableOf(result.rows.slice(0, series.length)),
    title,
    caption: [describeHarms(comparison, result.harms), caveat, ...others, ...remarksOf(comparison, result)]
      .join(' ')
      .trim(),
  };
}

/** Builds the view for `display(comparison)`. */
export function buildCountsView(comparison: Comparison): View {
  const { days } = comparison;
  const fits = (side: Side): number => days.filter((day) => day[side].figures.pending === 0).length;
  const waits = days.filter((day) => day.with.figures.waiting > 0).length;
  const count = `Every Pod fits on ${fits('with')} of ${formatDays(days.length)}, and on ${fits('without')} without ${ruleNameOf(comparison)}.`;
  const caption = waits > 0 ? `${count} On ${formatDays(waits)}, a Pod is still held back.` : count;
  return {
    ...tableOf(buildSeries(comparison, 'appsAtRisk')),
    caption: days.at(-1)?.with.error ? describeFinding(comparison) : caption,
  };
}

function meanAndRange(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)].map(formatShortNumber);
  return least === most ? `${least}` : `${formatShortNumber(meanOf(values))} (${least}–${most})`;
}

const tableOf = (series: readonly MetricRow[]): View & { kind: 'table' } => ({
  kind: 'table',
  isComparison: true,
  columns: ['mean (range)', 'without', 'with', 'verdict'].map((title) => ({ title })),
  rows: series.map(({ name, verdict, ...sides }) => [
    { text: name },
    { text: meanAndRange(sides.without) },
    { text: meanAndRange(sides.with) },
    { text: verdict, tone: verdict === 'better' ? 'good' : verdict === 'worse' ? 'bad' : 'muted' },
  ]),
});
