/**
 * Counts how many Pods of each PodDisruptionBudget may be evicted. The API server checks that number when it
 * gets an eviction request, such as from `kubectl drain`.
 * Source: pkg/controller/disruption/disruption.go, 1.36.4.
 */

import type { Condition, Pod } from '../../api/generated/core-v1.ts';
import {
  controllerOf,
  deepEqual,
  type KubeObject,
  type OwnerReference,
  objectKey,
} from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { isReady, timeOf } from '../../api/pod-state.ts';
import { selectorGoString } from '../../api/selector-text.ts';
import { isNotFound } from '../../api/status.ts';
import type { PodDisruptionBudget } from '../../api/types/policy-v1.ts';
import { micros, rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate, onAnyChange } from '../controller-context.ts';
import { ownerOf, selects } from '../controller-ref.ts';
import { resolveIntOrPercent } from '../deployment/rolling-limits.ts';
import { updateStatus } from '../object-requests.ts';
import { collectionPath, discoverDeletableResources } from '../served-resources.ts';

/** How long a Pod counts as disrupted after its eviction is accepted, if it isn't deleted. */
const DELETION_TIMEOUT = seconds(120);

type Status = NonNullable<PodDisruptionBudget['status']>;

interface Scale extends KubeObject {
  spec?: { replicas?: number };
}

/** The error for a Pod whose owner's replica count can't be found. */
class UnknownScale extends Error {
  override readonly name = 'UnknownScale';
}

