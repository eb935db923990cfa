/**
 * Manages a StatefulSet's Pods in order. A Pod is created once the previous one is available, and deleted once the
 * next one is gone. With podManagementPolicy Parallel, Pods don't wait for each other.
 * Source: pkg/controller/statefulset, 1.36.4.
 */

import { goJsonText } from '../../api/encoding/go-values.ts';
import type { PersistentVolumeClaim, Pod } from '../../api/generated/core-v1.ts';
import { controllerOf, deepEqual, objectKey } from '../../api/object.ts';
import { isReady, isTerminal, timeUntilAvailable } from '../../api/pod-state.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { StatusError } from '../../api/status.ts';
import type { StatefulSet, StatefulSetStatus } from '../../api/types/apps-v1.ts';
import type { ControllerRevision } from '../../api/types/daemonsets-v1.ts';
import type { Micros } from '../../sim/time.ts';
import { type ControllerContext, onAnyChange } from '../controller-context.ts';
import { claimObjects, ownerOf } from '../controller-ref.ts';
import { revisionHash } from '../deployment/pod-template-hash.ts';
import { slowStart } from '../in-parallel.ts';
import { pathOf, updateStatus } from '../object-requests.ts';
import {
  byRevision,
  createRevision,
  hasTemplateOf,
  nextRevision,
  renumberRevision,
  templatePatch,
  truncateHistory,
  withRevision,
} from './controller-revisions.ts';
import { buildStatefulPod, createStatefulPodControl, ordinalOf, REVISION_LABEL } from './stateful-pods.ts';

/** With podManagementPolicy Parallel, one sync creates about this many Pods at most. */
const BURST = 500;

/** A StatefulSet's ControllerRevisions, and the number of hash collisions so far. */
interface Revisions {
  readonly all: readonly ControllerRevision[];
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly collisionCount: number;
}

/** A StatefulSet's Pods, split into those that it should have and those to delete. */
interface Members {
  /**
   * The desired Pods in order of ordinal, including some that don't exist yet. The list is shorter than
   * `spec.replicas` if more Pods are missing than one sync may create.
   */
  readonly replicas: readonly Pod[];
  /** The Pods whose ordinals are out of range, highest first. */
  readonly surplus: readonly Pod[];
}

