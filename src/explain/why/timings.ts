/**
 * Computes how long each part of a Pod's startup took, from its events and conditions. Kubernetes rounds
 * these times to seconds, and most events expire after an hour.
 */
import { humanDuration } from '@one-pod/simulator/api/tables.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { conditionOf } from '../questions/pod-state.ts';
import { capitalized, formatList } from '../words.ts';
import type { Timing } from './answer.ts';
import type { ClusterExport, ExportedObject } from './cluster-export.ts';
import type { AnswerStep } from './steps.ts';

const secondsOf = (time: string | null | undefined): number => Math.floor(Date.parse(time ?? '') / 1000);

const formatDuration = (seconds: number): string => (seconds < 1 ? 'under 1s' : humanDuration(seconds));

/**
 * Computes how long each of the book's steps took for a Pod. Steps 19 to 21 refer to the first container, and
 * steps that the export can't distinguish share a row.
 * @param current the step that the Pod is still at
 */
export function computeTimings(
  cluster: ClusterExport,
  pod: ReadonlyPod,
  events: readonly ExportedObject<'events'>[],
  current: AnswerStep | undefined,
): Timing[] {
  const { initContainers = [], containers } = pod.spec;
  const [first, second] = [...initContainers, ...containers];
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  const { state } = statuses.find(({ name }) => name === first?.name) ?? {};
  const hasRestarted = statuses.some(({ restartCount }) => restartCount > 0);
  // After a restart, events only describe the first start if none have expired.
  const usable = hasRestarted && !events.some(({ reason }) => reason === 'Scheduled') ? [] : events;
  const event = (wanted: string) =>
    usable
      .filter(
        ({ reason, involvedObject: { fieldPath } }) =>
          reason === wanted && (!fieldPath || fieldPath.endsWith(`{${first?.name}}`)),
      )
      .sort((a, b) => secondsOf(a.firstTimestamp) - secondsOf(b.firstTimestamp) || 0)[0];
  const at = (reason: string) => event(reason)?.firstTimestamp;
  const since = (type: string) =>
    conditionOf(pod, type)?.status === 'True' ? conditionOf(pod, type)?.lastTransitionTime : undefined;
  const startedAt = hasRestarted ? undefined : (state?.running ?? state?.terminated)?.startedAt;
  const spans: [from: AnswerStep, to: AnswerStep, what: string[], end: string | undefined][] = [
    [12, 15, ['scheduling'], since('PodScheduled') ?? at('Scheduled')],
    [
      16,
      18,
      ['volumes', 'sandbox', 'network'],
      at('Pulling') ?? at('Pulled') ?? (current === 19 ? since('PodReadyToStartContainers') : undefined),
    ],
    [19, 19, ['image pull'], at('Pulled')],
    [20, 20, ['creating the container'], at('Created')],
    [21, 21, ['starting the program'], at('Started') ?? startedAt],
    [
      22,
      23,
      second ? ['other containers', 'getting ready'] : ['getting ready'],
      hasRestarted ? undefined : since('Ready'),
    ],
  ];
  const pullTime = /" in (\d[\w.]*s)\b/.exec(event('Pulled')?.message ?? '')?.[1];
  const timings: Timing[] = [];
  let start = secondsOf(pod.metadata.creationTimestamp);
  let open: typeof spans = [];
  for (const span of spans) {
    const [from, to, , end] = span;
    open.push(span);
    const row = {
      from: open[0]?.[0] ?? from,
      to,
      text: capitalized(
        formatList(
          open.flatMap(([, , what]) => what),
          'and',
          Infinity,
        ),
      ),
    };
    if (current !== undefined && to >= current) {
      const waited = exportTime(cluster) - start;
      if (waited > 0 && !hasRestarted)
        timings.push({ ...row, duration: `at least ${formatDuration(waited)} so far` });
      break;
    }
    const seconds = secondsOf(end) - start;
    // The Pulled event has the exact duration of the last pull, which is the whole step unless earlier pulls
    // failed.
    const isExact = to === 19 && pullTime && !event('Failed');
    if (isExact) timings.push({ from, to, text: 'Image pull', duration: pullTime });
    else if (!Number.isNaN(seconds)) timings.push({ ...row, duration: formatDuration(seconds) });
    if (!end) continue;
    start = secondsOf(end);
    open = [];
  }
  return timings;
}

/** Estimates when an export was made, in Unix seconds, from its latest event or node heartbeat. */
export function exportTime(cluster: ClusterExport): number {
  const times = [
    ...cluster.list('events').map(({ lastTimestamp }) => lastTimestamp),
    ...cluster.list('nodes').map(({ status }) => status?.conditions?.at(-1)?.lastHeartbeatTime),
  ];
  return times.reduce((latest, time) => Math.max(latest, secondsOf(time) || 0), 0);
}
