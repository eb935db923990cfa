/** The caption of the day in view: why it was chosen, and why a Pod got no node. */
import type { Comparison } from '#engine';
import type { Side } from '../../../../engine/workbench/comparison/figures.ts';
import { isChange } from '../../../../engine/workbench/comparison/result.ts';
import { shortReason } from '../../../../engine/workbench/comparison/summary.ts';
import { nameOf } from '../../../../explain/questions/run.ts';
import { counted } from '../../../base/words/count-words.ts';
import { type Measure, tellingDay } from './measure.ts';
import { ruleOf, valueInWords } from './outcome.ts';

/** Follows "Day 4". */
export function dayInWords(
  comparison: Comparison,
  measure: Measure,
  number: number,
  hasMovedPods: boolean,
): string {
  const refusal = refusalOn(comparison, number, 'with');
  if (!hasMovedPods) return `: ${refusal ?? 'every Pod fits.'}`;
  const kind = measure.verdict === 'better' ? 'gain' : measure.verdict === 'worse' ? 'loss' : 'difference';
  const choice = isChange(measure) && number === tellingDay(measure) ? ` shows the biggest ${kind}` : '';
  const before = measure.without[number - 1] ?? 0;
  const after = measure.with[number - 1] ?? 0;
  const rule = ruleOf(comparison);
  const usual = refusalOn(comparison, number, 'without');
  const reason = refusal ? ` With ${rule}, ${refusal}` : usual ? ` Without ${rule}, ${usual}` : '';
  const other = before === after ? 'either way' : `instead of ${valueInWords(measure, before)}`;
  if (measure.figure !== 'pending') {
    const name = measure.figure === 'cost' ? 'the cost' : `“${measure.name}”`;
    return `${choice}: ${name} is ${valueInWords(measure, after)} ${other}.${reason}`;
  }
  if (after === 0) return `${choice}: every Pod ${before > 0 ? 'now fits' : 'fits either way'}.${reason}`;
  return `${choice}: there’s no node for ${counted(after, 'Pod')} ${other}.${reason}`;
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
    return `${name} needs ${counted((pod.requests['cpu'] ?? 0) / 1_000, 'CPU')}, and no node has that much left.`;
  return reason.startsWith('0/') ? `${name} gets “${reason}”` : `${name} has no node. ${reason}`;
}
