/** Handles PATCH requests. Source: k8s.io/apiserver/pkg/endpoints/handlers/patch.go. */

import type { PatchType } from '../../api/client/client.ts';
import { deepFreeze, type KubeObject } from '../../api/object.ts';
import type { PatchOperation } from '../../api/patch/json-patch.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { statusSchema } from '../../api/patch/status-merge-keys.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge.ts';
import { patchCodecFor } from '../decoding/codec-for.ts';
import { parseWriteOptions } from '../decoding/options.ts';
import { type Ownership, takeManagedFields } from '../managed-fields/ownership.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource, Subresource } from '../resource.ts';
import { type HandlerResponse, negotiate } from '../responses.ts';
import { checkNames } from './draft.ts';
import { updateObject } from './update.ts';

export const patchTypes: readonly PatchType[] = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
];

export async function patch(
  context: RequestContext,
  resource: Resource,
  subresource: Subresource | undefined,
): HandlerResponse {
  const { request, server } = context;
  const { sim } = server;
  const type = await patchTypeOf(context, resource);
  if (type === 'application/apply-patch+yaml') {
    const { apply } = await sim.load(() => import('./apply.ts'));
    return apply(context, resource, subresource);
  }
  await negotiate(request, resource, sim);
  context.codec.checkSize(request);
  const codec = await patchCodecFor(request, sim);
  const options = parseWriteOptions(request, 'PatchOptions');
  let body: unknown;
  try {
    body = codec.patchBody(request, type);
  } catch (error) {
    // If the object doesn't exist, `get` throws NotFound. That error takes priority over a bad patch.
    await context.storage.get(resource, context.info.namespace, context.info.name);
    throw error;
  }
  const warnings = [...context.warnings];
  const apply = await loadPatchApplier(type, context, resource);
  const show = await loadPatchView(context, resource, body);
  return updateObject(context, resource, subresource?.update ?? resource, options, (current, ownership) => {
    const patched = apply(show(current, ownership), body);
    const draft = codec.decodePatched(patched, { type, body }, resource, options, (texts) =>
      context.warnings.splice(0, Number.POSITIVE_INFINITY, ...warnings, ...texts),
    );
    checkNames(context, resource, draft);
    const given = takeManagedFields(draft);
    resource.defaults?.(draft);
    return { object: deepFreeze(draft), given, sent: patched };
  }).catch(async (error) => {
    throw error instanceof PatchError
      ? (await sim.load(() => import('./patch-refusals.ts'))).patchFailure(error, type)
      : error;
  });
}

/** Returns a function that prepares a stored object for patching, by adding its managedFields if needed. */
async function loadPatchView(
  { request, server }: RequestContext,
  resource: Resource,
  body: unknown,
): Promise<(current: KubeObject, ownership: Ownership | undefined) => KubeObject> {
  if (request.typed && !namesManagedFields(body)) return (current) => current;
  const { withManagedFields } = await server.sim.load(() => import('../managed-fields/view.ts'));
  return (current, ownership) => withManagedFields(resource, current, ownership);
}

const namesManagedFields = (body: unknown): boolean =>
  Array.isArray(body)
    ? JSON.stringify(body).includes('managedFields')
    : (body as Partial<KubeObject>).metadata?.managedFields !== undefined;

async function patchTypeOf(
  { request: { headers }, server: { sim } }: RequestContext,
  { goType }: Resource,
): Promise<PatchType> {
  const type = (headers?.['content-type'] ?? '').split(';')[0]?.trim();
  const known = patchTypes.find((each) => each === type);
  if (known && !(goType && known.includes('strategic'))) return known;
  throw (await sim.load(() => import('./patch-refusals.ts'))).unsupportedType(known);
}

type Apply = (object: KubeObject, body: unknown) => unknown;

/**
 * Returns the function that applies this type of patch. The code for JSON patches and merge patches loads on
 * demand.
 */
async function loadPatchApplier(
  type: PatchType,
  { server: { sim }, request, info }: RequestContext,
  { group, kind, version }: Resource,
): Promise<Apply> {
  if (type === 'application/strategic-merge-patch+json') {
    const isStatus = request.typed && (info.subresource === 'status' || kind === 'Event');
    const schema = isStatus
      ? statusSchema
      : (await sim.load(() => import('../../api/patch/patch-schema.ts'))).patchSchema(group, kind, version);
    return (object, body) => applyStrategicMergePatch(object, body, schema);
  }
  const { applyJsonPatch, applyMergePatch } = await sim.load(() => import('../../api/patch/json-patch.ts'));
  return type === 'application/merge-patch+json'
    ? applyMergePatch
    : (object, body) => applyJsonPatch(object, body as PatchOperation[]);
}
