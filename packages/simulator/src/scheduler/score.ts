/**
 * Step 14, Score: plugins rate each node that fits the Pod. The highest weighted sum wins.
 * Source: pkg/scheduler/schedule_one.go, 1.36.4.
 */
import { objectKey } from '../api/object.ts';
import type { CycleState } from '../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../plugin-api/scheduling/status.ts';
import { scoredEvent } from './fast-path/compact-events.ts';
import type { Filtered } from './filter.ts';
import { isBetter, type ScoreTable } from './framework/score-table.ts';
import type { BatchCycle } from './opportunistic-batch.ts';
import { heapInit } from './queue/heap.ts';
import type { ScheduleResult, SearchContext } from './scheduling-context.ts';

export async function chooseNode(
  context: SearchContext,
  state: CycleState,
  pod: ReadonlyPod,
  { feasible, diagnosis, hint }: Filtered,
  cycle: BatchCycle | undefined,
): Promise<ScheduleResult> {
  const { emit, batch } = context;
  const evaluatedNodes = feasible.length + diagnosis.nodeToStatus.nodes.size;
  const selected = { pod: objectKey(pod), evaluated: evaluatedNodes, feasible: feasible.length };
  // With one feasible node, there's nothing to compare, so no plugin scores it.
  const scores = feasible.length > 1 ? await prioritizeNodes(context, state, pod, feasible) : undefined;
  if (scores instanceof Status) return { outcome: 'error', status: scores };
  if (scores) emit('nodes.scored', scoredEvent(objectKey(pod), scores));
  const winner = scores ? selectHost(scores.totals, scores.lots) : 0;
  const node = (feasible[winner] as NodeInfo).name;
  // Save the ranking, in case the next Pod is identical to this one.
  if (cycle) batch?.store(cycle, hint, node, feasible, scores);
  emit('node.selected', { ...selected, node, ...(scores && { score: scores.totals[winner] ?? 0 }) });
  return { outcome: 'scheduled', node, evaluatedNodes, feasible, diagnosis, ...(scores && { scores }) };
}

/** Scores the nodes with the plugins and the extenders. If there are neither, every node gets 1. */
export async function prioritizeNodes(
  context: Pick<SearchContext, 'framework' | 'sim' | 'emit' | 'extenders'>,
  state: CycleState,
  pod: ReadonlyPod,
  nodes: readonly NodeInfo[],
): Promise<ScoreTable | Status> {
  const { framework, extenders } = context;
  if (!framework.has('score') && !extenders)
    return { nodes: nodes.map(({ name }) => name), plugins: [], totals: nodes.map(() => 1) };
  const error = await framework.runPreScore(pod, nodes, state);
  const scores = error ?? (await framework.runScore(pod, nodes, state));
  if (!extenders || scores instanceof Status) return scores;
  return extenders.prioritize(pod, nodes, scores, context);
}

/**
 * Returns the index of the node with the highest total. A tie goes to whichever node ends up on top of
 * the heap. If given, `lots` (one random number per node) breaks ties instead.
 */
export function selectHost(totals: ArrayLike<number>, lots?: readonly number[]): number {
  const order: number[] = [];
  for (let index = 0; index < totals.length; index++) order.push(index);
  heapInit(order, isBetter(totals, lots));
  return order[0] ?? -1;
}
