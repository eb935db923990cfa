/**
 * Handles the `/scale` subresource, which reads and changes an object's replica count.
 * Source: pkg/registry/apps/deployment/storage `ScaleREST`.
 */

import type { Scale } from '../../api/generated/autoscaling-v1.ts';
import { type DeepReadonly, deepCopy, deepFreeze, type KubeObject } from '../../api/object.ts';
import { applyJsonPatch, applyMergePatch, type PatchOperation } from '../../api/patch/json-patch.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { conflict, internalError, invalid } from '../../api/status.ts';
import { age } from '../../api/tables.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { patchCodecFor } from '../decoding/codec-for.ts';
import { parseWriteOptions } from '../decoding/options.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { convertToFormat, type HandlerResponse, methodNotAllowed, negotiate } from '../responses.ts';
import { validateMetadata } from '../validation/metadata.ts';
import { checkNames } from './draft.ts';
import { patchFailure, unsupportedType } from './patch-refusals.ts';
import { requestedScales, type Scaling, scaleKind, scaleOf } from './scale-of.ts';
import { type NextScale, ownersAfter, prepareScaleApply } from './scale-owners.ts';
import { updateObject } from './update.ts';

export async function answerScale(
  context: RequestContext,
  resource: Resource,
  scaling: Scaling,
): HandlerResponse {
  const { server, info, request } = context;
  const form = await negotiate(request, { ...resource, ...scaleTable }, server.sim);
  const answer = (object: KubeObject) => ({
    status: 200,
    body: convertToFormat(scaleOf(object, scaling), form, server.sim.now),
  });
  if (info.verb === 'get') {
    const object = await context.storage.get(resource, info.namespace, info.name);
    if (scaling.isUnset?.(object))
      throw internalError(`the spec replicas field "${scaling.replicasPath}" does not exist`);
    return answer(object);
  }
  if (info.verb === 'create') throw methodNotAllowed();
  const [next, options] =
    info.verb === 'update' ? preparePut(context, resource) : await preparePatch(context, resource, scaling);
  // Clear the Accept header so that `updateObject` returns the plain object instead of a Table.
  const plain = { ...context, request: { ...request, headers: { ...request.headers, accept: '' } } };
  const { body } = await updateObject(plain, resource, resource, options, (current, before) => {
    const { scale, ownership } = next(current, before);
    const draft = deepCopy<KubeObject>(current);
    scaling.write(draft, scale.spec?.replicas ?? 0);
    requestedScales.set(draft, scale);
    return {
      object: deepFreeze(draft),
      ownership: ownership ?? ownersAfter(context, resource, scaling, current, before, scale),
      afterAdmission(admitted, { metadata }) {
        const admittedScale = requestedScales.get(admitted) ?? scale;
        validate(resource, info.name, admittedScale);
        checkUid(resource, info.name, admittedScale.metadata.uid, current);
        metadata.resourceVersion = admittedScale.metadata.resourceVersion ?? '';
      },
    };
  });
  return answer(body as KubeObject);
}

type Options = ReturnType<typeof parseWriteOptions>;

function preparePut(context: RequestContext, resource: Resource): [NextScale, Options] {
  const { codec, request, warnings } = context;
  const read = () => parseWriteOptions(request, 'UpdateOptions');
  const { draft, options } = codec.decode(request, scaleKind, read, warnings);
  const scale = draft as KubeObject as Scale;
  scale.metadata.name ??= context.info.name;
  checkNames(context, resource, draft);
  return [() => ({ scale }), options];
}

/** Prepares a patch of a Scale. A Scale has no lists, so strategic merge works like a merge patch. */
async function preparePatch(
  context: RequestContext,
  resource: Resource,
  scaling: Scaling,
): Promise<[NextScale, Options]> {
  const { request, warnings } = context;
  const [, form] =
    /^application\/(json|merge|strategic-merge|apply)-patch\+/.exec(
      request.headers?.['content-type'] ?? '',
    ) ?? [];
  if (!form) throw unsupportedType();
  const options = parseWriteOptions(request, form === 'apply' ? 'ApplyOptions' : 'PatchOptions');
  if (form === 'apply') return [await prepareScaleApply(context, resource, scaling, options), options];
  const isJson = form === 'json';
  const type = isJson ? 'application/json-patch+json' : 'application/merge-patch+json';
  const codec = await patchCodecFor(request, context.server.sim);
  const body = codec.patchBody(request, type);
  const next: NextScale = (current) => {
    const changed = applyPatch(body, isJson, scaleOf(current, scaling));
    const draft = codec.decodePatched(changed, { type, body }, scaleKind, options, (texts) =>
      warnings.push(...texts),
    );
    checkNames(context, resource, draft);
    return { scale: draft as KubeObject as Scale };
  };
  return [next, options];
}

function applyPatch(body: unknown, isJson: boolean, scale: Scale): unknown {
  try {
    return isJson ? applyJsonPatch(scale, body as PatchOperation[]) : applyMergePatch(scale, body);
  } catch (error) {
    throw error instanceof PatchError ? patchFailure(error, 'application/merge-patch+json') : error;
  }
}

/** Throws a 422 if the Scale has invalid metadata or a negative replica count. */
function validate({ namespaced }: Resource, name: string, { metadata, spec }: DeepReadonly<Scale>): void {
  const errors = new ErrorList();
  validateMetadata(metadata, undefined, errors);
  if (namespaced && !metadata.namespace) errors.required('metadata.namespace');
  errors.notNegative('spec.replicas', spec?.replicas);
  if (errors.causes.length > 0) throw invalid(scaleKind, name, errors.causes);
}

/** Throws a 409 if the Scale's uid isn't the object's. */
function checkUid(resource: Resource, name: string, uid: string | undefined, { metadata }: KubeObject): void {
  if (!uid || uid === metadata.uid) return;
  const why = `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${metadata.uid}`;
  throw conflict({ ...resource, resource: `${resource.resource}/scale` }, name, why);
}

/** How a Scale appears in a Table. Source: pkg/printers/internalversion/printers.go `printScale`. */
const scaleTable: Pick<Resource, 'columns' | 'cells'> = {
  columns: [
    { name: 'Name', type: 'string' },
    { name: 'Desired', type: 'integer' },
    { name: 'Available', type: 'integer' },
    { name: 'Age', type: 'string' },
  ],
  cells: (object, now) => {
    const { metadata, spec, status } = object as unknown as Scale;
    const { name = '', creationTimestamp } = metadata;
    return [name, spec?.replicas ?? 0, status?.replicas ?? 0, age(creationTimestamp, now)];
  },
};
