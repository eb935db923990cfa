/**
 * Creates an object when a PUT or an apply finds that it doesn't exist.
 * Source: registry/generic/registry/store.go `Update`.
 */

import { deepFreeze, type KubeObject } from '../../api/object.ts';
import { ifFound, StatusError } from '../../api/status.ts';
import { notAuthorized } from '../auth/not-authorized.ts';
import { attributesOf } from '../authorization.ts';
import type { WriteRequestOptions } from '../decoding/options.ts';
import { createObject } from '../defaulting-and-validation.ts';
import { type ManagedFields, Ownership } from '../managed-fields/ownership.ts';
import { writeOf } from '../managed-fields/request-write.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import type { HandlerResponse } from '../responses.ts';
import { createPresenter } from './answer.ts';
import { preconditionFailed } from './preconditions.ts';

/** The resources that a PUT can create. Source: `AllowCreateOnUpdate` of the strategies in pkg/registry. */
const createdByPut: readonly string[] = [
  ...['clusterrolebindings', 'clusterroles', 'endpoints', 'events', 'leases', 'limitranges'],
  ...['rolebindings', 'roles', 'runtimeclasses', 'services'],
];

export const getIfExists = (
  { storage, info }: RequestContext,
  resource: Resource,
): Promise<KubeObject | undefined> => ifFound(storage.get(resource, info.namespace, info.name));

/** Creates the object for an update request. Returns undefined if it has been created in the meantime. */
export async function createAbsent(
  context: RequestContext,
  resource: Resource,
  object: KubeObject,
  ownership: Ownership,
  options: WriteRequestOptions,
): Promise<KubeObject | undefined> {
  try {
    return await createObject(context, resource, object, ownership, options, () => authorizeCreate(context));
  } catch (error) {
    if (error instanceof StatusError && error.status.reason === 'AlreadyExists') return undefined;
    throw error;
  }
}

/** Creates the object for a PUT that failed with a 404. Rethrows `error` if a PUT can't create it. */
export async function createByPut(
  context: RequestContext,
  resource: Resource,
  { object, given }: { readonly object: KubeObject; readonly given: ManagedFields | undefined },
  options: WriteRequestOptions,
  error: StatusError,
): HandlerResponse {
  if (!createdByPut.includes(resource.resource) || (await getIfExists(context, resource))) throw error;
  const { uid, creationTimestamp: _, resourceVersion: __, ...metadata } = object.metadata;
  if (uid) throw preconditionFailed(resource, context.info, 'UID', uid);
  const after = deepFreeze({ ...object, metadata }) as KubeObject;
  const write = writeOf(context, resource, { before: undefined, after, given });
  const present = await createPresenter(context, resource);
  const created = await createAbsent(context, resource, after, Ownership.after(undefined, write), options);
  if (!created) throw error;
  return { status: 201, body: present(created) };
}

/** Throws a 403 unless the user also has the `create` permission. */
async function authorizeCreate({ server, user, info }: RequestContext): Promise<void> {
  const attributes = attributesOf(user, { ...info, verb: 'create' });
  const { decision, reason } = await server.decide(attributes);
  if (decision !== 'Allow') throw notAuthorized(attributes, reason);
}
