/** The answer for a Pod that has a node, if its events are all that we know. */
import type { ReadonlyPod } from '../../engine/plugin-api/scheduling/readonly-pod.ts';
import { capitalized, code } from '../words.ts';
import type { Answer } from './answer.ts';
import { type EventText, openWarning, stageAfter } from './causes/events.ts';
import { causeIn } from './causes/messages.ts';
import { type Diagnosis, stages } from './causes/stages.ts';
import { explanation, stageWords } from './causes/words.ts';
import type { ClusterExport, Stored } from './cluster-export.ts';
import { UNNAMED } from './pods.ts';
import { argument, podName } from './words.ts';

/** Whether a Pod can only get this event once it has a node. */
export const showsNode = (event: EventText): boolean => stageAfter(event) !== undefined;

/** What the `Scheduled` event says. Old versions leave out the namespace. */
export function assignmentIn(events: readonly EventText[]): {
  namespace?: string;
  name?: string;
  node?: string;
} {
  const { message = '' } = events.findLast(({ reason }) => reason === 'Scheduled') ?? {};
  return {
    .../assigned (?:(?<namespace>[\w-]+)\/)?(?<name>[\w.-]+) to (?<node>[\w.-]*\w)/.exec(message)?.groups,
  };
}

/** Undefined if nothing shows that the Pod has a node. */
export function fromEvents(cluster: ClusterExport, pod: ReadonlyPod): Answer | undefined {
  const events = cluster.eventsOf(pod);
  const onNode = events.filter(showsNode);
  const event =
    openWarning(onNode) ?? onNode.findLast((each) => stageAfter(each) !== 'scheduled') ?? onNode.at(-1);
  const node = pod.spec.nodeName ?? assignmentIn(events).node;
  // A StatefulSet's new Pod has the same name as the one before it, whose events are older.
  const retry = events.findLast(({ reason }) => reason === 'FailedScheduling');
  const isReplaced = onNode.every((old) => timeOf(old) < timeOf(retry));
  if (!pod.spec.nodeName && isReplaced) return undefined;
  const found: Diagnosis = { stage: stageAfter(event) ?? 'scheduled', cause: causeIn(event?.message) };
  const [state] = stageWords(found, pod);
  return {
    headline: `Going by its events, ${podName(pod)} is ${state}.`,
    summary: capitalized(state),
    step: stages[found.stage][0],
    causes: found.cause ? [found.cause] : [],
    notes: [
      {
        text: `It has a node${node ? `, ${code(node)}` : ''}. ${explanation(found, pod)}`,
        quote: event?.message,
      },
    ],
    doubts: [
      {
        text: "Events don't show what state the Pod is in now. For that, add its whole description:",
        command: `kubectl describe pod ${pod.metadata.name === UNNAMED ? 'NAME' : argument(pod.metadata.name)}`,
      },
    ],
  };
}

const timeOf = (event: Stored<'events'> | undefined): number => Date.parse(event?.lastTimestamp ?? '');
