/**
 * Converts metadata.managedFields to one FieldSet per manager, and back.
 * Source: k8s.io/apimachinery/pkg/util/managedfields/internal/managedfields.go.
 */
import type { DeepReadonly, ManagedFieldsEntry, Time } from '../../api/object.ts';
import { FieldSet, type FieldsV1 } from './field-set.ts';
import type { Managers, OwnedSet } from './updater.ts';

/** The fields that each manager owns, and the time of each manager's last change. */
export interface Managed {
  readonly managers: Managers;
  readonly times: ReadonlyMap<string, Time>;
}

export const unmanaged: Managed = { managers: new Map(), times: new Map() };

export type Manager = Pick<ManagedFieldsEntry, 'manager' | 'operation' | 'apiVersion' | 'subresource'>;

/** A manager's unique key. For Apply operations, it doesn't include the API version. */
export function identifierOf({ manager, operation, apiVersion, subresource }: Manager): string {
  const version = operation === 'Apply' ? undefined : apiVersion;
  return JSON.stringify({ manager, operation, apiVersion: version, subresource: subresource || undefined });
}

export const managerOf = (identifier: string): Manager => JSON.parse(identifier) as Manager;

/** Parses managedFields entries. Throws an Error if one is invalid. */
export function decodeManagedFields(entries: readonly DeepReadonly<ManagedFieldsEntry>[]): Managed {
  const managers = new Map<string, OwnedSet>();
  const times = new Map<string, Time>();
  for (const [index, entry] of entries.entries()) {
    const { operation, apiVersion, fieldsType, fieldsV1 = {}, time } = entry;
    if (operation !== 'Apply' && operation !== 'Update')
      throw new Error('operation must be `Apply` or `Update`');
    if (!apiVersion) throw new Error('apiVersion must not be empty');
    if (!fieldsType) throw new Error(`missing fieldsType in managed fields entry ${index}`);
    if (fieldsType !== 'FieldsV1')
      throw new Error(`invalid fieldsType ${JSON.stringify(fieldsType)} in managed fields entry ${index}`);
    const identifier = identifierOf(entry);
    const set = FieldSet.fromFieldsV1(fieldsV1 as FieldsV1);
    managers.set(identifier, { set, apiVersion, applied: operation === 'Apply' });
    if (time) times.set(identifier, time);
  }
  return { managers, times };
}

/** Builds managedFields entries, sorted by operation, time, manager, version and subresource. */
export function encodeManagedFields({ managers, times }: Managed): ManagedFieldsEntry[] {
  const entries = [...managers].map(([identifier, { set, apiVersion }]): ManagedFieldsEntry => {
    const { manager, operation, subresource } = managerOf(identifier);
    const time = times.get(identifier);
    return {
      ...(manager && { manager }),
      operation: operation as string,
      apiVersion,
      ...(time && { time }),
      fieldsType: 'FieldsV1',
      fieldsV1: set.toFieldsV1(),
      ...(subresource && { subresource }),
    };
  });
  const keys = ['operation', 'time', 'manager', 'apiVersion', 'subresource'] as const;
  const order = (entry: ManagedFieldsEntry): string[] => keys.map((key) => entry[key] ?? '');
  return entries.sort((a, b) => compareLists(order(a), order(b)));
}

function compareLists(a: readonly string[], b: readonly string[]): number {
  const at = a.findIndex((part, index) => part !== b[index]);
  return at < 0 ? 0 : (a[at] as string) < (b[at] as string) ? -1 : 1;
}

/** How many Update managers are kept. Older ones are merged into `ancient-changes`. */
const UPDATERS_MAX = 10;

/** Merges the oldest Update managers if there are too many. Source: managedfields/internal/capmanagers.go. */
export function capManagers({ managers, times }: Managed): Managed {
  const age = (identifier: string): string => times.get(identifier) ?? '';
  const updaters = [...managers]
    .filter(([, { applied }]) => !applied)
    .map(([identifier]) => identifier)
    .sort((a, b) => compareLists([age(a), a], [age(b), b]));
  if (updaters.length <= UPDATERS_MAX) return { managers, times };
  const [left, dated] = [new Map(managers), new Map(times)];
  const first = new Map<string, string>();
  let count = updaters.length;
  for (const updater of updaters) {
    if (count <= UPDATERS_MAX) break;
    const owned = left.get(updater) as OwnedSet;
    const { apiVersion } = owned;
    const bucket = identifierOf({ manager: 'ancient-changes', operation: 'Update', apiVersion });
    const oldest = first.get(apiVersion);
    if (oldest === undefined) {
      first.set(apiVersion, updater);
      continue;
    }
    if (!left.has(bucket)) {
      left.set(bucket, left.get(oldest) as OwnedSet);
      left.delete(oldest);
    }
    left.set(bucket, { ...owned, set: owned.set.union((left.get(bucket) as OwnedSet).set) });
    left.delete(updater);
    count--;
    const time = times.get(updater);
    if (time) dated.set(bucket, time);
  }
  return { managers: left, times: dated };
}
