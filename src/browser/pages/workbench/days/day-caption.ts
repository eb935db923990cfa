/**
 * Builds the caption for the selected day (round) of a scheduler comparison: why that day is shown, and why a
 * Pod got no node. The reader's "rule" is their plugin or configuration.
 */

import { appsInOneZone, type Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { formatMetricValue, insteadOf, metricOf } from '@one-pod/simulator/workbench/comparison/metrics.ts';
import { type ComparisonResult, isChange } from '@one-pod/simulator/workbench/comparison/result.ts';
import { shortReason } from '@one-pod/simulator/workbench/comparison/summary.ts';
import type { Comparison } from '#engine';
import { nameOf } from '../../../../explain/questions/run.ts';
import { formatCount } from '../../../../explain/wording/format-count.ts';
import { ruleOf } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { findBestExampleDay, type Measure } from './measure.ts';

/**
 * Describes day `number`, counted from 1. The summary continues a label such as "Day 4", as in ": every Pod
 * fits."
 */
export function describeDay(
  comparison: Comparison,
  result: ComparisonResult,
  measure: Measure,
  number: number,
): [summary: string, problem: string] {
  if (!result.hasMovedPods)
    return [`: ${describeUnplacedPod(comparison, number, 'with') ?? 'every Pod fits.'}`, ''];
  const kind = measure.verdict === 'better' ? 'gain' : measure.verdict === 'worse' ? 'loss' : 'difference';
  const isBiggest =
    result.outcome === 'changed' && isChange(measure) && number === findBestExampleDay(comparison, measure);
  const varies = new Set(measure.with.map((value, day) => value - (measure.without[day] ?? 0))).size > 1;
  const choice = varies ? ` shows the biggest ${kind}` : ` shows the same ${kind} as every day`;
  return [
    `${isBiggest ? choice : ''}: ${describeValues(measure, number)}.`,
    describeWorstProblem(comparison, result, number),
  ];
}

function describeValues(measure: Measure, number: number): string {
  const before = formatMetricValue(measure, measure.without[number - 1] ?? 0);
  const after = formatMetricValue(measure, measure.with[number - 1] ?? 0);
  return (
    metricOf(measure).lead?.onDay(after, before) ??
    `“${measure.name}” is ${after} ${insteadOf(after, before)}`
  );
}

/**
 * Describes the day's worst problem with the reader's rule, or with the default scheduler if the rule has
 * none.
 */
function describeWorstProblem(comparison: Comparison, { harms }: ComparisonResult, number: number): string {
  const rule = ruleOf(comparison);
  const refusal = describeUnplacedPod(comparison, number, 'with');
  const usual = describeUnplacedPod(comparison, number, 'without');
  const exposed = appsInOneZone(comparison, comparison.days[number - 1]?.with.places ?? []).find((app) =>
    harms.some((harm) => harm.kind === 'one zone' && harm.app === app),
  );
  if (exposed) return `With ${rule}, ${exposed} is in one zone${refusal ? `, and ${refusal}` : '.'}`;
  if (refusal) return `${refusal === usual ? 'On both sides' : `With ${rule}`}, ${refusal}`;
  return usual ? `With the default scheduler, ${usual}` : '';
}

function describeUnplacedPod(
  { days, nodes, pods }: Comparison,
  number: number,
  side: Side,
): string | undefined {
  const day = days[number - 1];
  const unplaced =
    day?.[side].unplaced?.flatMap(({ reason, pods }) => pods.map((index) => ({ reason, index }))) ?? [];
  // Prefer a Pod that the default scheduler did place, because it best shows the effect of the reader's rule.
  const first = unplaced.find(({ index }) => typeof day?.without.places[index] === 'number') ?? unplaced[0];
  const pod = first && pods[first.index];
  if (!pod) return undefined;
  const name = nameOf(pod.key);
  const reason = shortReason(first.reason);
  if (reason.includes(` ${nodes.length} Insufficient cpu`))
    return `no node has ${formatCount((pod.requests['cpu'] ?? 0) / 1_000, 'CPU')} left for the Pod ${name}.`;
  return reason.startsWith('0/')
    ? `the scheduler refuses ${name}: “${reason}”`
    : `${name} has no node. ${reason}`;
}
