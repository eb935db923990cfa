/**
 * Updates metadata.managedFields for a create, an update or a patch.
 * Source: k8s.io/apimachinery/pkg/util/managedfields/internal, 1.36.4.
 */

import { utf8 } from '../../api/encoding/utf8.ts';
import { printedAs } from '../../api/go-json/go-printer.ts';
import { kindType } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { DeepReadonly, KubeObject, ManagedFieldsEntry } from '../../api/object.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import { FieldSet } from './field-set.ts';
import {
  capManagers,
  decodeManagedFields,
  encodeManagedFields,
  identifierOf,
  type Managed,
  unmanaged,
} from './managers.ts';
import { resetFieldsFilter, type WrittenResource } from './reset-fields.ts';
import { schemaOf } from './schema.ts';
import { type Managers, managersAfterUpdate, type WrittenKind } from './updater.ts';

export type ManagedFieldsEntries = readonly DeepReadonly<ManagedFieldsEntry>[];

/** A create, an update or a patch. */
export interface Write extends WrittenResource {
  /** The stored object before the write. Undefined for a create. */
  readonly before: DeepReadonly<KubeObject> | undefined;
  /** The object as the client sent it, before admission. */
  readonly after: DeepReadonly<KubeObject>;
  /** The managedFields that the client sent with the object, if any. */
  readonly given: ManagedFieldsEntries | undefined;
  readonly manager: string;
  readonly at: Micros;
}

const MANAGER_BYTES_MAX = 128;
const CURRENT = 'current-operation';
const identity = ['name', 'namespace', 'uid', 'selfLink', 'clusterName'];
const bookkeeping = ['creationTimestamp', 'generation', 'managedFields', 'resourceVersion'];

/** The fields that never have an owner. */
export const unownedFields: FieldSet = FieldSet.of([
  ['f:apiVersion'],
  ['f:kind'],
  ['f:metadata'],
  ...[...identity, ...bookkeeping].map((name) => ['f:metadata', `f:${name}`]),
]);

/**
 * Computes the managedFields after a write. `live` has the previous ones, and is undefined if the object is
 * new or the cluster started with it.
 */
export function afterWrite(live: ManagedFieldsEntries | undefined, write: Write): ManagedFieldsEntry[] {
  const { before, resource } = write;
  const managed = decodeLiveOrNew(live ?? (before ? initialFields(resource, before) : []), write);
  if (managed === undefined) return [];
  if (managed.managers.size === 0 && before) return [];
  const kind = writtenKind(write);
  if (!kind) return [];
  try {
    return encodeManagedFields(trackUpdate(kind, write, managed));
  } catch {
    // As in the real server, an error in field tracking never fails the write.
    return [];
  }
}

/**
 * Picks the managedFields that a write starts from: the client's if they're valid, or else the stored ones.
 * Returns undefined if the client resets them with `[]` or `[{}]`. Source: `decodeLiveOrNew`.
 */
function decodeLiveOrNew(live: ManagedFieldsEntries, { given, subresource }: Write): Managed | undefined {
  if (!subresource && given) {
    if (isReset(given)) return undefined;
    const fromClient = tryDecode(given);
    if (fromClient && fromClient.managers.size > 0) return fromClient;
  }
  return tryDecode(live) ?? unmanaged;
}

const isReset = (entries: ManagedFieldsEntries): boolean =>
  entries.length === 0 || (entries.length === 1 && Object.keys(entries[0] as object).length === 0);

function tryDecode(entries: ManagedFieldsEntries): Managed | undefined {
  try {
    return decodeManagedFields(entries);
  } catch {
    return undefined;
  }
}

