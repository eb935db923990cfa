/**
 * Says where the Pod is at each stop of a picture. The build does this for the book's own runs, so a page
 * only loads this file once the reader has made a run of their own.
 */
import type { Micros, Pod } from '#engine';
import { columnsOf } from '../../../explain/questions/pod-columns.ts';
import { choosePod, listPodManifests } from '../../../explain/questions/pod-manifests.ts';
import { locatePod, type PodWhereabouts, type UnstoredStage } from '../../../explain/questions/pod-moment.ts';
import { isReady } from '../../../explain/questions/pod-state.ts';
import { podsOf } from '../../../explain/questions/requests.ts';
import { nameOf, type Run } from '../../../explain/questions/run.ts';
import { writesOf } from '../../../explain/questions/versions.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import type { PodMoment } from '../../state/run/run.ts';
import { BUSY_DAY, type CloseUp } from './close-up.ts';
import { type Scene, stopsOf } from './scene.ts';
import type { StopEvent } from './stop-events.ts';

/**
 * Returns a moment for each of a scene's stops, or none if the run has no Pod. If the Pod never
 * reached the step, the only moment is the end of the run.
 */
export function readPodMoments(closeUp: CloseUp, scene: Scene, run: Run): PodMoment[] {
  const { subject, facts } = scene;
  if (!closeUp.findStopEvents || subject === undefined || scene.subjects.includes(BUSY_DAY)) return [];
  // Include the Pods that the API server never decoded, such as after a failed handshake.
  const manifests = listPodManifests(run).filter(({ isPrefix }) => !isPrefix);
  const pod = choosePod([...podsOf(run), ...manifests.map((each) => each.pod)], subject);
  if (!pod) return [];
  const momentAt = ({ id: position, when }: StopEvent): PodMoment => {
    if (closeUp.hasManyPods) return { position, isStored: true };
    return { ...readMoment(run, pod, position), ...(when && { when }) };
  };
  let event: StopEvent = { id: run.events.length };
  if (facts === undefined) return [momentAt(event)];
  const events = closeUp.findStopEvents(run, subject, facts, scene.view);
  return stopsOf(closeUp, scene).map(({ name, isMissed }) => {
    if (!isMissed) event = events[name] ?? event;
    return momentAt(event);
  });
}

/** Says how a Pod has ended up at `position`. A picture of several Pods has no `pod`, and gets no status. */
export function readEndMoment(run: Run, pod: string | undefined, position = run.events.length): PodMoment {
  if (!pod) return { position, isStored: true };
  const moment = readMoment(run, pod, position);
  const write = moment.isStored && writesOf(run, pod).findLast(({ id }) => id <= position);
  const caveat = write && describeCaveat(write.data.value as Pod, write.at);
  return caveat ? { ...moment, status: `${nameOf(pod)} is Running, but ${caveat}` } : moment;
}

/** Names what's wrong with a Pod whose STATUS is Running, as kubectl's READY and RESTARTS columns show it. */
function describeCaveat(pod: Pod, at: Micros): string | undefined {
  if (columnsOf(pod, at).status !== 'Running') return undefined;
  const restarts = (pod.status.containerStatuses ?? []).reduce((sum, each) => sum + each.restartCount, 0);
  if (restarts > 0) return `has had ${formatCount(restarts, 'restart')}`;
  return isReady(pod) ? undefined : 'isn’t ready';
}

function readMoment(run: Run, pod: string, position: number): PodMoment {
  const whereabouts = locatePod(run, pod, position);
  const status = `${nameOf(pod)} ${describeWhereabouts(whereabouts)}`;
  const isStored = whereabouts.stage === 'stored';
  const node = isStored && whereabouts.node;
  return { pod, position, status, isStored, ...(node && { node }) };
}

const unstoredPhrases: Readonly<Record<UnstoredStage, string>> = {
  unsent: 'is on your laptop',
  sent: 'is on its way to the API server',
  received: 'is in the API server, but not stored yet',
  rejected: 'was rejected',
  failed: 'isn’t stored, and its request has failed',
  'dry run': 'was accepted, but not stored',
  deleted: 'has been deleted',
};

function describeWhereabouts(pod: PodWhereabouts): string {
  if (pod.stage !== 'stored') return unstoredPhrases[pod.stage];
  const { status, node, unreported } = pod;
  if (unreported === 'exited') return `has exited, but kubectl says ${status}`;
  if (unreported && status !== 'Running') return `is running, but kubectl says ${status}`;
  if (status === 'Pending' && node) return `is Pending, assigned to ${node}`;
  // "nginx is Running" reads well, but "nginx is Error" doesn't.
  return `${status.endsWith('ing') ? 'is' : 'has the status'} ${status}${node ? ` on ${node}` : ''}`;
}
