/**
 * Keeps one Pod of a DaemonSet on each node that it should run on. A rolling update replaces them node by node.
 * Source: pkg/controller/daemon, 1.36.4.
 */

import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { controllerOf, deepEqual, objectKey } from '../../api/object.ts';
import { isReady, isTerminal, timeUntilAvailable } from '../../api/pod-state.ts';
import { isNamespaceTerminating, isNotFound, succeeds } from '../../api/status.ts';
import type { ControllerRevision, DaemonSet, DaemonSetStatus } from '../../api/types/daemonsets-v1.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAnyChange } from '../controller-context.ts';
import { claimObjects, ownerOf, selects } from '../controller-ref.ts';
import { podTemplateHash } from '../deployment/pod-template-hash.ts';
import { resolveIntOrPercent } from '../deployment/rolling-limits.ts';
import { Expectations } from '../expectations.ts';
import { inParallel, slowStart } from '../in-parallel.ts';
import { pathOf, updateStatus } from '../object-requests.ts';
import { PodControl } from '../pod-control.ts';
import {
  createRevision,
  hasTemplateOf,
  nextRevision,
  renumberRevision,
  truncateHistory,
} from './controller-revisions.ts';
import { buildDaemonPod, HASH_LABEL, hasHash, nodeShouldRunDaemonPod, targetNode } from './daemon-pods.ts';

/** The most Pods that one batch creates, and the most that it deletes. */
const BURST = 250;
/**
 * The backoff before a node's failed Pod is replaced again. It doubles with each failure, up to the maximum.
 */
const FAILED_POD_BACKOFF = seconds(1);
const FAILED_POD_BACKOFF_MAX = seconds(900);

/** The nodes that need a new Pod, and the Pods to delete. */
interface Changes {
  readonly nodes: string[];
  readonly pods: Pod[];
}

/** The input of one sync: a DaemonSet, the hash of its current template, and its Pods by node name. */
interface DaemonSetSync {
  readonly key: string;
  readonly set: DaemonSet;
  readonly hash: string;
  readonly podsOn: ReadonlyMap<string, readonly Pod[]>;
}

