/**
 * Deletes everything in a terminating namespace, and then removes its finalizer. Pods are deleted first, and
 * everything else waits until they're gone. The namespace's conditions say what's left.
 * Source: pkg/controller/namespace and pkg/controller/namespace/deletion, 1.36.4.
 */

import type { Namespace, NamespaceCondition, Pod } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { isTerminal, timeOf } from '../../api/pod-state.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { updateStatus } from '../object-requests.ts';
import { collectionPath, discoverDeletableResources, type ServedResource } from '../served-resources.ts';
import { Retry } from '../work-queue.ts';

/** The delay before a namespace is emptied, so that all API servers have stopped accepting new objects in it. */
const GRACE_SPAN = seconds(5);
/** How long finalizers are expected to take. */
const FINALIZERS_SECONDS = 15;

/** What's left in a namespace after its content has been deleted. */
interface Remaining {
  readonly resources: Map<string, number>;
  readonly finalizers: Map<string, number>;
  readonly errors: string[];
  /** How long it may take until the rest is gone. */
  estimateSeconds: number;
}

export function startController({ sim, client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 10, sync, backoff: { max: seconds(60) } });
  const enqueue = ({ metadata }: Namespace): void => {
    if (metadata.deletionTimestamp) work.addAfter(metadata.name ?? '', GRACE_SPAN);
  };
  const namespaces = watch<Namespace>('/api/v1/namespaces', onAddOrUpdate(enqueue));

  async function sync(name: string): Promise<void> {
    if (!namespaces.has(name)) return;
    const path = `/api/v1/namespaces/${name}`;
    const namespace = await ifFound(client.get<Namespace>(path));
    if (!namespace?.metadata.deletionTimestamp || !namespace.spec?.finalizers?.length) return;
    const remaining = await deleteContent(namespace);
    const status = withConditions(namespace, remaining, rfc3339(sim.now));
    const current = status === namespace.status ? namespace : await updateStatus(client, namespace, status);
    if (remaining.estimateSeconds > 0)
      throw new Retry(`content remains in ${name}`, seconds(Math.floor(remaining.estimateSeconds / 2) + 1));
    if (remaining.errors.length > 0) throw new Retry(remaining.errors.join(', '));
    const finalizers = current.spec?.finalizers?.filter((finalizer) => finalizer !== 'kubernetes');
    await ifFound(client.update(`${path}/finalize`, { ...current, spec: { finalizers } }));
  }

  async function deleteContent({ metadata }: Namespace): Promise<Remaining> {
    const { name = '', deletionTimestamp = '' } = metadata;
    const remaining: Remaining = {
      resources: new Map(),
      finalizers: new Map(),
      errors: [],
      estimateSeconds: 0,
    };
    const deletedAt = timeOf(deletionTimestamp);
    const all = (await discoverDeletableResources(client)).filter(({ namespaced }) => namespaced);
    const isPods = ({ name, group }: ServedResource): boolean => name === 'pods' && group === '';
    for (const resource of all.filter(isPods))
      await deleteCollection(resource, name, remaining, (sim.now - deletedAt) / 1_000_000);
    if (remaining.resources.size > 0) {
      // Like the real controller, don't report the remaining Pods in the namespace's conditions.
      remaining.resources.clear();
      remaining.finalizers.clear();
      return remaining;
    }
    for (const resource of all) if (!isPods(resource)) await deleteCollection(resource, name, remaining, 0);
    return remaining;
  }

  /** Deletes the objects of a kind and notes what's still there. */
  async function deleteCollection(
    resource: ServedResource,
    namespace: string,
    remaining: Remaining,
    elapsedSeconds: number,
  ): Promise<void> {
    const path = collectionPath(resource, namespace);
    try {
      const grace = resource.name === 'pods' ? await podGraceSeconds(path) : 0;
      const estimate = elapsedSeconds < grace ? grace : 0;
      const options = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' };
      if (resource.verbs.includes('deletecollection')) await client.delete(path, options);
      else
        for (const { metadata } of (await client.list<KubeObject>(path)).items)
          await client.delete(`${path}/${metadata.name}`, options);
      const { items } = await client.list<KubeObject>(path);
      if (items.length === 0) return;
      remaining.resources.set(`${resource.name}.${resource.group}`, items.length);
      const finalizers = items.flatMap(({ metadata }) => metadata.finalizers ?? []);
      for (const finalizer of finalizers)
        remaining.finalizers.set(finalizer, (remaining.finalizers.get(finalizer) ?? 0) + 1);
      const seconds = estimate || (finalizers.length > 0 ? FINALIZERS_SECONDS : 0);
      remaining.estimateSeconds = Math.max(remaining.estimateSeconds, seconds);
      if (seconds === 0) {
        const gvr = `${resource.apiVersion}, Resource=${resource.name}`;
        remaining.errors.push(
          `unexpected items still remain in namespace: ${namespace} for gvr: ${resource.group ? gvr : `/${gvr}`}`,
        );
      }
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      // A 404 or 405 means that the kind can't be listed or deleted, so it has no objects.
      if (error.status.code !== 404 && error.status.code !== 405) remaining.errors.push(error.message);
    }
  }

  /** Returns the longest termination grace period among the Pods that haven't finished. */
  async function podGraceSeconds(path: string): Promise<number> {
    const { items } = await client.list<Pod>(path);
    const running = items.filter((pod) => !isTerminal(pod));
    return Math.max(0, ...running.map(({ spec }) => spec.terminationGracePeriodSeconds ?? 0));
  }
}

