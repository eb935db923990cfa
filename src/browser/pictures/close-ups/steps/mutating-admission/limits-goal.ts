/** Step 7's second goal: each container without a memory limit gets one. */

import { deepEqual } from '@one-pod/simulator/api/object.ts';
import type { Container, Pod } from '#engine';
import type { Admission } from '../../../../../explain/questions/admission.ts';
import {
  type AdmissionsByTitle,
  type BookObjects,
  DAY_PODS,
  type Judgment,
  judgeGoal,
} from '../admission/book-objects.ts';

export const MEMORY_LIMIT = '128Mi';
export const limitsGoalPods: BookObjects = { titles: DAY_PODS, digest: '2fd611c8' };

function containersOf(pod: unknown): Container[] {
  const { initContainers, containers } = (pod as Partial<Pod> | undefined)?.spec ?? {};
  return [initContainers ?? [], containers ?? []].flat();
}

const limitsOf = (pod: unknown, name: string) =>
  containersOf(pod).find((each) => each?.name === name)?.resources?.limits;

export function judgeLimits(requests: AdmissionsByTitle): Judgment {
  // A wrong unit is a near miss, but another amount is the reader's own rule.
  const isTrying = /^128\D*$/.test(limitsOf(requests.get('Pod plain')?.object, 'web')?.['memory'] ?? '');
  return judgeGoal(requests, limitsGoalPods, isTrying, findMistake);
}

function findMistake({ sent, object, isAccepted, namespace }: Admission, title: string): string | undefined {
  if (!isAccepted) return `${title} is rejected. Select it to see why.`;
  // Accept Pods in kube-system with or without the limit, because a careful webhook skips that namespace.
  if (namespace === 'kube-system') return undefined;
  const wrong = containersOf(sent).find(
    ({ name, resources }) =>
      !deepEqual(limitsOf(object, name), { memory: MEMORY_LIMIT, ...resources?.limits }),
  );
  if (!wrong) return undefined;
  return wrong.resources?.limits
    ? `${title} had its own limits. Keep them.`
    : `In ${title}, the container ${wrong.name} should have one limit: ${MEMORY_LIMIT} of memory.`;
}
