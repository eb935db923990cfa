/** A kustomization's patches. Source: sigs.k8s.io/kustomize/api/internal/builtins, PatchTransformer.go. */

import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { patchSchema } from '../../api/patch/patch-schema.ts';
import { applyStrategicMergePatch } from '../../api/patch/strategic-merge.ts';
import { CommandError } from '../errors/errors.ts';
import { applyClientJsonPatch } from '../resource/json-patched.ts';
import type { KustomizePatch } from './kustomization.ts';
import { formatResourceId, Resource } from './resource.ts';

/**
 * Applies one patch, and returns the resources that remain. An array is a JSON patch. Anything else is a
 * strategic merge patch, whose kind and name select the resource if there's no `target`.
 */
export function patched(
  all: readonly Resource[],
  patch: unknown,
  { target, options }: KustomizePatch,
): Resource[] {
  if (Array.isArray(patch)) {
    if (!target) throw new CommandError('must specify a target for JSON patch');
    for (const resource of all) if (resource.matches(target)) applyJson(resource, patch);
    return [...all];
  }
  if (!isJsonObject(patch) || !patch.kind || !isJsonObject(patch.metadata) || !patch.metadata.name)
    throw new CommandError(
      'unable to parse SM or JSON patch: a strategic merge patch needs a kind and a metadata.name',
    );
  const object = patch as unknown as KubeObject;
  const targets = all.filter((resource) => (target ? resource.matches(target) : resource.isNamedBy(object)));
  if (!target && targets.length !== 1)
    throw new CommandError(
      `no resource matches strategic merge patch "${formatResourceId(object)}": ${targets.length > 0 ? 'multiple' : 'no'} matches for Id ${formatResourceId(object)}; failed to find unique target for patch ${formatResourceId(object)}`,
    );
  if (patch.$patch === 'delete') return all.filter((resource) => !targets.includes(resource));
  for (const resource of targets) {
    const { apiVersion, kind, metadata } = resource.object;
    const { name, namespace } = metadata;
    const patchJson = JSON.stringify({
      ...object,
      apiVersion,
      kind,
      metadata: { ...object.metadata, name, namespace },
    });
    const schema = patchSchema(resource.group, kind);
    change(resource, () => applyStrategicMergePatch(resource.object, JSON.parse(patchJson), schema));
    if (options?.allowNameChange) resource.rename({ name: String(patch.metadata.name) });
  }
  return [...all];
}

function applyJson(resource: Resource, operations: readonly unknown[]): void {
  resource.earlierIds.push(resource.id);
  change(resource, () => applyClientJsonPatch(resource.object, operations));
}

function change(resource: Resource, apply: () => unknown): void {
  try {
    const object = apply();
    if (!isJsonObject(object) || typeof object.kind !== 'string' || !isJsonObject(object.metadata))
      throw new CommandError(`a patch leaves ${resource} without its kind or metadata`);
    resource.object = new Resource(object as unknown as KubeObject).object;
  } catch (error) {
    throw error instanceof PatchError ? new CommandError(error.message) : error;
  }
}
