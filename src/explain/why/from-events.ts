/** Diagnoses a scheduled Pod when the reader has only pasted its events. */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code } from '../words.ts';
import type { PodAnswer } from './answer.ts';
import { causeOnNode, describeWithBestFix } from './causes/cause.ts';
import { describeStage } from './causes/clue-text.ts';
import type { Diagnosis } from './causes/stages.ts';
import type { ClusterExport, ExportedObject } from './cluster-export.ts';
import { podName, toSafeArgument } from './format.ts';
import { clueIn } from './messages/clues.ts';
import { assignmentIn, type EventText, findUnresolvedWarning, stageAfter } from './messages/events.ts';
import { UNNAMED } from './pods.ts';

/** Whether a Pod can only get this event once it has a node. */
export const showsNode = (event: EventText): boolean => stageAfter(event) !== undefined;

/** Diagnoses a Pod from its events alone. Returns undefined if nothing shows that it has a node. */
export function explainFromEvents(cluster: ClusterExport, pod: ReadonlyPod): PodAnswer | undefined {
  const events = cluster.eventsOf(pod);
  const onNode = events.filter(showsNode);
  const event =
    findUnresolvedWarning(onNode) ??
    onNode.findLast((each) => stageAfter(each) !== 'scheduled') ??
    onNode.at(-1);
  const node = pod.spec.nodeName ?? assignmentIn(events).node;
  // If FailedScheduling is the newest event, the others are from an earlier Pod with this name, as in a
  // StatefulSet.
  const retry = events.findLast(({ reason }) => reason === 'FailedScheduling');
  const isReplaced = onNode.every((old) => timeOf(old) < timeOf(retry));
  if (!pod.spec.nodeName && isReplaced) return undefined;
  const diagnosis: Diagnosis = { stage: stageAfter(event) ?? 'scheduled', clue: clueIn(event?.message) };
  const cause = causeOnNode(diagnosis, pod);
  const [state] = describeStage(diagnosis, pod);
  return {
    headline: `Going by its events, ${podName(pod)} is ${state}.`,
    ...cause,
    notes: [
      {
        text: `It has a node${node ? `, ${code(node)}` : ''}. ${describeWithBestFix(cause)}`,
        quote: event?.message,
      },
    ],
    doubts: [
      {
        text: "Events don't show what state the Pod is in now. For that, add its whole description:",
        command: `kubectl describe pod ${pod.metadata.name === UNNAMED ? 'NAME' : toSafeArgument(pod.metadata.name)}`,
      },
    ],
  };
}

const timeOf = (event: ExportedObject<'events'> | undefined): number =>
  Date.parse(event?.lastTimestamp ?? '');
