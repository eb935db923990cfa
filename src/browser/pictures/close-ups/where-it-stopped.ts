/** Explains why a close-up has nothing to draw, by describing the last thing that happened to the Pod. */

import type { Pod } from '#engine';
import { waitingOf } from '../../../explain/questions/pod-state.ts';
import { podCreationEventsOf, podsOf } from '../../../explain/questions/requests.ts';
import { aboutPod, nameOf, ofKind, type Run } from '../../../explain/questions/run.ts';
import { writesOf } from '../../../explain/questions/versions.ts';

/** kubectl's log lines, which begin with their level and the date, such as `E1123`. */
const LOG_LINES = /^[EWI]\d{4} .*\n(?=.)/gm;

export function describeWherePodStopped(run: Run, subject: string): string {
  const pods = podsOf(run);
  const pod = pods.includes(subject) ? subject : pods.length === 1 ? pods[0] : undefined;
  // Later failures, such as "not found", usually follow from the first.
  const failed = ofKind(run.events, 'command.finished').find(({ data }) => data.exitCode !== 0);
  const lacking = ofKind(run.events, 'credentials.missing').at(-1)?.data;
  // kubectl's own error is only "EOF", from its prompt for a username.
  if (lacking && pod === undefined)
    return `kubectl finds no credentials for the user of the context ${lacking.context}, so it stops.`;
  if (failed && (pod === undefined || subject === ''))
    return `kubectl failed: ${failed.data.stderr.replace(LOG_LINES, '').trim()}`;
  if (pod === undefined)
    return pods.length > 0
      ? 'This run has nothing that this picture can draw.'
      : 'No Pod was sent to the API server.';
  const name = nameOf(pod);
  const stored = writesOf(run, pod).at(-1)?.data.value as Pod | undefined;
  if (!stored) {
    const message = ofKind(podCreationEventsOf(run, pod), 'response.sent')[0]?.data.message;
    return message ? `The API server rejected ${name}: ${message}` : `The API server didn’t store ${name}.`;
  }
  if (!stored.spec.nodeName) {
    const failure = ofKind(aboutPod(run, pod), 'cycle.failed').at(-1)?.data.message;
    return failure
      ? `The scheduler found no node for ${name}: ${failure}`
      : `${name} doesn’t have a node yet.`;
  }
  const { phase, message } = stored.status ?? {};
  const waiting = waitingOf(stored);
  const why = [waiting?.reason ?? phase, waiting?.message ?? message].filter(Boolean).join(': ');
  return `The run ends with ${name} on ${stored.spec.nodeName}, in the state ${why}`;
}
