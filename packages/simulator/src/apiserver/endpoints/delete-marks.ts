/** Marks an object as being deleted. Source: registry/rest/delete.go `BeforeDelete`. */

import { deepCopy, deepEqual, deepFreeze, type KubeObject } from '../../api/object.ts';
import { EPOCH_SECONDS, micros, parseRfc3339, rfc3339 } from '../../sim/time.ts';
import type { DeleteOptions } from '../decoding/options.ts';
import type { Server } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { metadataInOrder } from '../storage/metadata.ts';

/** Returns the object with its deletionTimestamp set, or undefined if it can be removed right away. */
export function markDeleted(
  server: Server,
  resource: Resource,
  object: KubeObject,
  { gracePeriodSeconds: requestedGrace, propagationPolicy = '' }: DeleteOptions,
): KubeObject | undefined {
  const graceful = resource.gracePeriodSeconds !== undefined;
  const finalizers = finalizersFor(resource, object, propagationPolicy);
  const held = finalizers.length > 0 || resource.isHeld?.(object) === true;
  const { deletionTimestamp, deletionGracePeriodSeconds: pending } = object.metadata;
  if (!graceful && !held) return undefined;
  const draft = deepCopy<KubeObject>(object);
  const metadata = draft.metadata;
  metadata.finalizers = finalizers;
  if (deletionTimestamp && !pending) {
    if (deepEqual(finalizers, object.metadata.finalizers ?? [])) return object;
  } else if (deletionTimestamp && pending) {
    if (requestedGrace === undefined || requestedGrace >= pending) return object;
    const [end, now] = [addSeconds(deletionTimestamp, requestedGrace - pending), rfc3339(server.sim.now)];
    // If the shortened grace period has already passed, keep up to 1 second of it. With 0, the Pod would be
    // removed before its kubelet has stopped it.
    const isPast = end <= now;
    metadata.deletionTimestamp = isPast ? now : end;
    metadata.deletionGracePeriodSeconds = isPast ? Math.min(requestedGrace, 1) : requestedGrace;
  } else {
    const grace = resource.gracePeriodSeconds?.(object, requestedGrace) ?? 0;
    metadata.deletionTimestamp = addSeconds(rfc3339(server.sim.now), grace);
    if (!resource.isHeld) metadata.deletionGracePeriodSeconds = grace;
    if (metadata.generation) metadata.generation++;
    resource.markDeleted?.(draft);
  }
  if (metadata.finalizers.length === 0) delete metadata.finalizers;
  draft.metadata = metadataInOrder(metadata);
  return deepFreeze(draft);
}

/** The finalizer for each propagation policy. The garbage collector removes it when it's done. */
const policyFinalizers: Readonly<Record<string, string>> = {
  Foreground: 'foregroundDeletion',
  Orphan: 'orphan',
};

/**
 * The object's finalizers, with the one for this propagation policy replacing any earlier one.
 * Source: registry/store.go `deletionFinalizersForGarbageCollection`.
 */
function finalizersFor({ orphansByDefault }: Resource, { metadata }: KubeObject, policy: string): string[] {
  const { finalizers = [], deletionTimestamp } = metadata;
  const policyFinalizer = policyFinalizers[policy];
  const mayBeDefault = policy === '' || (policy === 'Orphan' && orphansByDefault && deletionTimestamp);
  if (mayBeDefault || (policyFinalizer && finalizers.includes(policyFinalizer))) return [...finalizers];
  const others = finalizers.filter((name) => !Object.values(policyFinalizers).includes(name));
  return policyFinalizer ? [...others, policyFinalizer] : others;
}

const addSeconds = (time: string, bySeconds: number): string =>
  rfc3339(micros(((parseRfc3339(time) ?? EPOCH_SECONDS) + bySeconds - EPOCH_SECONDS) * 1_000_000));
