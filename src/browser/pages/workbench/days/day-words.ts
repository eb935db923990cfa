/** The caption of the day in view: why it was chosen, and why a Pod got no node. */
import type { Comparison } from '#engine';
import { appsInOneZone, type Side } from '../../../../engine/workbench/comparison/figures.ts';
import { insteadOf, metricOf, valueInWords } from '../../../../engine/workbench/comparison/metrics.ts';
import { type ComparisonResult, isChange } from '../../../../engine/workbench/comparison/result.ts';
import { shortReason } from '../../../../engine/workbench/comparison/summary.ts';
import { nameOf } from '../../../../explain/questions/run.ts';
import { counted } from '../../../base/words/count-words.ts';
import { ruleOf } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { type Measure, tellingDay } from './measure.ts';

/** The first sentence follows "Day 4". */
export function dayInWords(
  comparison: Comparison,
  result: ComparisonResult,
  measure: Measure,
  number: number,
): [summary: string, trouble: string] {
  if (!result.hasMovedPods) return [`: ${refusalOn(comparison, number, 'with') ?? 'every Pod fits.'}`, ''];
  const kind = measure.verdict === 'better' ? 'gain' : measure.verdict === 'worse' ? 'loss' : 'difference';
  const isBiggest =
    result.outcome === 'changed' && isChange(measure) && number === tellingDay(comparison, measure);
  const varies = new Set(measure.with.map((value, day) => value - (measure.without[day] ?? 0))).size > 1;
  const choice = varies ? ` shows the biggest ${kind}` : ` shows the same ${kind} as every day`;
  return [`${isBiggest ? choice : ''}: ${valuesOn(measure, number)}.`, troubleOn(comparison, result, number)];
}

function valuesOn(measure: Measure, number: number): string {
  const before = valueInWords(measure, measure.without[number - 1] ?? 0);
  const after = valueInWords(measure, measure.with[number - 1] ?? 0);
  return (
    metricOf(measure).lead?.onDay(after, before) ??
    `“${measure.name}” is ${after} ${insteadOf(after, before)}`
  );
}

/** The worst thing that happens with the rule on this day, or else without it. */
function troubleOn(comparison: Comparison, { harms }: ComparisonResult, number: number): string {
  const rule = ruleOf(comparison);
  const refusal = refusalOn(comparison, number, 'with');
  const usual = refusalOn(comparison, number, 'without');
  const exposed = appsInOneZone(comparison, comparison.days[number - 1]?.with.places ?? []).find((app) =>
    harms.some((harm) => harm.kind === 'one zone' && harm.app === app),
  );
  if (exposed) return `With ${rule}, ${exposed} is in one zone${refusal ? `, and ${refusal}` : '.'}`;
  if (refusal) return `${refusal === usual ? 'On both sides' : `With ${rule}`}, ${refusal}`;
  return usual ? `With the default scheduler, ${usual}` : '';
}

function refusalOn({ days, nodes, pods }: Comparison, number: number, side: Side): string | undefined {
  const day = days[number - 1];
  const unplaced =
    day?.[side].unplaced?.flatMap(({ reason, pods }) => pods.map((index) => ({ reason, index }))) ?? [];
  // A Pod that the default scheduler places says the most about the rule.
  const first = unplaced.find(({ index }) => typeof day?.without.places[index] === 'number') ?? unplaced[0];
  const pod = first && pods[first.index];
  if (!pod) return undefined;
  const name = nameOf(pod.key);
  const reason = shortReason(first.reason);
  if (reason.includes(` ${nodes.length} Insufficient cpu`))
    return `no node has ${counted((pod.requests['cpu'] ?? 0) / 1_000, 'CPU')} left for the Pod ${name}.`;
  return reason.startsWith('0/')
    ? `the scheduler refuses ${name}: “${reason}”`
    : `${name} has no node. ${reason}`;
}
