/**
 * Implements server-side apply. The "configuration" is the partial object that the client sends.
 * Source: k8s.io/apimachinery/pkg/util/managedfields/internal, 1.36.4: versioncheck.go, structuredmerge.go,
 * skipnonapplied.go, lastappliedmanager.go, conflict.go.
 */
import type { DeepReadonly, KubeObject, ManagedFieldsEntry } from '../../api/object.ts';
import { badRequest, type ReasonCause, StatusError } from '../../api/status.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';
import { errorsOfConfiguration } from './check-configuration.ts';
import { compare } from './compare.ts';
import { type FieldSet, formatFieldPath } from './field-set.ts';
import { fieldsOf } from './fields-of.ts';
import { hasLastApplied, lastAppliedOf, withLastApplied } from './last-applied.ts';
import {
  decodeManagedFields,
  encodeManagedFields,
  identifierOf,
  type Managed,
  managerOf,
} from './managers.ts';
import type { WrittenResource } from './reset-fields.ts';
import type { Json } from './schema.ts';
import {
  dropUnservedVersions,
  type ManagedFieldsEntries,
  trackUpdate,
  unownedFields,
  withZeroValues,
  writtenKind,
} from './tracking.ts';
import { ApplyConflicts, type Managers, mergeAndTrack, type WrittenKind } from './updater.ts';

export interface ApplyRequest extends WrittenResource {
  /** The stored object, or undefined if it doesn't exist yet. */
  readonly live: DeepReadonly<KubeObject> | undefined;
  readonly liveFields: ManagedFieldsEntries;
  readonly configuration: Json;
  readonly manager: string;
  readonly force: boolean;
  readonly at: Micros;
}

export interface ApplyResult {
  /** The merged object, or undefined if the apply didn't change it. */
  readonly object: unknown;
  readonly managedFields: readonly ManagedFieldsEntry[];
}

/**
 * Performs a server-side apply. Throws a 409 with a cause for each conflict, or a 400 or 500 if the
 * configuration is invalid.
 */
export function applyConfiguration(request: ApplyRequest): ApplyResult {
  const { configuration, live, manager, at } = request;
  const { apiVersion = '', kind: name = '', metadata } = configuration as unknown as KubeObject;
  const [group, version] = groupVersionOf(apiVersion);
  const { resource } = request;
  const isExpected = group === resource.group && version === resource.version && name === resource.kind;
  const kind = isExpected && writtenKind(request);
  if (!kind) throw badRequest(`invalid object type: ${group}/${version}, Kind=${name}`);
  if (metadata?.managedFields !== undefined && metadata.managedFields !== null)
    throw badRequest('metadata.managedFields must be nil');
  const error = errorsOfConfiguration(kind.schema, configuration);
  if (error !== undefined) {
    const what = `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}; ${group}/${version}, Kind=${name}`;
    throw new StatusError(500, '', `failed to create typed patch object (${what}): ${error}`);
  }
  const managerId = identifierOf({ manager, operation: 'Apply', subresource: request.subresource });
  const start = beforeFirstApply(kind, request);
  const { object, managers } = applyOrThrow(kind, request, start.managers, managerId);
  const next = new Map(managers);
  const set = next.get(managerId)?.set.difference(unownedFields);
  if (set?.isEmpty) next.delete(managerId);
  else if (set)
    next.set(managerId, { ...(next.get(managerId) as { apiVersion: string; applied: boolean }), set });
  const times = object === undefined ? start.times : new Map(start.times).set(managerId, rfc3339(at));
  const result = object ?? live;
  const migrated =
    manager === 'kubectl' && hasLastApplied(result) ? withLastApplied(result, configuration) : undefined;
  return { object: migrated ?? object, managedFields: encodeManagedFields({ managers: next, times }) };
}

/** If an object has no managers, assigns its fields to `before-first-apply`. Source: skipnonapplied.go. */
function beforeFirstApply(kind: WrittenKind, request: ApplyRequest): Managed {
  const { live, liveFields } = request;
  let managed: Managed;
  try {
    managed = decodeManagedFields(liveFields);
  } catch (error) {
    throw new StatusError(500, '', `failed to decode managed fields: ${(error as Error).message}`);
  }
  if (managed.managers.size > 0 || !live)
    return { ...managed, managers: dropUnservedVersions(managed.managers, request.resource) };
  const creation = { before: undefined, after: live, given: undefined, manager: 'before-first-apply' };
  return trackUpdate(kind, { ...request, ...creation }, managed);
}

/**
 * Applies the configuration. Fields from kubectl's last-applied annotation don't count as conflicts.
 * Source: lastappliedmanager.go.
 */
function applyOrThrow(
  kind: WrittenKind,
  { live, configuration, manager, force }: ApplyRequest,
  managers: Managers,
  managerId: string,
): { readonly object: unknown; readonly managers: Managers } {
  const object = withZeroValues(kind, live);
  try {
    return mergeAndTrack(kind, object, configuration, managers, managerId, force);
  } catch (error) {
    if (!(error instanceof ApplyConflicts)) throw error;
    const allowed = manager === 'kubectl' ? allowedByLastApplied(kind, object) : undefined;
    const conflicts = error.conflicts.filter(({ path }) => !allowed?.has(path));
    if (conflicts.length > 0) throw conflictError(conflicts);
    return mergeAndTrack(kind, object, configuration, managers, managerId, true);
  }
}

/** The fields that haven't changed since the last client-side apply. */
function allowedByLastApplied(kind: WrittenKind, live: unknown): FieldSet | undefined {
  const configuration = lastAppliedOf(live);
  if (configuration?.apiVersion !== kind.apiVersion) return undefined;
  if (errorsOfConfiguration(kind.schema, configuration) !== undefined) return undefined;
  const { removed, modified, added } = compare(kind.schema, configuration, live);
  return fieldsOf(kind.schema, configuration).difference(modified).difference(added).difference(removed);
}

/** Builds the 409 that lists an apply's conflicts. Source: managedfields/internal/conflict.go. */
function conflictError(conflicts: ApplyConflicts['conflicts']): StatusError {
  const causes: ReasonCause[] = conflicts.map(({ manager, path }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${formatManager(manager)}`,
    field: formatFieldPath(path),
  }));
  const [only, ...others] = causes as [ReasonCause, ...ReasonCause[]];
  const managers = [...new Set(conflicts.map(({ manager }) => manager))].sort();
  const lines = managers.flatMap((manager) => [
    `conflicts with ${formatManager(manager)}:`,
    ...conflicts.filter((one) => one.manager === manager).map(({ path }) => `- ${formatFieldPath(path)}`),
  ]);
  const message =
    others.length === 0
      ? `Apply failed with 1 conflict: ${only.message}: ${only.field}`
      : `Apply failed with ${causes.length} conflicts: ${lines.join('\n')}`;
  return new StatusError(409, 'Conflict', message, { causes });
}

function formatManager(identifier: string): string {
  const { manager, operation, apiVersion, subresource } = managerOf(identifier);
  const below = subresource ? ` with subresource ${JSON.stringify(subresource)}` : '';
  return `${JSON.stringify(manager ?? '')}${below}${operation === 'Update' ? ` using ${apiVersion}` : ''}`;
}

function groupVersionOf(apiVersion: string): [string, string] {
  const slash = apiVersion.indexOf('/');
  return slash < 0 ? ['', apiVersion] : [apiVersion.slice(0, slash), apiVersion.slice(slash + 1)];
}
