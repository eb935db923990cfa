/**
 * Deletes objects whose owners are gone. The propagation policy of the owner's deletion decides what happens:
 * - Background (the default): the owner is deleted at once, and its dependents follow.
 * - Foreground: the finalizer `foregroundDeletion` keeps the owner until its dependents are gone.
 * - Orphan: the finalizer `orphan` keeps the owner until no dependent refers to it. The dependents stay.
 *
 * The controller watches the deletable kinds (owner-graph.ts). Before it deletes anything, it asks the API
 * server whether the owners are really gone. Source: pkg/controller/garbagecollector, 1.36.4.
 */

import { retryWithBackoff } from '../../api/client/retry.ts';
import type { KubeObject, OwnerReference } from '../../api/object.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { seconds } from '../../sim/time.ts';
import { BoundedMap } from '../bounded-map.ts';
import type { ControllerContext } from '../controller-context.ts';
import { inParallel } from '../in-parallel.ts';
import { collectionPath, discoverDeletableResources, type ServedResource } from '../served-resources.ts';
import { Retry } from '../work-queue.ts';
import {
  blockingDependents,
  type GraphNode,
  isDeletedWith,
  isInOtherNamespace,
  mismatchOf,
  OwnerGraph,
  type OwnerMismatch,
} from './owner-graph.ts';

const FOREGROUND = 'foregroundDeletion';
const ORPHAN = 'orphan';
/**
 * The resources that aren't watched. Events have no owner, and neither do our nodes' frequently updated
 * Leases.
 */
const IGNORED = ['events', 'leases'];
/** How long it may take until objects of a new custom resource are watched. */
const DISCOVERY_SPAN = seconds(30);

