/** Explains why a Pod that's being deleted hasn't gone away yet. */
import { objectKey } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code } from '../words.ts';
import type { AnswerNote, PodAnswer } from './answer.ts';
import { createCause } from './causes/cause.ts';
import { type Clue, clue } from './causes/clue.ts';
import { describeClue } from './causes/clue-text.ts';
import type { ClusterExport } from './cluster-export.ts';
import { kubectl } from './format.ts';
import { hasFinished, readinessOf } from './pods.ts';
import { exportTime } from './timings.ts';

export function explainDeletingPod(cluster: ClusterExport, pod: ReadonlyPod): PodAnswer {
  const { name, finalizers = [] } = pod.metadata;
  const clues = [
    ...findKubeletClues(cluster, pod),
    ...(finalizers.length > 0 ? [clue('finalizers', { value: finalizers.join() })] : []),
  ];
  const failure = cluster.eventsOf(pod).findLast(({ reason = '' }) => /^Failed(?:Kill|PreStop)/.test(reason));
  const notes = clues.map(
    (each, index): AnswerNote => ({
      text: describeClue(each).join(' ').trim(),
      quote: index === 0 ? failure?.message : undefined,
    }),
  );
  // `kubectl describe` doesn't show finalizers.
  if (cluster.sources.has(objectKey(pod)) || clues.length === 0)
    notes.push({
      text: "If it doesn't go away, check whether it has finalizers:",
      command: `${kubectl('get pod', pod)} -o jsonpath={.metadata.finalizers}`,
    });
  const step = pod.spec.nodeName ? 16 : 13;
  return createCause({
    headline: `${code(name)} is being deleted.`,
    title: 'Being deleted',
    step,
    clues,
    notes,
  });
}

/** Finds why the kubelet hasn't finished stopping a Pod. A grace period of 0 means that it has. */
function findKubeletClues(cluster: ClusterExport, pod: ReadonlyPod): Clue[] {
  const { deletionGracePeriodSeconds: seconds, deletionTimestamp } = pod.metadata;
  const { nodeName: name } = pod.spec;
  if (!name || seconds === 0) return [];
  const node = cluster.get('nodes', name);
  const value = readinessOf(node);
  if (value === 'Unknown' || (!node && !cluster.lacks('nodes')))
    return [clue('unconfirmed', { object: 'Node', name, value })];
  // `deletionTimestamp` is when the grace period ends.
  if (Date.parse(deletionTimestamp ?? '') / 1000 < exportTime(cluster)) return [clue('not stopped')];
  return hasFinished(pod) ? [] : [clue('grace period', { value: seconds?.toString() })];
}
