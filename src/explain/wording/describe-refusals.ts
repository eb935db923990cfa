/** Why the scheduler ruled out a node, in plain words. */

import type { NodeRefusal } from '@one-pod/simulator/internal/scheduler/trace-events.ts';
import type { TraceEvent } from '#engine';
import { groupBy } from '../group-by.ts';
import { insufficientResources } from '../why/messages/refusals.ts';

/** A reason in the singular and the plural, such as "is full" and "are full". */
type Forms = readonly [one: string, several: string];

function formsOf({ plugin, reasons: [reason = ''] }: NodeRefusal): Forms {
  const [missing] = insufficientResources([reason]);
  if (missing !== undefined) {
    const resource = missing === 'cpu' ? 'CPU' : missing;
    return [`doesn't have enough ${resource}`, `don't have enough ${resource}`];
  }
  if (plugin === 'TaintToleration') return ['has a taint', 'have a taint'];
  if (plugin === 'NodeResourcesFit') return ['is full', 'are full'];
  if (plugin === 'NodeUnschedulable') return ['is cordoned', 'are cordoned'];
  // Reasons such as "node(s) didn't match…" are in the past tense, where only "were" has a singular.
  const pastTenseReason = /^node\(s\) (.+)$/.exec(reason)?.[1];
  if (pastTenseReason !== undefined) return [pastTenseReason.replace(/^were/, 'was'), pastTenseReason];
  return [`was ruled out by ${plugin}`, `were ruled out by ${plugin}`];
}

/**
 * Lists why nodes were ruled out, with the most frequent reason first: "3 nodes don't have enough memory,
 * control-plane has a taint".
 */
export function describeNodeRefusals(refusals: readonly NodeRefusal[]): string {
  return groupBy(refusals, (refusal) => formsOf(refusal)[0])
    .sort((a, b) => b.length - a.length)
    .map((group) => {
      const [one, several] = formsOf(group[0]);
      return group.length === 1 ? `${group[0].node} ${one}` : `${group.length} nodes ${several}`;
    })
    .join(', ');
}

/**
 * Describes why a Pod wasn't scheduled although nodes passed Filter: a plugin failed, or rejected it later.
 */
export function describeCycleFailure({ reason, error, plugins }: TraceEvent<'cycle.failed'>['data']): string {
  const plugin = error?.plugin ?? plugins[0] ?? 'the scheduler';
  return `${plugin} ${reason === 'SchedulerError' ? 'failed' : 'rejects it'}`;
}
