/**
 * Reads the "family" of the document that the story follows: its chain of owners, such as a Deployment and
 * its ReplicaSet, and their Pods.
 */
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { desiredPodCount, ownerKinds, type Workload } from '../../manifest/workloads.ts';
import { conditionOf, isReady } from '../../questions/pod-state.ts';
import type { StoryOwner } from '../story.ts';
import type { RunIndex, StoredObject } from './run.ts';

export interface WorkloadFamily {
  /** The Pods' owners, outermost first. */
  readonly owners: readonly StoredObject<Workload>[];
  /** The Pods, starting with the one that the story follows. */
  readonly pods: readonly StoredObject<Pod>[];
}

export function readFamily(run: RunIndex, root: StoredObject<Workload> | undefined): WorkloadFamily {
  if (root?.last.kind === 'Pod') return { owners: [], pods: [root as StoredObject<Pod>] };
  const owners: StoredObject<Workload>[] = [];
  for (let owner = root; owner;) {
    owners.push(owner);
    const makes = ownerKinds[owner.last.kind]?.makes ?? '';
    if (makes === 'Pod')
      return { owners, pods: inOrderOfInterest(run.childrenOf<Pod>(owner.last, makes), owner) };
    owner = run.childrenOf<Workload>(owner.last, makes)[0];
  }
  return { owners, pods: [] };
}

/** Whether a Pod is ready, or has finished without an error. */
export const isReadyOrSucceeded = (pod: Pod): boolean => pod.status?.phase === 'Succeeded' || isReady(pod);

export const isComplete = (workload: Workload): boolean =>
  conditionOf(workload, 'Complete')?.status === 'True';

/**
 * Moves the Pod that the story should follow to the front, and drops other deleted Pods. Prefers a stuck Pod,
 * or a successful one if the Job has completed.
 */
function inOrderOfInterest(
  pods: readonly StoredObject<Pod>[],
  owner: StoredObject<Workload>,
): StoredObject<Pod>[] {
  const rank = ({ last, isDeleted }: StoredObject<Pod>): number =>
    (isDeleted ? 2 : 0) + (isReadyOrSucceeded(last) === isComplete(owner.last) ? 0 : 1);
  const [followed] = pods.toSorted((a, b) => rank(a) - rank(b));
  return followed ? [followed, ...pods.filter((pod) => pod !== followed && !pod.isDeleted)] : [];
}

export function ownersOf({ owners, pods }: WorkloadFamily): StoryOwner[] {
  return owners.map(({ last, first }, index) => {
    const wants = desiredPodCount(last);
    const child = owners[index + 1] ?? pods[0];
    return {
      kind: last.kind,
      name: last.metadata.name ?? '',
      controller: ownerKinds[last.kind]?.controller ?? '',
      makes: ownerKinds[last.kind]?.makes ?? '',
      storedAt: first.at,
      ...(wants !== undefined && { wants }),
      ...(child && { madeAt: child.first.at }),
    };
  });
}
