/** Builds the answer of `one-pod why` for a Pod that's already scheduled to a node. */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code } from '../words.ts';
import type { PodAnswer } from './answer.ts';
import { causeOnNode, describeWithBestFix } from './causes/cause.ts';
import { describeStage } from './causes/clue-text.ts';
import { diagnose } from './causes/diagnose.ts';
import { type Diagnosis, stages } from './causes/stages.ts';
import type { ClusterExport } from './cluster-export.ts';
import { kubectl, toSafeArgument } from './format.ts';
import { hasFinished } from './pods.ts';
import { computeTimings } from './timings.ts';

export function explainScheduledPod(cluster: ClusterExport, pod: ReadonlyPod): PodAnswer {
  const diagnosis = diagnose(cluster, pod);
  const { stage, quote } = diagnosis;
  const cause = causeOnNode(diagnosis, pod);
  const { step } = cause;
  const [state] = describeStage(diagnosis, pod);
  const isGuess = stage === 'before sandbox' || stage === 'before image';
  const isUp =
    ['ready', 'restarted', 'silent node', 'unready node'].includes(stage) && pod.status?.phase === 'Running';
  const isDone = isUp || stage === 'ready' || hasFinished(pod);
  const node = code(pod.spec.nodeName);
  const where = isDone
    ? `Its node is ${node}.`
    : `It has a node, ${node}, and it's ${isGuess ? 'probably ' : ''}at step ${step} of 23.`;
  const text = "The export has no events from the Pod's kubelet. They would show the exact step:";
  return {
    headline: `${code(pod.metadata.name)} is ${state}.`,
    ...cause,
    ...((stage === 'ready' || stage === 'succeeded') && { isWell: true }),
    notes: [{ text: `${where} ${describeWithBestFix(cause)}`, quote, command: commandFor(diagnosis, pod) }],
    timings: computeTimings(cluster, pod, cluster.eventsOf(pod), isDone ? undefined : step),
    doubts: isGuess ? [{ text, command: kubectl('describe pod', pod) }] : [],
  };
}

/** Returns the kubectl command that the user should run next to learn more. */
function commandFor({ stage, container }: Diagnosis, pod: ReadonlyPod): string | undefined {
  const logs = kubectl('logs', pod);
  if (hasFinished(pod)) return pod.status?.message ? undefined : logs;
  if (['no node', 'silent node', 'unready node', 'unreported'].includes(stage))
    return `kubectl describe node ${toSafeArgument(pod.spec.nodeName)}`;
  if (!container || stages[stage][0] < 22) return undefined;
  return `${logs} -c ${toSafeArgument(container)}${stage === 'backing off' || stage === 'restarted' ? ' --previous' : ''}`;
}
