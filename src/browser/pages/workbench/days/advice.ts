/**
 * Generates feedback on the reader's scheduler plugin: how often its filter rejected a node, and likely
 * mistakes. A "day" is one round of the comparison with the default scheduler.
 */

import { formatDuration, millis } from '@one-pod/simulator/sim/time.ts';
import type { ComparisonResult } from '@one-pod/simulator/workbench/comparison/result.ts';
import { describeCaveats } from '@one-pod/simulator/workbench/comparison/summary.ts';
import { describeMissingFields } from '@one-pod/simulator/workbench/comparison/untested-words.ts';
import type { Comparison } from '#engine';

const MISREADS_MAX = 2;
const UNIFORM_READS_MAX = 2;
/** The extension points that mainly affect when a Pod is scheduled, rather than where. */
const TIMING_POINTS = ['PreEnqueue', 'QueueSort', 'Permit', 'PreBind', 'Bind'];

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
  const advice = [...mistakes, ...describeCaveats(comparison, result)];
  if (outcome !== 'untested' && untested.length > 0)
    advice.unshift(
      gaps.length > 0
        ? `Part of your rule couldn’t be tested, because ${describeMissingFields(gaps)}.`
        : `Your metric couldn’t be counted, because ${describeMissingFields(untested)}.`,
    );
  const timing = outcome === 'failed' ? [] : describeTiming(comparison);
  advice.unshift(...timing);
  if (outcome === 'unmoved' && mistakes.length + timing.length === 0)
    advice.push(guessWhyUnmoved(comparison));
  if (days.length < plannedDays && !days.at(-1)?.with.error)
    advice.push(`Only ${days.length} of the ${plannedDays} days have run.`);
  return advice.filter(Boolean);
}

/** Describes what a plugin did to the Pods' waiting time, which no metric shows. */
function describeTiming({ days, hasUnitlessSleep }: Comparison): string[] {
  const delayMs = Math.max(...days.map((day) => (day.with.bindingDelay ?? 0) / 1_000));
  const points = days[0]?.with.plugins?.flatMap((plugin) => plugin.points) ?? [];
  const rounded = millis(delayMs < 1_000 ? Math.round(delayMs) : 1_000 * Math.round(delayMs / 1_000));
  return [
    rounded > 0 ? `Your plugin delayed bindings by up to ${formatDuration(rounded)}.` : [],
    hasUnitlessSleep
      ? "A plain number in `sleep` counts microseconds. For milliseconds, write `sleep(delay + 'ms')`."
      : [],
    points.some((point) => TIMING_POINTS.includes(point))
      ? 'The metrics only count where Pods end up, and not how long they wait.'
      : [],
  ].flat();
}

function guessWhyUnmoved(comparison: Comparison): string {
  const { uniform = [], absent = [], isConfigured, days } = comparison;
  const rejections = countRejections(comparison);
  if (rejections) return '';
  // Only blame the plugin if it had no effect at all, and the reader hasn't configured the scheduler either.
  const isIdle = !isConfigured && days.every((day) => !day.with.hasPluginActed);
  const sameValues = uniform
    .slice(0, UNIFORM_READS_MAX)
    .map(
      ({ kind, path, value }) =>
        `\`${path}\`, which is \`${value}\` for every ${kind === 'Node' ? 'node' : kind}`,
    );
  if (isIdle && sameValues.length > 0)
    return `Your plugin read ${sameValues.join(', and ')}. To test it, vary that in \`cluster.yaml\`.`;
  if (!isIdle || rejections === undefined)
    return 'On these days, Pods only arrive. None restarts or finishes.';
  // Another sentence already names the missing label, which is the likelier cause.
  return absent.some(({ key }) => key)
    ? 'Your filter never rejected a node.'
    : 'Your filter never rejected a node. Either no node met its condition, or it doesn’t `return Status.unschedulable(…)`.';
}