export function startController(context: ControllerContext): void {
  const { sim, client, watch, queue } = context;
  const work = queue({ workers: 5, sync });
  const sets = watch<StatefulSet>('/apis/apps/v1/statefulsets', onAnyChange(work.enqueue));
  const podChanged = (pod: Pod): void => {
    const owner = ownerOf(pod, 'StatefulSet', sets);
    if (owner) return work.enqueue(owner);
    if (controllerOf(pod)) return;
    for (const set of sets.values())
      if (set.metadata.namespace === pod.metadata.namespace && ordinalOf(pod, set) >= 0) work.enqueue(set);
  };
  const pods = watch<Pod>('/api/v1/pods', {
    added: podChanged,
    updated(before, after) {
      if (!deepEqual(controllerOf(before), controllerOf(after))) podChanged(before);
      podChanged(after);
    },
    deleted: podChanged,
  });
  const revisions = watch<ControllerRevision>('/apis/apps/v1/controllerrevisions');
  const claims = watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims');
  const control = createStatefulPodControl(context, claims);

  async function sync(key: string): Promise<void> {
    const set = sets.get(key);
    if (!set) return;
    const history = await claimObjects(client, set, revisions.values());
    const ownedPods = await claimObjects(client, set, pods.values(), {
      fits: (pod) => ordinalOf(pod, set) >= 0,
    });
    const versions = await syncRevisions(set, history.sort(byRevision));
    const members = membersOf(set, ownedPods, versions);
    let failure: unknown;
    if (!set.metadata.deletionTimestamp)
      try {
        await update(set, members, versions);
      } catch (error) {
        failure = error;
      }
    await writeStatus(set, ownedPods, versions);
    const inUse = new Set([versions.current, versions.update].map(({ metadata }) => metadata.name));
    for (const pod of ownedPods) inUse.add(pod.metadata.labels?.[REVISION_LABEL]);
    const isLive = ({ metadata }: ControllerRevision): boolean => inUse.has(metadata.name);
    await truncateHistory(client, versions.all, isLive, set.spec?.revisionHistoryLimit);
    if (failure) throw failure;
    const waits = ownedPods.flatMap(
      (pod) => timeUntilAvailable(pod, set.spec?.minReadySeconds ?? 0, sim.now) || [],
    );
    if (waits.length > 0) work.addAfter(key, Math.min(...waits) as Micros);
  }

  /**
   * Finds or creates the revision with the set's template. If an older revision matches, it becomes the
   * newest.
   */
  async function syncRevisions(set: StatefulSet, all: readonly ControllerRevision[]): Promise<Revisions> {
    const { collisionCount = 0, currentRevision } = set.status ?? {};
    const equal = all.filter((revision) => hasTemplateOf(revision, set)).at(-1);
    const number = nextRevision(all);
    const latest = equal
      ? {
          revision: equal === all.at(-1) ? equal : await renumberRevision(client, equal, number),
          collisionCount,
        }
      : await createRevision(client, {
          owner: set,
          number,
          label: 'controller.kubernetes.io/hash',
          hash: (collisions) => revisionHash(goJsonText(withSortedKeys(templatePatch(set))), collisions),
          collisionCount,
        });
    const current = all.find(({ metadata }) => metadata.name === currentRevision) ?? latest.revision;
    return { all, current, update: latest.revision, collisionCount: latest.collisionCount };
  }

  function membersOf(set: StatefulSet, ownedPods: readonly Pod[], { current, update }: Revisions): Members {
    const { replicas = 1, ordinals, updateStrategy, podManagementPolicy } = set.spec ?? {};
    const start = ordinals?.start ?? 0;
    const { type, rollingUpdate } = updateStrategy ?? {};
    /** New Pods with an index below this get the old (`current`) template. */
    const partition =
      type === 'RollingUpdate' ? (rollingUpdate?.partition ?? set.status?.currentReplicas ?? 0) : 0;
    const byOrdinal = new Map(ownedPods.map((pod) => [ordinalOf(pod, set), pod]));
    const length = Math.min(replicas, ownedPods.length + (podManagementPolicy === 'Parallel' ? BURST : 1));
    const wanted = Array.from({ length }, (_, index) => {
      const ordinal = start + index;
      const revision = index < partition ? current : update;
      const { name = '' } = revision.metadata;
      return byOrdinal.get(ordinal) ?? buildStatefulPod(withRevision(set, revision), ordinal, name);
    });
    const surplus = [...byOrdinal].flatMap(([ordinal, pod]) =>
      ordinal < start || ordinal >= start + replicas ? pod : [],
    );
    return { replicas: wanted, surplus: surplus.sort((a, b) => ordinalOf(b, set) - ordinalOf(a, set)) };
  }

  /**
   * Moves the set one step toward its spec: creates or repairs Pods, then deletes surplus Pods, and then
   * replaces Pods that have an old template.
   */
  async function update(set: StatefulSet, { replicas, surplus }: Members, revisions: Revisions) {
    const isOrdered = set.spec?.podManagementPolicy !== 'Parallel';
    const isAvailable = (pod: Pod): boolean =>
      !pod.metadata.deletionTimestamp &&
      timeUntilAvailable(pod, set.spec?.minReadySeconds ?? 0, sim.now) === 0;
    const firstDown = [...replicas, ...[...surplus].reverse()].find((pod) => !isAvailable(pod));
    /** Creates or repairs one Pod. Returns whether the next Pod has to wait for this one. */
    const processReplica = async (pod: Pod): Promise<boolean> => {
      const { phase } = pod.status ?? {};
      if (isTerminal(pod)) {
        if (!pod.metadata.deletionTimestamp) await control.delete(set, pod);
        return true;
      }
      if (!phase) {
        await control.create(set, pod);
        return isOrdered;
      }
      if (phase === 'Pending') await control.createClaims(set, pod);
      if (isOrdered && !isAvailable(pod)) return true;
      await control.setClaimOwners(set, pod, false);
      return false;
    };
    if (await forEachPod(set, replicas, processReplica)) return;
    for (const pod of surplus) await control.setClaimOwners(set, pod, true);
    const processSurplus = async (pod: Pod): Promise<boolean> => {
      if (pod.metadata.deletionTimestamp) return isOrdered;
      if (isOrdered && !isAvailable(pod) && pod !== firstDown) return true;
      await control.delete(set, pod);
      return true;
    };
    if (await forEachPod(set, surplus, processSurplus)) return;
    const { type, rollingUpdate } = set.spec?.updateStrategy ?? {};
    if (type === 'OnDelete' || replicas.length < (set.spec?.replicas ?? 1)) return;
    for (const pod of replicas.slice(rollingUpdate?.partition ?? 0).reverse()) {
      const isOld = pod.metadata.labels?.[REVISION_LABEL] !== revisions.update.metadata.name;
      if (isOld && !pod.metadata.deletionTimestamp) return control.delete(set, pod);
      if (!isAvailable(pod)) return;
    }
  }

  /** Runs `step` for each Pod, in order or in parallel. Returns whether the sync has to stop and wait for a Pod. */
  async function forEachPod(set: StatefulSet, members: readonly Pod[], step: (pod: Pod) => Promise<boolean>) {
    if (set.spec?.podManagementPolicy !== 'Parallel') {
      for (const pod of members) if (await step(pod)) return true;
      return false;
    }
    const tasks = members.map((pod) => async () => void (await step(pod)));
    const { errors } = await slowStart(sim, `statefulset-controller ${objectKey(set)}`, tasks);
    if (errors.length > 0) throw errors[0];
    return false;
  }

  async function writeStatus(
    set: StatefulSet,
    ownedPods: readonly Pod[],
    revisions: Revisions,
  ): Promise<void> {
    const { current, update, collisionCount } = revisions;
    const { replicas = 1, minReadySeconds = 0, updateStrategy } = set.spec ?? {};
    const created = ownedPods.filter(({ status }) => status?.phase);
    const ready = created.filter((pod) => pod.status?.phase === 'Running' && isReady(pod));
    const available = ready.filter((pod) => timeUntilAvailable(pod, minReadySeconds, sim.now) === 0);
    const countOf = ({ metadata }: ControllerRevision): number =>
      created.filter(
        (pod) => !pod.metadata.deletionTimestamp && pod.metadata.labels?.[REVISION_LABEL] === metadata.name,
      ).length;
    const updated = countOf(update);
    const isDone =
      updateStrategy?.type === 'RollingUpdate' &&
      [updated, ready.length, created.length].every((count) => count === replicas);
    const [currentReplicas, { metadata }] = isDone ? [updated, update] : [countOf(current), current];
    const status: StatefulSetStatus = {
      ...(set.metadata.generation && { observedGeneration: set.metadata.generation }),
      replicas: created.length,
      ...(ready.length > 0 && { readyReplicas: ready.length }),
      ...(currentReplicas > 0 && { currentReplicas }),
      ...(updated > 0 && { updatedReplicas: updated }),
      ...(metadata.name && { currentRevision: metadata.name }),
      ...(update.metadata.name && { updateRevision: update.metadata.name }),
      collisionCount,
      availableReplicas: available.length,
    };
    if (deepEqual(status, set.status)) return;
    try {
      await updateStatus(client, set, status);
    } catch (error) {
      if (!(error instanceof StatusError && error.status.code === 409)) throw error;
      await updateStatus(client, await client.get(pathOf(set)), status);
    }
  }
}
