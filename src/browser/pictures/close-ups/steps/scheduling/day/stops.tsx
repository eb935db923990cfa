/**
 * The stops (keyframes) of a scheduler comparison. The last one says what the reader's plugin or
 * configuration changed, or why it changed nothing.
 */
import { nameOf } from '../../../../../../explain/questions/run.ts';
import { formatCount } from '../../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../../close-up.ts';
import { COLUMNS_MAX, formatResourceName } from './columns.ts';
import type { DayFacts } from './facts.ts';

export type ExtensionPoint = 'filter' | 'score';

/** Lists up to two names, and counts more than that: "node-1", "node-1 and node-2", "3 nodes". */
export const formatNamesOrCount = (names: readonly string[], thing: string): string =>
  names.length > 2 ? formatCount(names.length, thing) : names.map(nameOf).join(' and ');

export function dayStops(day: DayFacts, point: ExtensionPoint): Stop[] {
  const resource = formatResourceName(day.resource);
  const heights =
    day.columns.length > COLUMNS_MAX
      ? ` A tile is a node, and shows how much of its ${resource} is taken.`
      : ` Taller blocks request more ${resource}.`;
  return [
    {
      name: 'Empty',
      caption: `Each day runs twice: without ${day.ruleName}, and with it.`,
    },
    {
      name: 'Pods',
      caption: `Each day has ${formatCount(day.arrivals, 'Pod')}, in a new order.${day.resource === 'pods' ? '' : heights}`,
      shows: [day.blocks, day.loads],
      seconds: 1.4,
    },
    { name: 'Totals', caption: describeResult(day, point), seconds: 0.3 },
  ];
}

function describeResult(day: DayFacts, point: ExtensionPoint): string {
  if (day.outcome === 'untested') return day.sentence;
  if (day.repeats === false) return `${day.sentence} Day 1 didn’t repeat.`;
  if (day.error) return `Your plugin failed on day ${day.number}, so the comparison stopped there.`;
  return day.outcome === 'unmoved' ? explainNoMoves(day, point).join(' ') : day.sentence;
}

/** Explains, in one or two sentences, why both schedulers placed all Pods identically. */
export function explainNoMoves(day: DayFacts, point: ExtensionPoint): string[] {
  if (day.isConfigured)
    return day.unusedProfiles.length > 0
      ? [`No Pod went elsewhere, and none asks for the profile ${day.unusedProfiles.join(' or ')}.`]
      : ['Both sides are the same, and we can’t tell why.', `This cluster may not test ${day.ruleName}.`];
  if (day.hasPluginActed) {
    const { points = [point === 'score' ? 'Score' : 'Filter'] } = day;
    if (points.includes('Score'))
      return ['Your plugin never changed the winner, so no Pod moved.', 'Try more points, or more weight.'];
    return points.includes('Filter') || points.includes('PreFilter')
      ? ['Your plugin never ruled out the winner, so no Pod moved.']
      : ['Your plugin neither filters nor scores nodes, and no Pod moved.'];
  }
  if (day.isNeverCalled) return [`Your plugin was never called to ${point} a node, so no Pod moved.`];
  return [
    `Your plugin ${point === 'score' ? 'preferred no node' : 'let every node through'}.`,
    'Edit it, or try a starter.',
  ];
}
