/**
 * Tracks who owns an object's fields after a write to its `/scale`.
 * Source: pkg/registry/apps/deployment/storage `scaleUpdatedObjectInfo`.
 */

import type { Scale } from '../../api/generated/autoscaling-v1.ts';
import { groupVersion } from '../../api/group-version.ts';
import { deepFreeze, type KubeObject } from '../../api/object.ts';
import { goCodec } from '../decoding/go-codec.ts';
import type { WriteRequestOptions } from '../decoding/options.ts';
import { applyConfiguration } from '../managed-fields/applying.ts';
import { type ManagedFields, Ownership } from '../managed-fields/ownership.ts';
import { writeOf } from '../managed-fields/request-write.ts';
import { parentFields, scaleFields } from '../managed-fields/scale-fields.ts';
import type { Json } from '../managed-fields/schema.ts';
import { afterWrite } from '../managed-fields/tracking.ts';
import { managedFieldsOf } from '../managed-fields/view.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { parseConfiguration, yamlReaderFor } from './apply.ts';
import { checkNames } from './draft.ts';
import { type Scaling, scaleKind, scaleOf } from './scale-of.ts';

/** Returns the Scale that a request asks for. For server-side apply, also returns the new field owners. */
export type NextScale = (
  current: KubeObject,
  ownership: Ownership | undefined,
) => { readonly scale: Scale; readonly ownership?: Ownership };

/** Translates an object's managedFields to those of its Scale, and back. */
function scaleView(resource: Resource, scaling: Scaling, current: KubeObject, ownership?: Ownership) {
  const parent = { apiVersion: groupVersion(resource), replicasPath: scaling.replicasPath };
  const entries = managedFieldsOf(resource, current, ownership);
  return {
    written: { ...scaleKind, resource: resource.resource, namespaced: resource.namespaced },
    liveFields: scaleFields(entries, parent),
    toParent: (fields: ManagedFields) => Ownership.known(deepFreeze(parentFields(entries, fields, parent))),
  };
}

/**
 * Computes field ownership after a PUT or patch. A Scale omits `replicas: 0`, so nobody owns a count of 0.
 */
export function ownersAfter(
  context: RequestContext,
  resource: Resource,
  scaling: Scaling,
  current: KubeObject,
  ownership: Ownership | undefined,
  after: Scale,
): Ownership {
  const { written, liveFields, toParent } = scaleView(resource, scaling, current, ownership);
  const write = writeOf(context, written, { before: scaleOf(current, scaling), after, given: undefined });
  return toParent(afterWrite(liveFields, write));
}

export async function prepareScaleApply(
  context: RequestContext,
  resource: Resource,
  scaling: Scaling,
  { fieldManager, force = false }: WriteRequestOptions,
): Promise<NextScale> {
  const { request, server } = context;
  goCodec.checkSize(request);
  const read = await yamlReaderFor(context);
  return (current, ownership) => {
    const live = scaleOf(current, scaling);
    const { written, liveFields, toParent } = scaleView(resource, scaling, current, ownership);
    const { object = live, managedFields } = applyConfiguration({
      resource: written,
      subresource: 'scale',
      live,
      liveFields,
      configuration: parseConfiguration(request, read).value as Json,
      manager: fieldManager,
      force,
      at: server.sim.now,
    });
    const draft = goCodec.draft(object, scaleKind);
    checkNames(context, resource, draft);
    return { scale: draft as Scale, ownership: toParent(managedFields) };
  };
}
