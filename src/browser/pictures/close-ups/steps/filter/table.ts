/** Step 13's table for screen readers: which node passes which check, and why the others are out. */
import type { FactTable } from '../../close-up.ts';
import { describeFinding } from './checklist-box.tsx';
import { depthOf, type Facts, type FilterLane, type FilterPluginFacts } from './facts.ts';
import { shortNameOf } from './stops.tsx';

export const table = (facts: Facts): FactTable => [
  ['Node', 'Result', ...facts.plugins.map(shortNameOf)],
  ...facts.lanes.map((lane) => [
    lane.name,
    describeResult(lane),
    ...facts.plugins.map((plugin) => describeAnswer(plugin, lane, facts)),
  ]),
];

function describeResult({ result, reasons }: FilterLane): string {
  if (result === 'out') return `out: ${reasons.map(({ text }) => text).join(', ')}`;
  return result === 'passes' ? 'passes' : 'no result';
}

function describeAnswer(plugin: FilterPluginFacts, lane: FilterLane, facts: Facts): string {
  const [row, depth] = [facts.plugins.indexOf(plugin), depthOf(lane, facts)];
  if (lane.result === 'none' || row > depth) return 'not checked';
  if (plugin.isSkipped) return 'skipped';
  const [finding] = describeFinding(plugin, lane, Number.POSITIVE_INFINITY);
  return `${row < depth ? 'passes' : 'fails'}${finding ? ` (${finding})` : ''}`;
}