export function startController({ sim, client, events, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 1, sync });
  const budgets = watch<PodDisruptionBudget>(
    '/apis/policy/v1/poddisruptionbudgets',
    onAddOrUpdate(work.enqueue),
  );
  const enqueueFor = (pod: Pod): void => {
    const [budget, another] = [...budgets.values()].filter((candidate) => selects(candidate, pod));
    if (!budget) return;
    if (another) {
      const message = `Pod "${pod.metadata.namespace}"/"${pod.metadata.name}" matches multiple PodDisruptionBudgets.  Chose "${budget.metadata.name}" arbitrarily.`;
      events.event(pod, 'Warning', 'MultiplePodDisruptionBudgets', message);
    }
    work.enqueue(budget);
  };
  const pods = watch<Pod>('/api/v1/pods', onAnyChange(enqueueFor));
  const replicaSets = watch<Scale>('/apis/apps/v1/replicasets');
  const deployments = watch<Scale>('/apis/apps/v1/deployments');
  const statefulSets = watch<Scale>('/apis/apps/v1/statefulsets');
  const replicationControllers = watch<Scale>('/api/v1/replicationcontrollers');

  async function sync(key: string): Promise<void> {
    const budget = budgets.get(key);
    if (!budget) return;
    try {
      await syncBudget(budget);
    } catch (error) {
      if (!(error instanceof UnknownScale)) throw error;
      const reason = 'CalculateExpectedPodCountFailed';
      const message = `Failed to calculate the number of expected pods: ${error.message}`;
      events.event(budget, 'Warning', reason, message);
      const status = { ...budget.status, disruptionsAllowed: 0 };
      await writeStatus(budget, {
        ...status,
        ...buildConditions(budget, status, 'SyncFailed', error.message),
      });
    }
  }

  async function syncBudget(budget: PodDisruptionBudget): Promise<void> {
    const covered = [...pods.values()].filter((pod) => selects(budget, pod));
    if (covered.length === 0) events.event(budget, 'Normal', 'NoPods', 'No matching pods found');
    const { expected, desired } = await countExpectedPods(budget, covered);
    const disrupted = stillDisrupted(budget, covered);
    const healthy = covered.filter(
      (pod) =>
        !pod.metadata.deletionTimestamp && !Object.hasOwn(disrupted, pod.metadata.name ?? '') && isReady(pod),
    ).length;
    const counts = {
      ...(Object.keys(disrupted).length > 0 && { disruptedPods: disrupted }),
      disruptionsAllowed: expected > 0 ? Math.max(0, healthy - desired) : 0,
      currentHealthy: healthy,
      desiredHealthy: desired,
      expectedPods: expected,
      ...(budget.metadata.generation && { observedGeneration: budget.metadata.generation }),
    };
    const reason = counts.disruptionsAllowed > 0 ? 'SufficientPods' : 'InsufficientPods';
    await writeStatus(budget, { ...counts, ...buildConditions(budget, counts, reason, '') });
    const ends = Object.values(disrupted).map((time) => timeOf(time) + DELETION_TIMEOUT);
    if (ends.length > 0) work.addAfter(objectKey(budget), micros(Math.min(...ends) - sim.now + 1));
  }

  async function writeStatus(budget: PodDisruptionBudget, status: Status): Promise<void> {
    if (!deepEqual(budget.status, status)) await updateStatus(client, budget, status);
  }

  function buildConditions(
    { status }: PodDisruptionBudget,
    { observedGeneration, disruptionsAllowed }: Status,
    reason: string,
    message: string,
  ): { conditions: Condition[] } {
    const type = 'DisruptionAllowed';
    const before = status?.conditions?.find((other) => other.type === type);
    const conditionStatus = disruptionsAllowed ? 'True' : 'False';
    const next: Condition = {
      type,
      status: conditionStatus,
      ...(observedGeneration && { observedGeneration }),
      lastTransitionTime: before?.status === conditionStatus ? before.lastTransitionTime : rfc3339(sim.now),
      reason,
      message,
    };
    return { conditions: [...(status?.conditions ?? []).filter((other) => other !== before), next] };
  }

  /** Pods whose eviction has been accepted, but which aren't being deleted yet. */
  function stillDisrupted({ metadata: { namespace }, status }: PodDisruptionBudget, covered: readonly Pod[]) {
    const disrupted: Record<string, string> = {};
    for (const pod of covered) {
      const { name = '', deletionTimestamp } = pod.metadata;
      const since = ownValue(status?.disruptedPods, name);
      if (!since || deletionTimestamp) continue;
      // Kubernetes also prints the namespace twice here, instead of the budget's name.
      const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
      if (timeOf(since) + DELETION_TIMEOUT >= sim.now) disrupted[name] = since;
      else events.event(pod, 'Warning', 'NotDeleted', message);
    }
    return disrupted;
  }

  /** How many Pods there should be, and how many of them have to be healthy. */
  async function countExpectedPods(budget: PodDisruptionBudget, covered: readonly Pod[]) {
    const { minAvailable, maxUnavailable } = budget.spec ?? {};
    // A budget without a number expects no Pods, and so allows no disruptions.
    if (maxUnavailable === undefined && typeof minAvailable !== 'string')
      return { expected: minAvailable === undefined ? 0 : covered.length, desired: minAvailable ?? 0 };
    const expected = await expectedScale(budget, covered);
    const desired =
      maxUnavailable === undefined
        ? resolveIntOrPercent(minAvailable ?? 0, expected, Math.ceil)
        : Math.max(0, expected - resolveIntOrPercent(maxUnavailable, expected, Math.ceil));
    return { expected, desired };
  }

  /** The total number of replicas that the Pods' owners ask for. */
  async function expectedScale(budget: PodDisruptionBudget, covered: readonly Pod[]): Promise<number> {
    const scales = new Map<string, number>();
    let hasUnmanaged = false;
    for (const pod of covered) {
      const owner = controllerOf(pod);
      if (!owner) hasUnmanaged = true;
      else if (!scales.has(owner.uid)) {
        const scale = await findScale(owner, pod);
        scales.set(owner.uid, 0);
        scales.set(scale.metadata.uid ?? '', scale.spec?.replicas ?? 1);
      }
    }
    if (hasUnmanaged) {
      const selector = selectorGoString(budget.spec?.selector ?? {});
      const message = `Pods selected by this PodDisruptionBudget (selector: ${selector}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`;
      events.event(budget, 'Warning', 'UnmanagedPods', message);
    }
    return [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
  }

  async function findScale(owner: OwnerReference, pod: Pod): Promise<Scale> {
    const { namespace, name } = pod.metadata;
    const set = ownerOf(pod, 'ReplicaSet', replicaSets);
    const known =
      (set && ownerOf(set, 'Deployment', deployments)) ??
      set ??
      ownerOf(pod, 'StatefulSet', statefulSets) ??
      ownerOf(pod, 'ReplicationController', replicationControllers);
    if (known) return known;
    const resource = (await discoverDeletableResources(client)).find(
      ({ kind, apiVersion }) => kind === owner.kind && apiVersion === owner.apiVersion,
    );
    if (!resource)
      throw new UnknownScale(`no matches for kind "${owner.kind}" in version "${owner.apiVersion}"`);
    try {
      const scale = await client.get<Scale>(`${collectionPath(resource, namespace)}/${owner.name}/scale`);
      if (scale.metadata.uid === owner.uid) return scale;
    } catch (error) {
      if (!isNotFound(error)) throw error;
      const plural = resource.group ? `${resource.name}.${resource.group}` : resource.name;
      if (!resource.hasScale) throw new UnknownScale(`${plural} does not implement the scale subresource`);
    }
    throw new UnknownScale(`found no controllers for pod "${name}"`);
  }
}
