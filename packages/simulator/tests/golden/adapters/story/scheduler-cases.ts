/** Compares the scheduler's decisions in a replay with the recorded scheduler's log. */
import type { Comparison } from '../../adapter.ts';
import type { Playback } from './playback.ts';
import { entriesOf, type Json, type Recording } from './recording.ts';

export function findSchedulerLogs(recording: Recording, message: string): { fields: Json }[] {
  return entriesOf(recording, 'scheduler-log')
    .filter((entry) => entry['message'] === message)
    .map((entry) => ({ fields: entry['fields'] as Json }));
}

/** Compares each Pod's node, and the numbers of evaluated and feasible nodes. */
export function compareBindings({ recording, cluster }: Playback): Comparison {
  return {
    expected: findSchedulerLogs(recording, 'Successfully bound pod to node').map(({ fields }) => ({
      node: fields['node'],
      evaluated: Number(fields['evaluatedNodes']),
      feasible: Number(fields['feasibleNodes']),
    })),
    actual: cluster.trace
      .ofKind('node.selected')
      .map(({ data: { node, evaluated, feasible } }) => ({ node, evaluated, feasible })),
    confirms: ['node.selected', 'pod.bound'],
  };
}

/** Compares each node's weighted and total scores, which the real scheduler logs at -v=10. */
export function compareScores({ recording, cluster }: Playback): Comparison {
  const expected: Record<string, number> = {};
  for (const { fields } of findSchedulerLogs(recording, 'Plugin scored node for pod'))
    expected[`${fields['node']} ${fields['plugin']}`] = Number(fields['score']);
  for (const { fields } of findSchedulerLogs(recording, "Calculated node's final score for pod"))
    expected[`${fields['node']} total`] = Number(fields['score']);
  const actual: Record<string, number> = {};
  for (const { node, scores: columns, total } of cluster.scores(recording.pods[0]?.name ?? '').nodes) {
    for (const { plugin, weighted } of columns) actual[`${node} ${plugin}`] = weighted;
    if (total !== undefined) actual[`${node} total`] = total;
  }
  return { expected, actual, confirms: ['nodes.scored'] };
}
