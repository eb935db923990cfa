/**
 * Updates objects on the server by changing a copy, and sending the difference as a strategic merge patch.
 * Source: k8s.io/kubectl/pkg/cmd/set/helper.go, `CalculatePatches`.
 */

import type { KubeObject } from '../../api/object.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { StatusError } from '../../api/status.ts';
import { threeWayPatch } from '../apply/three-way-patch.ts';
import { CommandError } from '../errors/errors.ts';
import { createReporter, writeQuery } from '../printers/reporting.ts';
import type { Session } from '../session.ts';
import type { ResourceInfo, ResourceInfos } from './builder.ts';
import { withChangeCause } from './change-cause.ts';
import { forEachCollectingErrors } from './for-each.ts';
import { type ResourceType, resourcePath, resourceTypes } from './resources.ts';

type Json = Readonly<Record<string, unknown>>;

export interface ObjectChange {
  /** The text to print after a changed object's name, such as `image updated`. */
  readonly operation: string;
  /** The prefix for the server's errors, such as `failed to patch image update to pod template: `. */
  readonly failure?: string;
  /** Whether to patch and report an object that needs no change. By default, it's skipped silently. */
  readonly sendsEmptyPatch?: boolean;
  /** Makes the patch fail with a conflict unless the object is at this version. */
  readonly resourceVersion?: string;
  /** Returns the changed object. Throws a CommandError if the change doesn't apply to it. */
  change(info: ResourceInfo): KubeObject;
}

/** Patches each object and reports it. */
export async function changeEach(
  session: Session,
  { infos, errors }: ResourceInfos,
  { operation, failure, sendsEmptyPatch, resourceVersion, change }: ObjectChange,
): Promise<void> {
  const { dryRun, report } = await createReporter(session, true);
  await forEachCollectingErrors(infos, errors, async (original) => {
    const info = { ...original, object: await toTypedObject(session, original) };
    const wanted = await toTypedObject(session, { ...info, object: withChangeCause(session, change(info)) });
    const difference = await calculatePatch(session, info, wanted);
    if (Object.keys(difference).length === 0 && !sendsEmptyPatch) return;
    const patch = resourceVersion
      ? updateAtPath(difference, ['metadata'], (metadata) => ({ ...metadata, resourceVersion }))
      : difference;
    if (dryRun === 'client') return report(wanted, operation);
    try {
      report(await patchObject(session, info, patch, writeQuery(session, dryRun)), operation);
    } catch (error) {
      if (failure === undefined || !(error instanceof StatusError)) throw error;
      throw new CommandError(failure + error.message);
    }
  });
}

/** Round-trips an object through its Go type. Throws a CommandError for a field of the wrong type. */
async function toTypedObject(
  { environment: { sim } }: Session,
  { type, object }: ResourceInfo,
): Promise<KubeObject> {
  const { asGoPrints } = await sim.load(() => import('../create/generator.ts'));
  return asGoPrints(type.group, { ...object }) as unknown as KubeObject;
}

/** Computes the strategic merge patch that turns the object into `wanted`. */
export async function calculatePatch(
  session: Session,
  { type, object }: ResourceInfo,
  wanted: KubeObject,
): Promise<Json> {
  const { patchSchema } = await session.environment.sim.load(() => import('../../api/patch/patch-schema.ts'));
  const schema = patchSchema(type.group, type.kind);
  return withSortedKeys(threeWayPatch(object, wanted, object, schema)) as Json;
}

/**
 * Returns the content type for a patch. Custom resources don't support strategic merge, so they get a JSON
 * merge patch. The body is the same, because none of their lists merge.
 */
export const mergePatchType = ({ group }: ResourceType): string =>
  resourceTypes.some((type) => type.group === group)
    ? 'application/strategic-merge-patch+json'
    : 'application/merge-patch+json';

export const patchObject = (
  session: Session,
  { type, name, namespace }: Pick<ResourceInfo, 'type' | 'name' | 'namespace'>,
  body: unknown,
  query: Readonly<Record<string, string>>,
  { contentType = mergePatchType(type), subresource = '', bodyText = '' } = {},
): Promise<KubeObject> =>
  session.request<KubeObject>({
    method: 'PATCH',
    path: resourcePath({ type, name }, namespace) + (subresource && `/${subresource}`),
    query,
    headers: { 'content-type': contentType },
    body,
    ...(bodyText && { bodyText }),
  });

/** Where a Pod's spec is in the kinds that have one. Source: polymorphichelpers, `updatePodSpecForObject`. */
const podSpecPaths: Readonly<Record<string, readonly string[]>> = {
  Pod: ['spec'],
  CronJob: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
  ...Object.fromEntries(
    ['ReplicationController', 'Deployment', 'DaemonSet', 'ReplicaSet', 'StatefulSet', 'Job'].map((kind) => [
      kind,
      ['spec', 'template', 'spec'],
    ]),
  ),
};

/**
 * Returns a copy of the object with `change` applied to its Pod spec. Throws a CommandError if it has none.
 */
export function withPodSpec({ type, name, object }: ResourceInfo, change: (spec: Json) => Json): KubeObject {
  const path = podSpecPaths[type.kind];
  if (!path)
    throw new CommandError(
      `error: ${type.plural}/${name} the object is not a pod or does not have a pod template: *${type.version}.${type.kind}`,
    );
  return updateAtPath(object as unknown as Json, path, change) as unknown as KubeObject;
}

/** Returns a copy of `object` with `change` applied to the value at `path`. */
export function updateAtPath(object: Json, path: readonly string[], change: (value: Json) => Json): Json {
  const [key, ...rest] = path;
  if (key === undefined) return change(object);
  return { ...object, [key]: updateAtPath((object[key] ?? {}) as Json, rest, change) };
}
