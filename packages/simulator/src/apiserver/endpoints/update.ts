/**
 * The steps that PUT and PATCH share once they have the new object.
 * Source: endpoints/handlers/update.go, pkg/registry/rest/update.go.
 */

import { deepEqual, deepFreeze, type KubeObject, type ObjectMeta } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { pathSegmentErrors } from '../../api/validation/names.ts';
import type { WriteRequestOptions } from '../decoding/options.ts';
import { OBJECT_MICROS } from '../defaulting-and-validation.ts';
import { type ManagedFields, Ownership } from '../managed-fields/ownership.ts';
import { writeOf } from '../managed-fields/request-write.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource, UpdateStrategy, Validation } from '../resource.ts';
import type { HandlerResponse } from '../responses.ts';
import { metadataInOrder } from '../storage/metadata.ts';
import { toRequestedVersion } from '../storage/stored-resource.ts';
import { validateMetadata, validateMetadataUpdate } from '../validation/metadata.ts';
import { validateUpdatedFinalizers } from '../validation/owners-and-finalizers.ts';
import {
  type AfterAdmission,
  admit,
  buildAdmissionAttributes,
  checkMetadataLists,
  reportValidation,
  restoreEmptyValues,
} from './admit.ts';
import { createPresenter } from './answer.ts';
import { isReadyForRemoval, keepSystemMetadata, setNamespace } from './draft.ts';
import { checkStoredSize } from './limits.ts';

/** The object as the client wants it stored, before admission. */
export interface NextState {
  readonly object: KubeObject;
  /** The managedFields that the client sent with the object. */
  readonly given?: ManagedFields | undefined;
  /** The object before decoding. */
  readonly sent?: unknown;
  /** Who manages each field (the data behind managedFields), if that's already known. */
  readonly ownership?: Ownership;
  readonly afterAdmission?: AfterAdmission;
}

/** Runs admission on the new object, prepares it, validates it against the old one, and stores it. */
export async function updateObject(
  context: RequestContext,
  resource: Resource,
  strategy: UpdateStrategy,
  { dryRun }: WriteRequestOptions,
  next: (current: KubeObject, ownership: Ownership | undefined) => NextState,
): HandlerResponse {
  const { server, info, request } = context;
  const { storage } = server;
  const present = await createPresenter(context, resource);
  const decodingWarnings = [...context.warnings];
  await server.sim.spend(OBJECT_MICROS);
  let latest: { readonly state: NextState; readonly current: KubeObject } | undefined;
  let pendingRemoval: { readonly stored: KubeObject; readonly object: KubeObject } | undefined;
  const updated = await context.storage.update(
    resource,
    info.namespace,
    info.name,
    async (stored) => {
      const current = toRequestedVersion(resource, stored);
      context.warnings.splice(0, Number.POSITIVE_INFINITY, ...decodingWarnings);
      const before = storage.ownership(stored);
      const state = next(current, before);
      const { object: after, given } = state;
      latest = { state, current };
      const admissionAttributes = buildAdmissionAttributes(
        context,
        resource,
        'UPDATE',
        after,
        current,
        dryRun,
      );
      const draft = await admit(context, admissionAttributes, resource, state.afterAdmission);
      const owned =
        state.ownership ??
        Ownership.after(before, writeOf(context, resource, { before: current, after, given }));
      const ownership = await checkMetadataLists(context, draft, owned);
      setNamespace(draft, resource, info.namespace);
      await (strategy.confirm ?? resource.confirm)?.(context, draft, current);
      if (draft.metadata.resourceVersion !== current.metadata.resourceVersion) {
        const { checkVersion } = await server.sim.load(() => import('./versions.ts'));
        checkVersion(resource, strategy, draft.metadata, current.metadata);
      }
      draft.metadata.generation = current.metadata.generation as number;
      // Decode the stored object the same way as the new one, so that an unset field looks the same in both.
      const old = request.typed ? current : deepFreeze(context.codec.draft(current, resource));
      strategy.prepareForUpdate?.(draft, old);
      resource.allocate?.(draft, server, old);
      keepSystemMetadata(draft.metadata, current.metadata);
      draft.metadata = metadataInOrder(draft.metadata);
      resource.canonicalize?.(draft);
      const object = deepFreeze(draft);
      // `typed` marks a request from a cluster component. Trust its writes to subresources, such as `status`.
      const { loadValidation } = strategy;
      let validation: Validation = strategy;
      if (loadValidation && request.typed && strategy !== resource) validation = {};
      else if (loadValidation) validation = await server.sim.load(() => loadValidation(object));
      const { validateUpdate, warnings } = validation;
      const errors = [
        ...validateCommonFields(object.metadata, current.metadata, resource).causes,
        ...(validateUpdate?.(object, old, state.sent) ?? []),
      ];
      const causes = errors.length > 0 ? await restoreEmptyValues(context, errors, state.sent) : errors;
      reportValidation(context, resource, object, causes);
      const { generation } = object.metadata;
      if (warnings && (resource.goType || !generation || generation !== current.metadata.generation))
        context.warnings.push(...warnings(object, old));
      strategy.checkValid?.(context, object, old);
      await server.admission.validate({ ...admissionAttributes, object }, context);
      const finalObject = context.codec.finished(object, resource);
      if (!dryRun) await checkStoredSize(context, finalObject);
      const result = resource.storedAs ? resource.storedAs.toStorage(finalObject) : finalObject;
      storage.setOwnership(result, ownership);
      if (!isReadyForRemoval(resource, object)) return result;
      pendingRemoval = { stored, object: result };
      return stored;
    },
    {
      dryRun,
      // Called if no value changed. Returning true writes the object anyway, such as to update managedFields.
      changesOwners: async (changed, current) => {
        const { state, current: seen } = latest as NonNullable<typeof latest>;
        const isPlain = !state.ownership && state.given === undefined && deepEqual(state.object, seen);
        if (pendingRemoval) return false;
        // A real server leaves some defaults out of a new Job or PersistentVolumeClaim.
        // The first update adds those defaults, so it counts as a change.
        const lacksDefaults = !request.typed && !deepEqual(resource.asCreated?.(current) ?? current, current);
        if (lacksDefaults && storage.isNew(resource, info.namespace, info.name)) return true;
        if (isPlain) return false;
        const { sameOwners } = await server.sim.load(() => import('../managed-fields/view.ts'));
        return !sameOwners(resource, seen, storage.ownership(changed), storage.ownership(current));
      },
    },
  );
  // Removing the last finalizer from an object that's being deleted completes the deletion.
  const removal = pendingRemoval as { stored: KubeObject; object: KubeObject } | undefined;
  if (removal) await context.storage.delete(resource, removal.stored, { dryRun });
  return { status: 200, body: present(removal?.object ?? updated) };
}

/**
 * Validates the metadata of an update. `validateMetadataUpdate` runs twice on purpose, because a real server
 * reports its errors twice for most kinds.
 * Source: registry/rest/update.go `validateCommonFields`.
 */
function validateCommonFields(metadata: ObjectMeta, old: ObjectMeta, resource: Resource): ErrorList {
  const errors = validateMetadata(metadata, pathSegmentErrors, undefined, true);
  validateMetadataUpdate(metadata, old, errors);
  validateMetadataUpdate(metadata, old, errors);
  if (metadata.finalizers) validateUpdatedFinalizers(metadata.finalizers, resource, errors);
  return errors;
}