/** Returns an error message if managedFields entries are invalid. Source: `ValidateManagedFields`. */
export function managedFieldsError(entries: ManagedFieldsEntries): string | undefined {
  try {
    decodeManagedFields(entries);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Makes a write's manager the owner of the fields that the write added or changed. */
export function trackUpdate(kind: WrittenKind, write: Write, managed: Managed): Managed {
  const { before, after, manager, subresource, at } = write;
  const name = sanitizeManagerName(manager) || 'unknown';
  const managerId = identifierOf({
    manager: name,
    operation: 'Update',
    apiVersion: kind.apiVersion,
    subresource,
  });
  const known = dropUnservedVersions(managed.managers, write.resource);
  const next = new Map(
    managersAfterUpdate(kind, withZeroValues(kind, before), withZeroValues(kind, after), known, CURRENT),
  );
  const current = next.get(CURRENT);
  next.delete(CURRENT);
  const set = current?.set.difference(unownedFields);
  if (!current || !set || set.isEmpty) return capManagers({ managers: next, times: managed.times });
  const previous = next.get(managerId)?.set ?? new FieldSet();
  next.set(managerId, { ...current, set: set.union(previous) });
  return capManagers({ managers: next, times: new Map(managed.times).set(managerId, rfc3339(at)) });
}

/** The manager of the cluster's initial objects, by resource. The default is kube-apiserver. */
const initialManagers: Readonly<Record<string, string>> = {
  nodes: 'kubelet',
  leases: 'kubelet',
  serviceaccounts: 'kube-controller-manager',
  configmaps: 'kube-controller-manager',
};

/** The managedFields of one of the cluster's initial objects. A Node also has an entry for its status. */
export function initialFields(
  resource: StoredResource,
  object: DeepReadonly<KubeObject>,
): ManagedFieldsEntries {
  const manager = initialManagers[resource.resource] ?? 'kube-apiserver';
  const time = object.metadata.creationTimestamp ?? rfc3339(0 as Micros);
  const creation = { resource, subresource: '', before: undefined, after: object, given: undefined, manager };
  const entries = afterWrite([], { ...creation, at: 0 as Micros });
  if (manager !== 'kubelet') return entries.map((entry) => ({ ...entry, time }));
  const { status: _, ...bare } = object as KubeObject & { status?: unknown };
  const write = { ...creation, subresource: 'status', before: bare, at: 0 as Micros };
  return afterWrite(entries, write).map((entry) => ({ ...entry, time }));
}

/**
 * Drops unprintable characters from a manager's name, and truncates it to `MANAGER_BYTES_MAX`.
 * Source: endpoints/handlers/create.go `prefixFromUserAgent`.
 */
function sanitizeManagerName(name: string): string {
  let bytes = 0;
  const characters = [...name].filter((character) => /[\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(character));
  const end = characters.findIndex((character) => {
    bytes += utf8(character).length;
    return bytes > MANAGER_BYTES_MAX;
  });
  return (end < 0 ? characters : characters.slice(0, end)).join('');
}

/**
 * Drops the managers whose API version is no longer served. The others aren't converted, because the
 * simulator assumes that a field has the same path in every version.
 */
export function dropUnservedVersions(managers: Managers, resource: StoredResource): Managers {
  const versions = [resource, ...(resource.versions?.() ?? [])].map(groupVersion);
  return new Map([...managers].filter(([, owned]) => versions.includes(owned.apiVersion)));
}

export function writtenKind(written: WrittenResource): WrittenKind | undefined {
  const { group, version, kind, goType } = written.resource;
  const type = goType ?? kindType(group, kind, version);
  if (!type) return undefined;
  const apiVersion = groupVersion(written.resource);
  return {
    schema: schemaOf(type),
    apiVersion,
    filter: resetFieldsFilter(written),
    isCustom: goType !== undefined,
  };
}

/** Adds the fields that Go always prints. A missing object becomes an empty one. */
export const withZeroValues = ({ schema, isCustom }: WrittenKind, object: unknown): unknown =>
  isCustom ? (object ?? { metadata: {} }) : printedAs(schema.type, object ?? {}, 'whole');
