/**
 * Says where the Pod is at each stop of a picture. The build does this for the book's own runs, so a page
 * only loads this file once the reader has made a run of their own.
 */
import type { Pod } from '#engine';
import { choosePod, listPodManifests } from '../../../explain/questions/pod-manifests.ts';
import { podsOf } from '../../../explain/questions/requests.ts';
import { ofKind, PODS, type Run } from '../../../explain/questions/run.ts';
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
  const momentAt = ({ id: position }: StopEvent): PodMoment =>
    closeUp.hasManyPods ? { position, isStored: true } : readMoment(run, pod, position);
  let event: StopEvent = { id: run.events.length };
  if (facts === undefined) return [momentAt(event)];
  const events = closeUp.findStopEvents(run, subject, facts, scene.view);
  return stopsOf(closeUp, scene).map(({ name, isMissed }) => {
    if (!isMissed) event = events[name] ?? event;
    return momentAt(event);
  });
}

function readMoment({ events }: Run, pod: string, position: number): PodMoment {
  const changes = ofKind(events.slice(0, position), 'etcd.put', 'etcd.deleted');
  const last = changes.findLast(({ data }) => data.key === PODS + pod);
  if (last?.kind !== 'etcd.put') return { position, isStored: false };
  const node = (last.data.value as Pod).spec.nodeName;
  return { position, isStored: true, ...(node && { node }) };
}