/** Each condition's type, with the reason and the message that it has when all is well. */
const healthy = [
  ['NamespaceDeletionDiscoveryFailure', 'ResourcesDiscovered', 'All resources successfully discovered'],
  [
    'NamespaceDeletionGroupVersionParsingFailure',
    'ParsedGroupVersions',
    'All legacy kube types successfully parsed',
  ],
  [
    'NamespaceDeletionContentFailure',
    'ContentDeleted',
    'All content successfully deleted, may be waiting on finalization',
  ],
  ['NamespaceContentRemaining', 'ContentRemoved', 'All content successfully removed'],
  ['NamespaceFinalizersRemaining', 'ContentHasNoFinalizers', 'All content-preserving finalizers finished'],
] as const;

/** The namespace's status with conditions that say what's left, or the same status if they already do. */
function withConditions(
  { status = {} }: Namespace,
  { resources, finalizers, errors }: Remaining,
  now: string,
): Namespace['status'] {
  const formatCounts = (counts: ReadonlyMap<string, number>, connector: string): string =>
    [...counts]
      .map(([name, count]) => `${name} ${connector} ${count} resource instances`)
      .sort()
      .join(', ');
  const problems: Readonly<Record<string, readonly [reason: string, message: string] | false>> = {
    NamespaceDeletionContentFailure: errors.length > 0 && [
      'ContentDeletionFailed',
      `Failed to delete all resource types, ${errors.length} remaining: ${[...errors].sort().join(', ')}`,
    ],
    NamespaceContentRemaining: resources.size > 0 && [
      'SomeResourcesRemain',
      `Some resources are remaining: ${formatCounts(resources, 'has')}`,
    ],
    NamespaceFinalizersRemaining: finalizers.size > 0 && [
      'SomeFinalizersRemain',
      `Some content in the namespace has finalizers remaining: ${formatCounts(finalizers, 'in')}`,
    ],
  };
  const before = status.conditions ?? [];
  let changed = false;
  const conditions = healthy.map(([type, okReason, okMessage]): NamespaceCondition => {
    const problem = problems[type];
    const [reason, message] = problem || [okReason, okMessage];
    const state = problem ? 'True' : 'False';
    const old = before.find((condition) => condition.type === type);
    if (old?.status === state && old.reason === reason && old.message === message) return old;
    changed = true;
    const lastTransitionTime = (old?.status === state && old.lastTransitionTime) || now;
    return { type, status: state, lastTransitionTime, reason, message };
  });
  const others = before.filter(({ type }) => !healthy.some(([known]) => known === type));
  return changed ? { ...status, conditions: [...others, ...conditions] } : status;
}
