/**
 * Handles DELETE requests for one object or a collection.
 * Source: endpoints/handlers/delete.go, registry/rest/delete.go.
 */
import type { KubeObject } from '../../api/object.ts';
import { conflict } from '../../api/status.ts';
import { type DeleteOptions, parseIntegerParam } from '../decoding/options.ts';
import { OBJECT_MICROS } from '../defaulting-and-validation.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { type HandlerResponse, methodNotAllowed } from '../responses.ts';
import { toRequestedVersion } from '../storage/stored-resource.ts';
import { buildAdmissionAttributes } from './admit.ts';
import { createPresenter } from './answer.ts';
import { markDeleted } from './delete-marks.ts';
import { readDeleteOptions, withDefaultPropagation } from './delete-options.ts';
import { isReadyForRemoval } from './draft.ts';
import { buildSelectorFilter, list } from './handlers-read.ts';

export async function deleteOne(context: RequestContext, resource: Resource): HandlerResponse {
  const { server, info } = context;
  const present = await createPresenter(context, resource);
  const options = withDefaultPropagation(context, resource, readDeleteOptions(context));
  await server.sim.sleep(OBJECT_MICROS);
  resource.validateDelete?.(info.name);
  const object = await context.storage.get(resource, info.namespace, info.name);
  // For a Namespace, require the uid that we just read, in case it's recreated in the meantime.
  const preconditions = { uid: object.metadata.uid as string, ...options.preconditions };
  const isNamespace = resource.kind === 'Namespace' && !resource.group;
  if (isNamespace) checkNamespace(resource, object, preconditions);
  const checked = isNamespace ? { ...options, preconditions } : options;
  const { deleted, body } = await remove(context, resource, object, checked);
  if (resource.returnsDeleted || !deleted) return { status: 200, body: present(body) };
  const { group, resource: kind } = resource;
  const details = { name: info.name, ...(group && { group }), kind, uid: body.metadata.uid };
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', details };
  return { status: 200, body: status };
}

/** Throws a 409 if a Namespace fails its preconditions. The messages differ from those for other kinds. */
function checkNamespace(
  resource: Resource,
  { metadata }: KubeObject,
  preconditions: NonNullable<DeleteOptions['preconditions']>,
): void {
  for (const field of ['uid', 'resourceVersion'] as const) {
    const what = field === 'uid' ? 'UID' : 'ResourceVersion';
    const wanted = preconditions[field];
    if (wanted === undefined || wanted === metadata[field]) continue;
    const why = `Precondition failed: ${what} in precondition: ${wanted}, ${what} in object meta: ${metadata[field]}`;
    throw conflict(resource, metadata.name ?? '', why);
  }
}

export async function deleteCollection(context: RequestContext, resource: Resource): HandlerResponse {
  const { server, info, request } = context;
  if (resource.kind === 'Namespace' && !resource.group) throw methodNotAllowed();
  const options = withDefaultPropagation(context, resource, readDeleteOptions(context));
  const listed = await list({ ...context, request: { ...request, headers: {} } }, resource);
  const { objects } = await context.storage.list(resource, info.namespace);
  const limit = parseIntegerParam(request.query?.limit) || objects.length;
  const matches = await buildSelectorFilter(server, resource, request.query ?? {});
  const doomed = objects.filter(matches).slice(0, limit);
  for (const object of doomed) await remove(context, resource, object, options);
  return listed;
}

/**
 * Marks an object as deleted, and removes it unless it has a grace period or a finalizer. A Pod on a node is
 * only marked. Its kubelet deletes it later with a grace period of 0.
 * Source: `Store.Delete`, `rest.BeforeDelete`.
 */
export async function remove(
  context: RequestContext,
  resource: Resource,
  object: KubeObject,
  options: DeleteOptions,
): Promise<{ deleted: boolean; body: KubeObject }> {
  const { server } = context;
  const { dryRun, ...otherOptions } = options;
  const write = { dryRun };
  // Admission runs before each write, as in the real server. An eviction has already passed admission.
  const askAdmission = async (current: KubeObject, gracePeriodSeconds: number | undefined): Promise<void> => {
    if (context.info.subresource) return;
    const base = buildAdmissionAttributes(
      context,
      resource,
      'DELETE',
      undefined,
      toRequestedVersion(resource, current),
      dryRun,
    );
    const grace = resource.gracePeriodSeconds && gracePeriodSeconds !== undefined && { gracePeriodSeconds };
    const admissionAttributes = { ...base, options: { ...otherOptions, ...grace } };
    await server.admission.admit(admissionAttributes, context);
    await server.admission.validate(admissionAttributes, context);
  };
  let canRemove = false;
  const { namespace = '', name = '' } = object.metadata;
  const mark = async (current: KubeObject): Promise<KubeObject> => {
    checkPreconditions(resource, current, options.preconditions);
    const next = markDeleted(server, resource, current, options);
    canRemove = next === undefined || isReadyForRemoval(resource, next);
    if (next && next !== current) await askAdmission(current, next.metadata.deletionGracePeriodSeconds);
    return next ?? current;
  };
  const marked = await context.storage.update(resource, namespace, name, mark, write);
  if (!canRemove) return { deleted: false, body: marked };
  await askAdmission(marked, marked.metadata.deletionGracePeriodSeconds);
  return { deleted: true, body: await context.storage.delete(resource, marked, write) };
}

export function checkPreconditions(
  resource: Resource,
  { metadata }: KubeObject,
  preconditions: DeleteOptions['preconditions'],
): void {
  if (!preconditions) return;
  const { uid, resourceVersion } = preconditions;
  const what = { group: resource.group, resource: resource.kind };
  const name = metadata.name ?? '';
  if (uid !== undefined && uid !== metadata.uid) {
    const why = `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). The object might have been deleted and then recreated`;
    throw conflict(what, name, why);
  }
  if (resourceVersion && resourceVersion !== metadata.resourceVersion) {
    const why = `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`;
    throw conflict(what, name, why);
  }
}
