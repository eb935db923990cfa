/** Keeps each ReplicaSet at its desired number of Pods. Source: pkg/controller/replicaset, 1.36.4. */

import type { Condition, Pod } from '../../api/generated/core-v1.ts';
import { controllerOf, deepEqual, objectKey } from '../../api/object.ts';
import { isActive, isReady, isTerminating, timeUntilAvailable } from '../../api/pod-state.ts';
import { selectorFromSet } from '../../api/selectors.ts';
import { isNamespaceTerminating, isNotFound, succeeds } from '../../api/status.ts';
import type { ReplicaSet, ReplicationController } from '../../api/types/apps-v1.ts';
import { type Micros, rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { claimObjects, isControlledBy, ownerOf, selects } from '../controller-ref.ts';
import { Expectations } from '../expectations.ts';
import { inParallel, slowStart } from '../in-parallel.ts';
import { pathOf, updateStatus } from '../object-requests.ts';
import { buildPodFromTemplate, PodControl } from '../pod-control.ts';
import { podsToDelete } from './pods-to-delete.ts';

/** The most Pods that one sync creates or deletes. */
const BURST = 500;

export const startController = (context: ControllerContext): void =>
  startReplicaController<ReplicaSet>(context, 'ReplicaSet', '/apis/apps/v1');

/** Runs the controller for ReplicaSets, or for their predecessor, ReplicationControllers. */
export function startReplicaController<T extends ReplicaSet | ReplicationController>(
  context: ControllerContext,
  kind: T['kind'],
  root: string,
): void {
  const plural = `${kind.toLowerCase()}s`;
  const { sim, client, watch, queue } = context;
  const control = new PodControl(context);
  const expectations = new Expectations(sim);
  const work = queue({ workers: 5, sync });

  const sets = watch<T>(`${root}/${plural}`, {
    ...onAddOrUpdate(work.enqueue),
    deleted(set) {
      expectations.forget(objectKey(set));
      work.enqueue(set);
    },
  });
  const setOf = (pod: Pod): T | undefined => ownerOf(pod, kind, sets);
  const enqueueMatching = (pod: Pod): void => {
    for (const set of sets.values()) if (selects(set, pod)) work.enqueue(set);
  };
  const deleted = (pod: Pod): void => {
    const owner = setOf(pod);
    if (!owner) return;
    expectations.deletionObserved(objectKey(owner), objectKey(pod));
    work.enqueue(owner);
  };
  const pods = watch<Pod>('/api/v1/pods', {
    added(pod) {
      if (pod.metadata.deletionTimestamp) return deleted(pod);
      if (!controllerOf(pod)) return enqueueMatching(pod);
      const owner = setOf(pod);
      if (!owner) return;
      expectations.creationObserved(objectKey(owner));
      work.enqueue(owner);
    },
    updated(before, after) {
      if (after.metadata.deletionTimestamp) return deleted(after);
      const [oldController, newController] = [controllerOf(before), controllerOf(after)];
      const changed = !deepEqual(oldController, newController);
      const [formerOwner, owner] = [setOf(before), setOf(after)];
      if (changed && formerOwner) work.enqueue(formerOwner);
      if (owner) {
        work.enqueue(owner);
        const { minReadySeconds = 0 } = owner.spec ?? {};
        if (!isReady(before) && isReady(after) && minReadySeconds > 0)
          work.addAfter(objectKey(owner), seconds(minReadySeconds));
      } else if (!newController && (changed || !deepEqual(before.metadata.labels, after.metadata.labels)))
        enqueueMatching(after);
    },
    deleted,
  });

  async function sync(key: string): Promise<void> {
    const set = sets.get(key);
    if (!set) return expectations.forget(key);
    const needsSync = expectations.areMet(key);
    const candidates = [...pods.values()].filter((pod) => {
      if (pod.metadata.namespace !== set.metadata.namespace) return false;
      const owner = controllerOf(pod);
      return !owner || owner.uid === set.metadata.uid;
    });
    const active = await claimObjects(client, set, candidates.filter(isActive));
    const terminating = candidates.filter((pod) => isTerminating(pod) && isControlledBy(pod, set)).length;
    const failure = needsSync && !set.metadata.deletionTimestamp ? await manage(key, set, active) : undefined;
    const status = calculateStatus(set, active, terminating, failure);
    const { replicas, ...before } = set.status ?? {};
    if (!deepEqual({ replicas: replicas ?? 0, ...before }, status)) await writeStatus(set, status);
    if (failure) throw failure;
    const { minReadySeconds = 0 } = set.spec ?? {};
    const waits = active.flatMap((pod) => timeUntilAvailable(pod, minReadySeconds, sim.now) || []);
    if (waits.length > 0) work.addAfter(key, Math.min(...waits) as Micros);
  }

  /** Creates or deletes Pods to match `spec.replicas`. Returns the first error. */
  async function manage(key: string, set: T, active: readonly Pod[]): Promise<unknown> {
    const difference = active.length - (set.spec?.replicas ?? 1);
    if (difference === 0) return undefined;
    const count = Math.min(Math.abs(difference), BURST);
    if (difference < 0) {
      expectations.expect(key, count);
      return create(key, set, count);
    }
    const doomed = podsToDelete(active, relatedTo(set), count, sim.now);
    expectations.expect(key, 0, doomed.map(objectKey));
    const errors = await inParallel(
      sim,
      `${plural} ${key}`,
      doomed.map((pod) => async () => {
        try {
          await control.delete(pod, set);
        } catch (error) {
          expectations.deletionObserved(key, objectKey(pod));
          if (!isNotFound(error)) throw error;
        }
      }),
    );
    return errors[0];
  }

  /** Creates Pods, and returns the first error. */
  async function create(key: string, set: T, count: number): Promise<unknown> {
    const createOne = async (): Promise<void> => {
      try {
        await control.create(buildPodFromTemplate(set.spec?.template, set), set);
      } catch (error) {
        if (!isNamespaceTerminating(error)) throw error;
      }
    };
    const { errors, skipped } = await slowStart(sim, `${plural} ${key}`, Array(count).fill(createOne));
    expectations.creationObserved(key, errors.length + skipped);
    return errors[0];
  }

  /** The Pods of all sets with the same owner, such as the old and the new ReplicaSet of a Deployment. */
  function relatedTo(set: T): readonly Pod[] {
    const owner = controllerOf(set)?.uid;
    const related = [...sets.values()].filter(
      (other) => other === set || (owner !== undefined && controllerOf(other)?.uid === owner),
    );
    return [...pods.values()].filter((pod) => related.some((other) => selects(other, pod)));
  }

  function calculateStatus(
    set: T,
    active: readonly Pod[],
    terminating: number,
    failure: unknown,
  ): T['status'] {
    const { spec = {}, metadata } = set;
    const ready = active.filter(isReady);
    const available = ready.filter(
      (pod) => timeUntilAvailable(pod, spec.minReadySeconds ?? 0, sim.now) === 0,
    );
    const template = selectorFromSet(spec.template?.metadata?.labels ?? {});
    const labeled = active.filter((pod) => template.matches(pod.metadata.labels));
    const conditions = withFailureCondition(set, active.length, failure);
    return {
      replicas: active.length,
      ...(labeled.length > 0 && { fullyLabeledReplicas: labeled.length }),
      ...(ready.length > 0 && { readyReplicas: ready.length }),
      ...(available.length > 0 && { availableReplicas: available.length }),
      ...(kind === 'ReplicaSet' && { terminatingReplicas: terminating }),
      ...(metadata.generation && { observedGeneration: metadata.generation }),
      ...(conditions.length > 0 && { conditions }),
    };
  }

  function withFailureCondition({ spec = {}, status }: T, count: number, failure: unknown): Condition[] {
    const conditions = status?.conditions ?? [];
    const others = conditions.filter(({ type }) => type !== 'ReplicaFailure');
    if (!failure) return others;
    if (others.length < conditions.length) return [...conditions];
    const reason = count < (spec.replicas ?? 1) ? 'FailedCreate' : 'FailedDelete';
    const message = failure instanceof Error ? failure.message : String(failure);
    const lastTransitionTime = rfc3339(sim.now);
    return [...others, { type: 'ReplicaFailure', status: 'True', lastTransitionTime, reason, message }];
  }

  /**
   * Writes the set's status. If the API server rejects it, retries once with the newest version of the set.
   */
  async function writeStatus(set: T, status: T['status']): Promise<void> {
    if (await succeeds(updateStatus(client, set, status))) return;
    await updateStatus(client, await client.get(pathOf(set)), status);
  }
}
