/** The admission and validation steps that all write requests share. */
import type { KubeObject } from '../../api/object.ts';
import { invalid, type ReasonCause } from '../../api/status.ts';
import type { AdmissionAttributes } from '../../plugin-api/admission/admission.ts';
import { STEP } from '../../sim/step.ts';
import type { ExpectedKind } from '../decoding/codec.ts';
import { goCodec } from '../decoding/go-codec.ts';
import type { Ownership } from '../managed-fields/ownership.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';

export function buildAdmissionAttributes(
  { info, user, request }: RequestContext,
  resource: Resource,
  operation: AdmissionAttributes['operation'],
  object: KubeObject | undefined,
  oldObject: KubeObject | undefined,
  dryRun: boolean,
): AdmissionAttributes {
  const kind = resource.subresources?.[info.subresource]?.kind?.kind;
  const { group, version, resource: plural } = resource;
  const { fieldManager, fieldValidation } = request.query ?? {};
  const name = info.name || (object?.metadata.name ?? '');
  return {
    operation,
    resource: kind ? { group, version, resource: plural, kind } : resource,
    subresource: info.subresource,
    // A request for a Namespace counts as being in that namespace, even when it creates it.
    namespace: group === '' && plural === 'namespaces' ? name : info.namespace,
    name,
    user,
    object,
    oldObject,
    dryRun,
    options: { ...(fieldManager && { fieldManager }), ...(fieldValidation && { fieldValidation }) },
  };
}

/** Checks the object that mutating admission returned, and may change `draft`, which is its mutable copy. */
export type AfterAdmission = (admitted: KubeObject, draft: KubeObject) => void;

/** Runs mutating admission, and returns a mutable copy of the resulting object. */
export async function admit(
  context: RequestContext,
  admissionAttributes: AdmissionAttributes,
  kind: ExpectedKind,
  afterAdmission?: AfterAdmission,
): Promise<KubeObject> {
  const { server } = context;
  const object = await server.admission.admit(admissionAttributes, context);
  // A custom plugin may have set a field to the wrong type, so switch to the codec that checks types.
  if (server.admission.readersCode && object !== admissionAttributes.object) context.codec = goCodec;
  const draft = context.codec.draft(object, kind);
  kind.addRequired?.(draft);
  afterAdmission?.(object as KubeObject, draft);
  return draft;
}

/**
 * Drops duplicate ownerReferences, and checks the managedFields, which admission may have edited. Returns who
 * manages each field: the object's managedFields if they're set and valid, or else `ownership`.
 */
export async function checkMetadataLists(
  { server, warnings }: RequestContext,
  draft: KubeObject,
  ownership?: Ownership,
): Promise<Ownership | undefined> {
  const { ownerReferences = [], managedFields } = draft.metadata;
  if (ownerReferences.length < 2 && !(managedFields && ownership)) return ownership;
  const lists = await server.sim.load(() => import('./metadata-lists.ts'));
  return lists.checkMetadataLists(draft, ownership, warnings);
}

/** Makes validation errors show an empty `[]` or `{}` that the client sent, which decoding drops. */
export const restoreEmptyValues = async (
  { server, request }: RequestContext,
  causes: readonly ReasonCause[],
  sent?: unknown,
): Promise<readonly ReasonCause[]> =>
  (await server.sim.load(() => import('./sent-empty.ts'))).withSentEmpties(causes, request, sent);

/** Records the result of validation in the trace, and throws a 422 if there are errors. */
export function reportValidation(
  context: RequestContext,
  resource: Resource,
  object: KubeObject,
  causes: readonly ReasonCause[],
): void {
  context.step = STEP.defaultingAndValidation;
  const { ownChecks } = context.server.admission;
  context.emit('object.validated', ownChecks?.length ? { causes, ownChecks } : { causes });
  if (causes.length > 0)
    throw invalid(resource.storedAs?.resource ?? resource, object.metadata.name ?? '', causes);
}
