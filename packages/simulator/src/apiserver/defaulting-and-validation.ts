/**
 * Step 8, defaulting and validation: fills in a new object's missing fields, and rejects invalid values.
 * A Pod's rules are in defaults/pod.ts and validation/pods/pod.ts.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/create.go, pkg/registry/rest/create.go.
 */

import { type DeepReadonly, deepFreeze, type KubeObject, type ObjectMeta } from '../api/object.ts';
import type { ReasonCause } from '../api/status.ts';
import { pathSegmentErrors } from '../api/validation/names.ts';
import { micros, rfc3339 } from '../sim/time.ts';
import { parseWriteOptions, type WriteRequestOptions } from './decoding/options.ts';
import {
  admit,
  buildAdmissionAttributes,
  checkMetadataLists,
  reportValidation,
  restoreEmptyValues,
} from './endpoints/admit.ts';
import { createPresenter } from './endpoints/answer.ts';
import { fillSystemMetadata, setNamespace, wipeSystemMetadata } from './endpoints/draft.ts';
import { checkObjectCount, checkStoredSize } from './endpoints/limits.ts';
import { Ownership, takeManagedFields } from './managed-fields/ownership.ts';
import { writeOf } from './managed-fields/request-write.ts';
import type { RequestContext, Server } from './request/request-context.ts';
import type { Resource, Subresource, Validation } from './resource.ts';
import type { HandlerResponse } from './responses.ts';
import { validateMetadata } from './validation/metadata.ts';

/** The simulated time that decoding, defaulting and validation take together. */
export const OBJECT_MICROS = micros(500);

const NAME_ATTEMPTS_MAX = 8;

export async function create(
  context: RequestContext,
  resource: Resource,
  subresource: Subresource | undefined,
): HandlerResponse {
  const { server, info, request } = context;
  const present = await createPresenter(context, resource);
  const kind = subresource?.kind ?? resource;
  const readOptions = () => parseWriteOptions(request, 'CreateOptions');
  const { draft, options } = context.codec.decode(request, kind, readOptions, context.warnings);
  const { dryRun } = options;
  context.emit('object.decoded', { object: request.body ?? draft });
  await server.sim.spend(OBJECT_MICROS);
  if (subresource) {
    subresource.defaults?.(draft);
    setNamespace(draft, resource, info.namespace);
    const admissionAttributes = buildAdmissionAttributes(
      context,
      resource,
      'CREATE',
      deepFreeze(draft),
      undefined,
      dryRun,
    );
    const admitted = await admit(context, admissionAttributes, kind);
    subresource.prepareForCreate?.(admitted, context);
    await server.admission.validate({ ...admissionAttributes, object: deepFreeze(admitted) }, context);
    return { status: 201, body: await subresource.create?.(context, admitted, resource) };
  }
  wipeSystemMetadata(draft);
  setNamespace(draft, resource, info.namespace);
  resource.defaults?.(draft);
  if (resource.answer) {
    const { review } = await server.sim.load(() => import('./endpoints/review.ts'));
    return review(context, resource, resource.answer, draft, dryRun);
  }
  await checkMetadataLists(context, draft);
  const given = takeManagedFields(draft);
  const defaulted = deepFreeze(draft);
  const write = writeOf(context, resource, { before: undefined, after: defaulted, given });
  const ownership = Ownership.after(undefined, write);
  const created = await createObject(context, resource, defaulted, ownership, options);
  return { status: 201, body: present(created) };
}

/**
 * Runs admission and validation, and stores the object. `authorize` is an extra permission check.
 * For example, a PUT that creates an object also needs the `create` permission.
 */
export async function createObject(
  context: RequestContext,
  resource: Resource,
  defaulted: KubeObject,
  ownership: Ownership,
  { dryRun }: WriteRequestOptions,
  authorize?: () => Promise<void>,
): Promise<KubeObject> {
  const { server, info, request } = context;
  context.emit('object.defaulted', { before: request.body ?? defaulted, object: defaulted });

  // Run mutating admission.
  const admissionAttributes = buildAdmissionAttributes(
    context,
    resource,
    'CREATE',
    defaulted,
    undefined,
    dryRun,
  );
  const admitted = await admit(context, admissionAttributes, resource);
  const owned = await checkMetadataLists(context, admitted, ownership);
  setNamespace(admitted, resource, info.namespace);
  await resource.confirm?.(context, admitted);

  // Generate a name if needed, and fill in the other fields that the server sets, even if a hook has set them.
  const { resourceVersion } = admitted.metadata;
  delete admitted.metadata.uid;
  delete admitted.metadata.creationTimestamp;
  admitted.metadata = withFreeName(server, resource, admitted.metadata);
  if (dryRun && resourceVersion) admitted.metadata.resourceVersion = resourceVersion;
  const warn = (text: string) => context.warnings.push(text);
  resource.prepareForCreate?.(admitted, rfc3339(server.sim.now), warn, defaulted);
  resource.allocate?.(admitted, server, undefined, dryRun);
  resource.canonicalize?.(admitted);

  // Validate every field, and collect the warnings.
  const object = deepFreeze(admitted);
  const { validate = validateOnlyMetadata, warnings } = await validationOf(server, resource, object);
  const kindErrors = validate(object);
  const errors = kindErrors.length > 0 ? kindErrors : commonErrors(object);
  reportValidation(
    context,
    resource,
    object,
    errors.length > 0 ? await restoreEmptyValues(context, errors) : errors,
  );
  context.warnings.push(...(warnings?.(object) ?? []));

  // Run the extra permission check, if any, and then validating admission. Either can reject the object.
  await authorize?.();
  await server.admission.validate(
    { ...admissionAttributes, object, name: object.metadata.name ?? '' },
    context,
  );
  if (!dryRun && info.verb === 'create' && (resourceVersion || '0') !== '0')
    throw (await server.sim.load(() => import('./endpoints/versions.ts'))).versionOnCreateError();
  const finalObject = context.codec.finished(resource.asRead?.(object) ?? object, resource);
  checkObjectCount(context, resource, finalObject);
  if (!dryRun) await checkStoredSize(context, finalObject);
  const stored = resource.storedAs ? resource.storedAs.toStorage(finalObject) : finalObject;
  server.storage.setOwnership(stored, owned);
  return context.storage.create(resource, stored, { dryRun });
}

/**
 * Fills in a new object's metadata, and retries if the generated name is taken.
 * Source: registry/generic/registry/store.go, `Create`.
 */
function withFreeName(server: Server, resource: Resource, requested: ObjectMeta): ObjectMeta {
  for (let attempt = 1; ; attempt++) {
    const metadata = fillSystemMetadata(server, requested);
    const { namespace = '', name = '' } = metadata;
    if (requested.name || attempt === NAME_ATTEMPTS_MAX || !server.storage.cached(resource, namespace, name))
      return metadata;
  }
}

async function validationOf(server: Server, resource: Resource, object: KubeObject): Promise<Validation> {
  const { loadValidation, validate } = resource;
  return validate || !loadValidation ? resource : server.sim.load(() => loadValidation(object));
}

/** Runs the metadata checks that all resource types share. Source: registry/rest/create.go `BeforeCreate`. */
const commonErrors = ({ metadata }: KubeObject): readonly ReasonCause[] =>
  validateMetadata(metadata, pathSegmentErrors, undefined, true).causes;

const validateOnlyMetadata = ({ metadata }: DeepReadonly<KubeObject>): readonly ReasonCause[] =>
  validateMetadata(metadata).causes;
