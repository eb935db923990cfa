/** What the workbench says about the reader's code itself: how often its filter rejected a node, and likely mistakes. */
import type { Comparison } from '#engine';
import type { ComparisonResult } from '../../../../engine/workbench/comparison/result.ts';
import { caveatsOf } from '../../../../engine/workbench/comparison/summary.ts';
import { lackOf } from '../../../../engine/workbench/comparison/untested-words.ts';

const MISREADS_MAX = 2;

/** Undefined if the reader has no filter. */
const rejectionsIn = ({ days }: Comparison): number | undefined =>
  days[0]?.with.rejections === undefined
    ? undefined
    : days.reduce((sum, day) => sum + (day.with.rejections ?? 0), 0);

const times = (count: number): string =>
  ['not at all', 'once', 'twice'][count] ?? `${count.toLocaleString('en')} times`;

/** Empty unless a filter of the reader's rejected a node. */
export function rejectionsInWords(comparison: Comparison, number: number): string {
  const { days } = comparison;
  const all = rejectionsIn(comparison);
  if (!all) return '';
  const today = times(days[number - 1]?.with.rejections ?? 0);
  if (days.length === 1) return `Your filter rejected a node ${today}.`;
  return `Your filter rejected a node ${times(all)} in ${days.length} days, and ${today} on this day.`;
}

/** Code is in backquotes. */
export function adviceOn(comparison: Comparison, result: ComparisonResult): string[] {
  const { days, plannedDays, misread = [] } = comparison;
  const { outcome, untested } = result;
  const gaps = untested.filter(({ figure }) => figure === undefined);
  const mistakes = misread
    .slice(0, MISREADS_MAX)
    .map(({ read, instead }) => `\`${read}\` is always undefined. Read \`${instead}\` instead.`);
  const advice = [...mistakes, ...caveatsOf(comparison, result, 'metric')];
  if (outcome !== 'untested' && untested.length > 0)
    advice.unshift(
      gaps.length > 0
        ? `Part of your rule couldn’t be tested, because ${lackOf(gaps)}.`
        : `Your metric couldn’t be counted, because ${lackOf(untested)}.`,
    );
  if (outcome === 'unmoved' && mistakes.length === 0) advice.push(guessWhyUnmoved(comparison));
  if (days.length < plannedDays && !days.at(-1)?.with.error)
    advice.push(`Only ${days.length} of the ${plannedDays} days have run.`);
  return advice.filter(Boolean);
}

function guessWhyUnmoved(comparison: Comparison): string {
  const rejections = rejectionsIn(comparison);
  if (rejections) return '';
  // The Score workbench's plugin or a configuration may be what the reader is working on.
  const onlyFilters = !comparison.isConfigured && comparison.days.every((day) => !day.with.hasPluginActed);
  return rejections === 0 && onlyFilters
    ? 'Your filter never rejected a node. To reject one, it has to `return Status.unschedulable(…)`.'
    : 'On these days, Pods only arrive. None restarts or finishes.';
}
