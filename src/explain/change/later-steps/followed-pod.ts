/** Chooses the Pod to follow in an edited run, and the Pod of the original run to compare it with. */

import { deepEqual } from '@one-pod/simulator/api/object.ts';
import type { Pod } from '#engine';
import { listPodRequests } from '../../questions/pod-life.ts';
import { choosePod } from '../../questions/pod-manifests.ts';
import { podCreationEventsOf } from '../../questions/requests.ts';
import { ofKind, type Run } from '../../questions/run.ts';

const NGINX = 'default/nginx';

const listPods = (run: Run): string[] => listPodRequests(run).map(({ pod }) => pod);

/**
 * Returns the Pod to follow, which is the picture's `subject` if that's a Pod. Steps 1 to 6 draw a command or
 * a request instead. For them, this prefers a Pod whose spec the edit has changed, and then nginx.
 */
export function findFollowedPod(run: Run, subject: string, original: Run): string | undefined {
  const pods = listPods(run);
  if (pods.includes(subject)) return subject;
  const shared = listPods(original).filter((pod) => pods.includes(pod));
  const changed = shared.find((pod) => !deepEqual(sentSpecOf(run, pod), sentSpecOf(original, pod)));
  return changed ?? choosePod(pods, subject);
}

/** Returns the original run's Pod with the same name. A new or renamed Pod is compared with nginx. */
export const findCounterpart = (original: Run, pod: string): string =>
  listPods(original).includes(pod) ? pod : NGINX;

function sentSpecOf(run: Run, pod: string): Pod['spec'] | undefined {
  const [defaulted] = ofKind(podCreationEventsOf(run, pod), 'object.defaulted');
  return (defaulted?.data.object as Pod | undefined)?.spec;
}
