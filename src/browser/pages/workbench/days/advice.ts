/**
 * Generates feedback on the reader's scheduler plugin: how often its filter rejected a node, and likely
 * mistakes.
 */
import type { Comparison } from '#engine';
import type { ComparisonResult } from '../../../../engine/workbench/comparison/result.ts';
import { caveatsOf } from '../../../../engine/workbench/comparison/summary.ts';
import { lackOf } from '../../../../engine/workbench/comparison/untested-words.ts';

const MISREADS_MAX = 2;

/** Counts how often the reader's filter rejected a node, over all days. Undefined if they have no filter. */
const countRejections = ({ days }: Comparison): number | undefined =>
  days[0]?.with.rejections === undefined
    ? undefined
    : days.reduce((sum, day) => sum + (day.with.rejections ?? 0), 0);

const formatTimes = (count: number): string =>
  ['not at all', 'once', 'twice'][count] ?? `${count.toLocaleString('en')} times`;

/**
 * Says how often the reader's filter rejected a node, in total and on day `number`. Empty if it never did.
 */
export function describeRejections(comparison: Comparison, number: number): string {
  const { days } = comparison;
  const all = countRejections(comparison);
  if (!all) return '';
  const today = formatTimes(days[number - 1]?.with.rejections ?? 0);
  if (days.length === 1) return `Your filter rejected a node ${today}.`;
  return `Your filter rejected a node ${formatTimes(all)} in ${days.length} days, and ${today} on this day.`;
}

/** Returns sentences about likely mistakes and the limits of the comparison. Backticks in them mark code. */
export function buildAdvice(comparison: Comparison, result: ComparisonResult): string[] {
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
  const rejections = countRejections(comparison);
  if (rejections) return '';
  // Only blame the filter if there's no active scoring plugin or configuration that the reader may be working
  // on.
  const onlyFilters = !comparison.isConfigured && comparison.days.every((day) => !day.with.hasPluginActed);
  return rejections === 0 && onlyFilters
    ? 'Your filter never rejected a node. To reject one, it has to `return Status.unschedulable(…)`.'
    : 'On these days, Pods only arrive. None restarts or finishes.';
}