export function startController(context: ControllerContext): void {
  const { sim, client, events, watch, queue } = context;
  const control = new PodControl(context);
  const expectations = new Expectations(sim);
  const failures = new Map<string, { readonly at: Micros; readonly span: number }>();
  const work = queue({ workers: 2, sync });

  const sets = watch<DaemonSet>('/apis/apps/v1/daemonsets', onAnyChange(work.enqueue));
  const setOf = (pod: Pod): DaemonSet | undefined => ownerOf(pod, 'DaemonSet', sets);
  const podChanged = (pod: Pod): void => {
    const owner = setOf(pod);
    if (owner) {
      if (pod.metadata.deletionTimestamp) expectations.deletionObserved(objectKey(owner), objectKey(pod));
      return work.enqueue(owner);
    }
    if (controllerOf(pod)) return;
    for (const set of sets.values()) if (selects(set, pod)) work.enqueue(set);
  };
  const pods = watch<Pod>('/api/v1/pods', {
    added(pod) {
      const owner = setOf(pod);
      if (owner) expectations.creationObserved(objectKey(owner));
      podChanged(pod);
    },
    updated: (_, after) => podChanged(after),
    deleted(pod) {
      const owner = setOf(pod);
      if (owner) expectations.deletionObserved(objectKey(owner), objectKey(pod));
      podChanged(pod);
    },
  });
  const revisions = watch<ControllerRevision>('/apis/apps/v1/controllerrevisions');
  const nodeChanged = (): void => {
    for (const set of sets.values()) work.enqueue(set);
  };
  const nodes = watch<Node>('/api/v1/nodes', {
    added: nodeChanged,
    updated(before, after) {
      const parts = ({ metadata, spec }: Node) => [metadata.labels, spec.taints];
      if (!deepEqual(parts(before), parts(after))) nodeChanged();
    },
    deleted: nodeChanged,
  });

  async function sync(key: string): Promise<void> {
    const set = sets.get(key);
    if (!set) return expectations.forget(key);
    if (set.metadata.deletionTimestamp) return;
    const { current, old } = await constructHistory(set);
    const daemon = await buildSyncState(key, set, current.metadata.labels?.[HASH_LABEL] ?? '');
    if (!expectations.areMet(key)) return writeStatus(daemon, false);
    let failure = await apply(daemon, findMissingAndSurplus(daemon));
    if (!failure && expectations.areMet(key) && set.spec?.updateStrategy?.type === 'RollingUpdate')
      failure = await apply(daemon, planRollingUpdate(daemon));
    if (!failure) {
      const all = [...daemon.podsOn.values()].flat();
      const isLive = ({ metadata }: ControllerRevision): boolean =>
        all.some((pod) => hasHash(pod, metadata.labels?.[HASH_LABEL] ?? ''));
      await truncateHistory(client, old, isLive, set.spec?.revisionHistoryLimit);
    }
    await writeStatus(daemon, true);
    if (failure) throw failure;
  }

  async function constructHistory(set: DaemonSet) {
    const all = await claimObjects(client, set, revisions.values());
    const equal = all.filter((revision) => hasTemplateOf(revision, set));
    const old = all.filter((revision) => !equal.includes(revision));
    const number = nextRevision(old);
    const [matching] = equal.sort((a, b) => b.revision - a.revision);
    if (matching)
      return {
        current: matching.revision < number ? await renumberRevision(client, matching, number) : matching,
        old,
      };
    const { collisionCount } = set.status ?? {};
    const { revision } = await createRevision(client, {
      owner: set,
      number,
      label: HASH_LABEL,
      // Without a collision, the hash doesn't include a collision count.
      hash: (collisions) => podTemplateHash(set.spec?.template ?? {}, collisions || collisionCount),
      collisionCount: collisionCount ?? 0,
    });
    return { current: revision, old };
  }

  async function buildSyncState(key: string, set: DaemonSet, hash: string): Promise<DaemonSetSync> {
    const ownedPods = await claimObjects(client, set, pods.values());
    const podsOn = new Map<string, Pod[]>();
    for (const pod of ownedPods.sort(scheduledFirst)) {
      const node = targetNode(pod);
      if (node === undefined || (isTerminal(pod) && pod.metadata.deletionTimestamp)) continue;
      podsOn.set(node, [...(podsOn.get(node) ?? []), pod]);
    }
    return { key, set, hash, podsOn };
  }

  function findMissingAndSurplus(daemon: DaemonSetSync): Changes {
    const changes: Changes = { nodes: [], pods: [] };
    const { set, podsOn } = daemon;
    for (const node of nodes.values()) {
      const { name = '' } = node.metadata;
      const { runs, stays } = nodeShouldRunDaemonPod(set, node);
      const nodePods = podsOn.get(name);
      const staying = nodePods?.filter(({ metadata }) => !metadata.deletionTimestamp) ?? [];
      if (runs && !nodePods) changes.nodes.push(name);
      else if (!stays) changes.pods.push(...staying);
      else {
        const running = staying.filter((pod) => !handleEndedPod(daemon, name, pod, changes));
        if (surgeOf(set, 1) === 0) changes.pods.push(...running.slice(1));
        else if (running.length === 0 && runs && nodePods) changes.nodes.push(name);
        else changes.pods.push(...findReplacedPods(daemon, running));
      }
    }
    for (const [name, nodePods] of podsOn)
      if (!nodes.has(name)) changes.pods.push(...nodePods.filter(({ spec }) => !spec.nodeName));
    return changes;
  }

  /**
   * Returns whether a Pod has ended. If so, adds it to the deletions, so that the node gets a new Pod. A
   * failed Pod first waits for its node's backoff.
   */
  function handleEndedPod({ key, set }: DaemonSetSync, node: string, pod: Pod, changes: Changes): boolean {
    if (!isTerminal(pod)) return false;
    const { namespace, name } = pod.metadata;
    if (pod.status.phase === 'Succeeded') {
      const message = `Found succeeded daemon pod ${namespace}/${name} on node ${node}, will try to delete it`;
      events.event(set, 'Normal', 'SucceededDaemonPod', message);
    } else {
      const before = failures.get(`${key} ${node}`);
      const left = before ? before.at + before.span - sim.now : 0;
      if (left > 0) {
        work.addAfter(key, micros(left));
        return true;
      }
      const span = before ? Math.min(before.span * 2, FAILED_POD_BACKOFF_MAX) : FAILED_POD_BACKOFF;
      failures.set(`${key} ${node}`, { at: sim.now, span });
      const message = `Found failed daemon pod ${namespace}/${name} on node ${node}, will try to kill it`;
      events.event(set, 'Warning', 'FailedDaemonPod', message);
    }
    changes.pods.push(pod);
    return true;
  }

  const isAvailable = (set: DaemonSet, pod: Pod | undefined): boolean =>
    pod !== undefined && timeUntilAvailable(pod, set.spec?.minReadySeconds ?? 0, sim.now) === 0;

  /**
   * Picks the Pods to delete from one node when maxSurge is set: duplicates, and the old Pod if it isn't
   * ready or the new one is available.
   */
  function findReplacedPods({ set, hash }: DaemonSetSync, running: readonly Pod[]): readonly Pod[] {
    const newest = running.find((pod) => hasHash(pod, hash));
    const old = running.find((pod) => !hasHash(pod, hash));
    const others = running.filter((pod) => pod !== newest && pod !== old);
    return newest && old && (!isReady(old) || isAvailable(set, newest)) ? [...others, old] : others;
  }

  /** The next step of a rolling update, as far as maxUnavailable or maxSurge allows. */
  function planRollingUpdate({ set, hash, podsOn }: DaemonSetSync): Changes {
    const running = [...nodes.values()].filter((node) => nodeShouldRunDaemonPod(set, node).runs);
    const { maxUnavailable = 1 } = set.spec?.updateStrategy?.rollingUpdate ?? {};
    const surge = surgeOf(set, running.length);
    const unavailableMax =
      resolveIntOrPercent(maxUnavailable, running.length, Math.ceil) || (surge === 0 ? 1 : 0);
    const broken: Pod[] = [];
    const working: Pod[] = [];
    let unavailable = 0;
    let surging = 0;
    for (const { metadata } of running) {
      const nodePods = (podsOn.get(metadata.name ?? '') ?? []).filter(
        (pod) => !pod.metadata.deletionTimestamp,
      );
      const newest = nodePods.find((pod) => hasHash(pod, hash));
      const old = nodePods.find((pod) => !hasHash(pod, hash));
      if (newest && old) surging++;
      if (old && !newest) (isAvailable(set, old) ? working : broken).push(old);
      if (!isAvailable(set, newest ?? old) || (newest && old)) unavailable++;
    }
    if (surge > 0) {
      const next = [...broken, ...working.slice(0, Math.max(0, surge - surging))];
      return { nodes: next.flatMap((pod) => targetNode(pod) ?? []), pods: [] };
    }
    return { nodes: [], pods: [...broken, ...working.slice(0, Math.max(0, unavailableMax - unavailable))] };
  }

  /** Creates and deletes the Pods. Returns the first error. */
  async function apply({ key, set, hash }: DaemonSetSync, changes: Changes): Promise<unknown> {
    const created = changes.nodes.slice(0, BURST);
    const deleted = changes.pods.slice(0, BURST);
    if (created.length + deleted.length === 0) return undefined;
    expectations.expect(key, created.length, deleted.map(objectKey));
    const name = `daemonset-controller ${key}`;
    const creations = created.map((node) => async () => {
      try {
        await control.create(buildDaemonPod(set, node, hash), set);
      } catch (error) {
        expectations.creationObserved(key);
        if (!isNamespaceTerminating(error)) throw error;
      }
    });
    const { errors, skipped } = await slowStart(sim, name, creations);
    expectations.creationObserved(key, skipped);
    const deletions = deleted.map((pod) => async () => {
      try {
        await control.delete(pod, set);
      } catch (error) {
        expectations.deletionObserved(key, objectKey(pod));
        if (!isNotFound(error)) throw error;
      }
    });
    return [...errors, ...(await inParallel(sim, name, deletions))][0];
  }

  /**
   * Updates the DaemonSet's status. `updateObservedGeneration` says whether this sync has acted on the
   * current spec.
   */
  async function writeStatus(
    { key, set, hash, podsOn }: DaemonSetSync,
    updateObservedGeneration: boolean,
  ): Promise<void> {
    const counts = { desired: 0, current: 0, wrong: 0, ready: 0, updated: 0, available: 0 };
    for (const node of nodes.values()) {
      const [pod] = podsOn.get(node.metadata.name ?? '') ?? [];
      if (!nodeShouldRunDaemonPod(set, node).runs) {
        if (pod) counts.wrong++;
        continue;
      }
      counts.desired++;
      if (!pod) continue;
      counts.current++;
      if (isReady(pod)) counts.ready++;
      if (isAvailable(set, pod)) counts.available++;
      if (hasHash(pod, hash)) counts.updated++;
    }
    const unavailable = counts.desired - counts.available;
    const { collisionCount, observedGeneration } = set.status ?? {};
    const generation = updateObservedGeneration ? set.metadata.generation : observedGeneration;
    const status: DaemonSetStatus = {
      currentNumberScheduled: counts.current,
      numberMisscheduled: counts.wrong,
      desiredNumberScheduled: counts.desired,
      numberReady: counts.ready,
      ...(generation && { observedGeneration: generation }),
      ...(counts.updated > 0 && { updatedNumberScheduled: counts.updated }),
      ...(counts.available > 0 && { numberAvailable: counts.available }),
      ...(unavailable > 0 && { numberUnavailable: unavailable }),
      ...(collisionCount !== undefined && { collisionCount }),
    };
    const { minReadySeconds = 0 } = set.spec ?? {};
    if (minReadySeconds > 0 && counts.ready !== counts.available)
      work.addAfter(key, seconds(minReadySeconds));
    if (deepEqual(status, set.status)) return;
    if (await succeeds(updateStatus(client, set, status))) return;
    await updateStatus(client, await client.get(pathOf(set)), status);
  }
}

function surgeOf({ spec }: DaemonSet, count: number): number {
  const { type, rollingUpdate } = spec?.updateStrategy ?? {};
  return type === 'RollingUpdate' ? resolveIntOrPercent(rollingUpdate?.maxSurge ?? 0, count, Math.ceil) : 0;
}

function scheduledFirst(a: Pod, b: Pod): number {
  const key = ({ spec, metadata }: Pod): string =>
    `${spec.nodeName ? 0 : 1} ${metadata.creationTimestamp} ${metadata.name}`;
  return key(a) < key(b) ? -1 : 1;
}
