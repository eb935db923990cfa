/**
 * Says where the Pod is at each stop of a picture. The build does this for the book's own runs, so a page
 * only loads this file once the reader has made a run of their own.
 */
import { choosePod, listPodManifests } from '../../../explain/questions/pod-manifests.ts';
import { locatePod, type PodWhereabouts, type UnstoredStage } from '../../../explain/questions/pod-moment.ts';
import { podsOf } from '../../../explain/questions/requests.ts';
import { nameOf, type Run } from '../../../explain/questions/run.ts';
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
    const whereabouts = locatePod(run, pod, position);
    const status = `${nameOf(pod)} ${describeWhereabouts(whereabouts)}`;
    const isStored = whereabouts.stage === 'stored';
    const node = isStored && whereabouts.node;
    return { pod, position, status, isStored, ...(node && { node }), ...(when && { when }) };
  };
  let event: StopEvent = { id: run.events.length };
  if (facts === undefined) return [momentAt(event)];
  const events = closeUp.findStopEvents(run, subject, facts, scene.view);
  return stopsOf(closeUp, scene).map(({ name, isMissed }) => {
    if (!isMissed) event = events[name] ?? event;
    return momentAt(event);
  });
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
