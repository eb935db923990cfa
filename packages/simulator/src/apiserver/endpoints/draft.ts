/** Prepares and checks the metadata of incoming objects. */

import type { KubeObject, ObjectMeta } from '../../api/object.ts';
import { badRequest } from '../../api/status.ts';
import { rfc3339 } from '../../sim/time.ts';
import type { RequestContext, Server } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { metadataInOrder } from '../storage/metadata.ts';

/** Leaves room for a 5-character random suffix in a 63-character name. */
const NAME_PREFIX_LENGTH_MAX = 58;

/**
 * Fills in an empty namespace from the request, and throws a 400 for a different one. This runs both before
 * and after mutating admission. Source: `rest.EnsureObjectNamespaceMatchesRequestNamespace`.
 */
export function setNamespace(draft: KubeObject, resource: Resource, namespace: string): void {
  const { metadata } = draft;
  if (!resource.namespaced) delete metadata.namespace;
  else if (metadata.namespace && metadata.namespace !== namespace)
    throw badRequest('the namespace of the provided object does not match the namespace sent on the request');
  else draft.metadata = metadataInOrder({ ...metadata, namespace });
}

/** Drops the metadata that only the server may set. Source: `rest.WipeObjectMetaSystemFields`. */
export function wipeSystemMetadata({ metadata }: KubeObject): void {
  delete metadata.creationTimestamp;
  delete metadata.uid;
  delete metadata.deletionTimestamp;
  delete metadata.deletionGracePeriodSeconds;
  delete metadata.selfLink;
}

/**
 * Adds a uid and a creation time, and generates a name if the object needs one.
 * Source: `rest.FillObjectMetaSystemFields`.
 */
export function fillSystemMetadata(server: Server, metadata: ObjectMeta): ObjectMeta {
  const filled = { ...metadata };
  if (!filled.name && filled.generateName)
    filled.name = filled.generateName.slice(0, NAME_PREFIX_LENGTH_MAX) + server.random.suffix();
  filled.uid ??= server.random.uuid();
  filled.creationTimestamp ??= rfc3339(server.sim.now);
  return metadataInOrder(filled, '');
}

/** Keeps the server-managed metadata of the old object in an update. Source: `rest.BeforeUpdate`. */
export function keepSystemMetadata(metadata: ObjectMeta, old: ObjectMeta): void {
  metadata.uid ??= old.uid as string;
  if (old.creationTimestamp) metadata.creationTimestamp = old.creationTimestamp;
  if (old.deletionTimestamp) metadata.deletionTimestamp = old.deletionTimestamp;
  if (old.deletionGracePeriodSeconds !== undefined)
    metadata.deletionGracePeriodSeconds ??= old.deletionGracePeriodSeconds;
}

/** Whether an object that's being deleted can be removed, because it has no grace period or finalizers left. */
export function isReadyForRemoval(resource: Resource, object: KubeObject): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds: grace = 0, finalizers = [] } = object.metadata;
  return (
    deletionTimestamp !== undefined && grace === 0 && finalizers.length === 0 && !resource.isHeld?.(object)
  );
}

/** Throws a 400 if the object's name or namespace doesn't match the request's. */
export function checkNames({ info }: RequestContext, resource: Resource, draft: KubeObject): void {
  const { name } = draft.metadata;
  setNamespace(draft, resource, info.namespace);
  if (!name)
    throw badRequest(
      `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`,
    );
  if (name !== info.name)
    throw badRequest(`the name of the object (${name}) does not match the name on the URL (${info.name})`);
}
