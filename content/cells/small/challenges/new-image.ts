import { replicaSet } from '../driver/manifests.ts';
import type { Scenario } from '../driver/play.ts';
import type { Seen } from '../driver/seen.ts';
import type { KubeObject } from '../objects.ts';
import { BEFORE_THE_CHALLENGE, hasEnded, isRunning, isWeb, nameOf, removedIn, wrongCount } from './pods.ts';

const setImage = (image: string): string => `kubectl set image replicaset/web nginx=${image}`;
const isUp = (pod: KubeObject | undefined): boolean => pod !== undefined && isWeb(pod) && isRunning(pod);

/** A hook may put a registry in front of an image, or add a container. */
const hasImage = (pod: KubeObject, image: string): boolean =>
  pod.spec?.containers?.some((container) => container.image.includes(image)) ?? false;

/** Checks each write of a rollout that starts with three Running Pods. */
function damage(seen: Seen): string | undefined {
  const stranger = removedIn(seen).find((pod) => nameOf(pod) === 'nginx');
  if (stranger) return 'Your cluster removed nginx, which isn’t one of web’s Pods.';
  let running = 3;
  for (const { before, after, revision } of seen.writes) {
    running += Number(isUp(after)) - Number(isUp(before));
    if (running < 2)
      return `At revision ${revision}, two of web’s three Pods were down. A new Pod only counts once it’s Running.`;
  }
  return undefined;
}

function notReplaced(seen: Seen, old: string[], image: string): string | undefined {
  const removed = removedIn(seen).map(nameOf);
  const isKept = (pod: KubeObject): boolean => old.includes(nameOf(pod)) && !removed.includes(nameOf(pod));
  const pod = seen.pods.find(
    (each) => isKept(each) || (isWeb(each) && !hasEnded(each) && !hasImage(each, image)),
  );
  if (!pod) return undefined;
  return hasImage(pod, image)
    ? `${nameOf(pod)} was changed, but not replaced. Our kubelet doesn’t restart a Pod whose image changes.`
    : `${nameOf(pod)} doesn’t have the new image, ${image}.`;
}

export function newImage(): Scenario {
  let old: string[] = [];
  return {
    // There's room to start all the new Pods before an old one is deleted.
    nodes: ['node-1', 'node-2', 'node-3'],
    files: { 'web.yaml': [replicaSet('web', 3)] },
    outcome: '**a new image replaces web’s Pods, with never more than one down**.',
    stages: [
      {
        goal: 'runs three Pods for web',
        commands: () => ['kubectl run nginx --image nginx', 'kubectl apply -f web.yaml'],
        judge: (seen) => wrongCount(seen, BEFORE_THE_CHALLENGE),
      },
      {
        goal: 'replaces them, with at most one down',
        commands(pods) {
          old = pods.filter(isWeb).map(nameOf);
          return [setImage('nginx:1.29')];
        },
        judge: (seen) =>
          damage(seen) ??
          notReplaced(seen, old, 'nginx:1.29') ??
          wrongCount(seen, 'The rollout didn’t finish.'),
      },
      {
        goal: 'stops if the new image can’t start',
        commands: () => [setImage('broken')],
        judge(seen) {
          const wasTried = seen.writes.some(
            ({ before, after }) => !before && after && hasImage(after, 'broken'),
          );
          const untried =
            'No new Pod got the image broken. A cluster can’t know that an image is bad until it tries.';
          return damage(seen) ?? (wasTried ? undefined : untried);
        },
      },
    ],
  };
}
