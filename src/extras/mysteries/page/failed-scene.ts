/** Picks what a close-up shows of a mystery's run: the Pod that failed, or the request that was refused. */

import type { Node, Pod } from '#engine';
import type { CloseUp } from '../../../browser/pictures/close-ups/close-up.ts';
import { buildScene, type Scene } from '../../../browser/pictures/close-ups/scene.ts';
import { isReady } from '../../../explain/questions/pod-state.ts';
import { podsOf } from '../../../explain/questions/requests.ts';
import { nameOf, type Run } from '../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../explain/questions/versions.ts';
import type { MysteryVariant } from '../core/variant.ts';
import { showsFault } from './shows-fault.ts';

/**
 * Returns a variant whose run shows the cause at `index`. It fixes the earlier causes first, because one
 * fault can hide the next.
 */
export const variantShowingCause = (variant: MysteryVariant, index: number): MysteryVariant => ({
  ...variant,
  symptom: [...variant.causes.slice(0, index).flatMap(({ fix }) => fix), ...variant.symptom],
});

/**
 * Finds the close-up scene that shows the failure, or undefined if the step's picture wouldn't show anything
 * wrong.
 * @param step the step's name, such as `filter`
 * @param podPrefix the start of the Pod's name, if the mystery says which one
 */
export function findFailedScene(
  step: string,
  closeUp: CloseUp,
  run: Run,
  podPrefix: string | undefined,
): Scene | undefined {
  const pods = podsOf(run);
  const subjects = closeUp.subjects?.(run) ?? pods;
  const live = new Map(
    objectsOf<Pod>(run, 'Pod').map((pod) => [`${pod.metadata.namespace}/${pod.metadata.name}`, pod]),
  );
  const nodes = objectsOf<Node>(run, 'Node');
  const hasFailed = (key: string): boolean => {
    const pod = live.get(key);
    if (!pod) return writesOf(run, key).length === 0;
    const node = nodes.find(({ metadata }) => metadata.name === pod.spec.nodeName);
    if (pod.metadata.deletionTimestamp || (node && !isReady(node))) return true;
    return !isReady(pod) && pod.status?.phase !== 'Succeeded';
  };
  const candidates = subjects.filter((subject) => {
    const isPod = pods.includes(subject);
    if (isPod && !nameOf(subject).startsWith(podPrefix ?? '')) return false;
    const facts = closeUp.read(run, subject);
    return (
      facts !== undefined &&
      showsFault(step, facts, { hasFailed: isPod && hasFailed(subject), named: podPrefix })
    );
  });
  const ranks = candidates.map((subject) =>
    pods.includes(subject) ? 2 * Number(hasFailed(subject)) + Number(live.has(subject)) : 0,
  );
  // On a tie, pick the last candidate. The symptom's commands run last, so that's the one that the reader
  // saw.
  const subject = candidates[ranks.lastIndexOf(Math.max(...ranks))];
  return subject === undefined ? undefined : buildScene(closeUp, run, subject);
}