export async function startController(context: ControllerContext): Promise<void> {
  const { sim, client, events, watch, queue } = context;
  const graph = new OwnerGraph();
  const resources = new Map<string, ServedResource>();
  /**
   * A cache of owners that are known to be gone. The key (`absenceKey`) has more than the UID, so that a
   * reference with a wrong name or namespace can't mark the real owner as gone.
   */
  const absent = new BoundedMap<true>();
  const toDelete = queue({ workers: 20, sync: attemptToDelete });
  const toOrphan = queue({ workers: 20, sync: orphanDependents });

  await watchEverything();
  const rediscover = (): void => {
    sim.after(DISCOVERY_SPAN, () => {
      sim.spawn('garbage-collector-controller', async () => {
        await watchEverything();
        await context.synced();
      });
    });
  };
  if (resources.has('apiextensions.k8s.io CustomResourceDefinition'))
    watch('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', { added: rediscover });

  async function watchEverything(): Promise<void> {
    const served = await retryWithBackoff(sim, 'garbage-collector-controller', () =>
      discoverDeletableResources(client),
    );
    for (const resource of served) {
      const key = `${resource.group} ${resource.kind}`;
      if (resources.has(key) || !resource.verbs.includes('watch')) continue;
      resources.set(key, resource);
      if (!IGNORED.includes(resource.name))
        watch(collectionPath(resource), {
          added: (object) => observe(undefined, object),
          updated: observe,
          deleted: ({ metadata }) => forget(graph.get(metadata.uid ?? '')),
        });
    }
  }

  function observe(before: KubeObject | undefined, object: KubeObject): void {
    const { node, unseen, mismatches } = graph.put(object);
    for (const owner of unseen) toDelete.add(owner.uid);
    for (const mismatch of mismatches) handleMismatch(mismatch);
    // If this object no longer blocks an owner's deletion, check that owner again.
    for (const { uid, blockOwnerDeletion } of before?.metadata.ownerReferences ?? []) {
      const isBlocked = node.owners.some((owner) => owner.uid === uid && owner.blockOwnerDeletion);
      if (blockOwnerDeletion && !isBlocked && graph.get(uid)) toDelete.add(uid);
    }
    const begins = (finalizer: string): boolean =>
      isDeletedWith(object, finalizer) && !(before && isDeletedWith(before, finalizer));
    if (begins(ORPHAN)) toOrphan.add(node.uid);
    else if (begins(FOREGROUND)) for (const { uid } of [...node.dependents, node]) toDelete.add(uid);
  }

  /** Queues a dependent whose owner reference doesn't match the owner. Warns if the namespaces differ. */
  function handleMismatch(mismatch: OwnerMismatch): void {
    const { dependent, reference, owner } = mismatch;
    toDelete.add(dependent.uid);
    if (!owner.isObserved || !isInOtherNamespace(mismatch)) return;
    const { apiVersion, kind, namespace, name, uid } = dependent;
    const named = `[${reference.apiVersion}/${reference.kind}, namespace: ${namespace}, name: ${reference.name}, uid: ${reference.uid}]`;
    events.event(
      { apiVersion, kind, metadata: { namespace, name, uid } },
      'Warning',
      'OwnerRefInvalidNamespace',
      `ownerRef ${named} does not exist in namespace "${namespace}"`,
    );
  }

  /** Removes a deleted object from the graph. Queues its dependents, and any owner that was waiting for it. */
  function forget(node: GraphNode | undefined): void {
    if (!node) return;
    if (node.dependents.size > 0) absent.set(absenceKey(node, node.namespace), true);
    node.isDisputed = !node.isObserved && [...node.dependents].some((each) => mismatchOf(each, node)[0]);
    if (!node.isDisputed) graph.remove(node);
    for (const { uid } of node.dependents) toDelete.add(uid);
    for (const { uid } of node.owners) if (graph.get(uid)?.isDeletingDependents) toDelete.add(uid);
  }

  async function attemptToDelete(uid: string): Promise<void> {
    const node = graph.get(uid);
    if (!node || (node.isBeingDeleted && !node.isDeletingDependents)) return;
    if (hasInvalidScope(node, node.namespace)) return;
    const path = pathOf(node, node.namespace);
    const latest = await find(path);
    // Stop if a watch event corrected the node's name, kind or namespace during the request.
    if (path !== pathOf(node, node.namespace)) return;
    if (latest?.metadata.uid !== uid) return forget(node);
    if (node.isDeletingDependents) return finishForeground(node);
    const { ownerReferences = [] } = latest.metadata;
    if (ownerReferences.some((reference) => hasInvalidScope(reference, node.namespace))) return;
    const { solid, gone, waiting } = await classify(node, ownerReferences);
    if (solid.length > 0) {
      if (gone.length + waiting.length > 0) await removeOwners(node, [...gone, ...waiting]);
    } else if (waiting.length > 0 && node.dependents.size > 0) {
      await breakOwnerCycle(node);
      await remove(node, latest, 'Foreground');
    } else if (gone.length + waiting.length > 0) {
      const { finalizers = [] } = latest.metadata;
      const policy = finalizers.includes(FOREGROUND) ? 'Foreground' : 'Background';
      await remove(node, latest, finalizers.includes(ORPHAN) ? 'Orphan' : policy);
    }
    if (!node.isObserved) throw new Retry(`${node.kind} ${node.name} exists, but hasn't been seen yet`);
  }

  async function finishForeground(node: GraphNode): Promise<void> {
    const blocking = blockingDependents(node);
    if (blocking.length === 0) return removeFinalizer(node, FOREGROUND);
    for (const dependent of blocking) if (!dependent.isDeletingDependents) toDelete.add(dependent.uid);
  }

  async function orphanDependents(uid: string): Promise<void> {
    const node = graph.get(uid);
    if (!node) return;
    const [error] = await inParallel(
      sim,
      `garbage-collector-controller orphans of ${node.name}`,
      [...node.dependents].map((dependent) => () => removeOwners(dependent, [node])),
    );
    if (error) throw error;
    await removeFinalizer(node, ORPHAN);
  }

  /**
   * Sorts an object's owners into existing (`solid`), deleted (`gone`), and in foreground deletion
   * (`waiting`).
   */
  async function classify(node: GraphNode, references: readonly OwnerReference[]) {
    const solid: OwnerReference[] = [];
    const gone: OwnerReference[] = [];
    const waiting: OwnerReference[] = [];
    for (const reference of references) {
      const key = absenceKey(reference, node.namespace);
      const owner = absent.has(key) ? undefined : await find(pathOf(reference, node.namespace));
      if (owner?.metadata.uid !== reference.uid) {
        absent.set(key, true);
        gone.push(reference);
      } else if (isDeletedWith(owner, FOREGROUND)) waiting.push(reference);
      else solid.push(reference);
    }
    return { solid, gone, waiting };
  }

  function resourceOf({ apiVersion, kind }: OwnerReference): ServedResource | undefined {
    return resources.get(`${apiVersion.replace(/\/?[^/]*$/, '')} ${kind}`);
  }

  /**
   * Whether a cluster-scoped object refers to a namespaced owner. That's invalid, so it's never collected.
   */
  function hasInvalidScope(reference: OwnerReference, namespace: string): boolean {
    return namespace === '' && resourceOf(reference)?.namespaced === true;
  }

  function absenceKey(reference: OwnerReference, namespace: string): string {
    const { uid, apiVersion, kind, name } = reference;
    return [uid, apiVersion, kind, resourceOf(reference)?.namespaced ? namespace : '', name].join(' ');
  }

  function pathOf(reference: OwnerReference, namespace: string): string {
    const { apiVersion, kind, name } = reference;
    const resource = resourceOf(reference);
    if (!resource) throw new Retry(`no matches for kind "${kind}" in version "${apiVersion}"`);
    return `${collectionPath(resource, resource.namespaced ? namespace : '')}/${name}`;
  }

  function find(path: string): Promise<KubeObject | undefined> {
    return ifFound(client.get(path));
  }

  /** Deletes exactly this version of the object, because a newer version may have another owner. */
  async function remove(node: GraphNode, { metadata }: KubeObject, propagationPolicy: string): Promise<void> {
    const { resourceVersion, ownerReferences } = metadata;
    const path = pathOf(node, node.namespace);
    const send = (preconditions: object) =>
      client.delete(path, { kind: 'DeleteOptions', apiVersion: 'v1', preconditions, propagationPolicy });
    try {
      await send({ uid: node.uid, resourceVersion });
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (error.status.code === 404) return forget(node);
      if (error.status.code !== 409) throw error;
      const live = await find(path);
      if (live?.metadata.uid !== node.uid) return forget(node);
      if (JSON.stringify(live.metadata.ownerReferences) !== JSON.stringify(ownerReferences)) throw error;
      await send({ uid: node.uid });
    }
  }

  async function removeOwners(node: GraphNode, owners: readonly { readonly uid: string }[]): Promise<void> {
    const removed = owners.map(({ uid }) => ({ $patch: 'delete', uid }));
    await patchOwners(node, removed, (reference) =>
      owners.some(({ uid }) => uid === reference.uid) ? undefined : reference,
    );
  }

  /**
   * Clears `blockOwnerDeletion` if there may be an ownership cycle, in which foreground deletions would
   * deadlock.
   */
  async function breakOwnerCycle(node: GraphNode): Promise<void> {
    if (![...node.dependents].some(({ isDeletingDependents }) => isDeletingDependents)) return;
    const unblocked = (reference: OwnerReference) => ({ ...reference, blockOwnerDeletion: false });
    const blocking = node.owners.filter(({ blockOwnerDeletion }) => blockOwnerDeletion);
    await patchOwners(node, blocking.map(unblocked), unblocked);
  }

  /**
   * Changes an object's owner references with a strategic merge patch. Custom resources don't support that,
   * so the fallback applies `change` to each reference and sends the whole list.
   */
  async function patchOwners(
    node: GraphNode,
    ownerReferences: readonly object[],
    change: (reference: OwnerReference) => OwnerReference | undefined,
  ): Promise<void> {
    const path = pathOf(node, node.namespace);
    try {
      const metadata = { uid: node.uid, ownerReferences };
      await client.patch(path, 'application/strategic-merge-patch+json', { metadata });
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (error.status.code === 404) return;
      if (error.status.code !== 415) throw error;
      const { metadata } = await client.get<KubeObject>(path);
      const { resourceVersion, ownerReferences = [] } = metadata;
      const owners = ownerReferences.flatMap((reference) => change(reference) ?? []);
      const changed = { resourceVersion, ownerReferences: owners };
      await client.patch(path, 'application/merge-patch+json', { metadata: changed });
    }
  }

  async function removeFinalizer(node: GraphNode, finalizer: string): Promise<void> {
    const path = pathOf(node, node.namespace);
    const { metadata } = (await find(path)) ?? {};
    if (!metadata?.finalizers?.includes(finalizer)) return;
    const finalizers = metadata.finalizers.filter((other) => other !== finalizer);
    await client.patch(path, 'application/merge-patch+json', {
      metadata: { resourceVersion: metadata.resourceVersion, finalizers },
    });
  }
}
