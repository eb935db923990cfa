/**
 * Computes which manager (client) owns each field after a write, and merges the object sent in a server-side
 * apply (the configuration). Source: sigs.k8s.io/structured-merge-diff/v6/merge/update.go.
 */
import { deepEqual } from '../../api/object.ts';
import { type Comparison, compare, filterComparison } from './compare.ts';
import { type FieldFilter, type FieldPath, FieldSet } from './field-set.ts';
import { fieldsOf, withNamedFields } from './fields-of.ts';
import { mergeValues, removeFields } from './merge.ts';
import type { Schema } from './schema.ts';

export interface OwnedSet {
  readonly set: FieldSet;
  readonly apiVersion: string;
  readonly applied: boolean;
}

/** The fields that each manager owns, keyed by `identifierOf` in managers.ts. */
export type Managers = ReadonlyMap<string, OwnedSet>;

/** The schema and version of the written kind, and a filter for the fields that the write ignores. */
export interface WrittenKind {
  /** Whether the kind is a custom resource, which has no Go struct. */
  readonly isCustom?: boolean;
  readonly schema: Schema;
  readonly apiVersion: string;
  readonly filter: FieldFilter | undefined;
}

/** Thrown when a configuration would change fields that other managers own. */
export class ApplyConflicts extends Error {
  override readonly name = 'ApplyConflicts';
  readonly conflicts: readonly { readonly manager: string; readonly path: FieldPath }[];
  constructor(conflicts: ApplyConflicts['conflicts']) {
    super('conflict');
    this.conflicts = conflicts;
  }
}

/** The ownership after an update. The writer owns every field that it added or changed. */
export function managersAfterUpdate(
  kind: WrittenKind,
  before: unknown,
  after: unknown,
  managers: Managers,
  manager: string,
): Managers {
  const { comparison, managers: others } = takeOverFields(kind, before, after, managers, manager, true);
  const { removed, modified, added } = comparison;
  const previous = others.get(manager)?.set ?? new FieldSet();
  const set = previous.difference(removed).union(modified).union(added).filter(kind.filter);
  const next = new Map(others).set(manager, { set, apiVersion: kind.apiVersion, applied: false });
  if (set.isEmpty) next.delete(manager);
  return next;
}

/**
 * Merges a configuration into an object. Fields that the manager no longer applies are removed, unless
 * another manager owns them. `object` is undefined if nothing changes. Throws ApplyConflicts.
 */
export function mergeAndTrack(
  kind: WrittenKind,
  live: unknown,
  configuration: unknown,
  managers: Managers,
  manager: string,
  force: boolean,
): { readonly object: unknown; readonly managers: Managers } {
  const last = managers.get(manager);
  const set = fieldsOf(kind.schema, configuration).filter(kind.filter);
  const nextManagers = new Map(managers).set(manager, { set, apiVersion: kind.apiVersion, applied: true });
  const mergedObject = mergeValues(kind.schema, live, configuration);
  const object = last ? pruneUnapplied(kind.schema, mergedObject, nextManagers, last.set) : mergedObject;
  const next = takeOverFields(kind, live, object, nextManagers, manager, force).managers;
  return { object: deepEqual(live, object) ? undefined : object, managers: next };
}

/**
 * Takes the fields that this write adds, changes or removes away from the other managers. Without `force`,
 * adding or changing another manager's field is a conflict.
 */
function takeOverFields(
  kind: WrittenKind,
  before: unknown,
  after: unknown,
  managers: Managers,
  writer: string,
  force: boolean,
): { readonly comparison: Comparison; readonly managers: Managers } {
  const comparison = filterComparison(compare(kind.schema, before, after), kind.filter);
  const taken = comparison.modified.union(comparison.added);
  const left = new Map<string, OwnedSet>();
  const conflicts: { manager: string; path: FieldPath }[] = [];
  for (const [manager, owned] of managers) {
    const disputed = manager === writer ? new FieldSet() : owned.set.intersection(taken);
    for (const path of disputed.paths()) conflicts.push({ manager, path });
    const set =
      manager === writer ? owned.set : owned.set.difference(disputed).difference(comparison.removed);
    if (!set.isEmpty) left.set(manager, { ...owned, set });
  }
  if (!force && conflicts.length > 0) throw new ApplyConflicts(conflicts);
  return { comparison, managers: left };
}

/** Removes the fields that the manager applied last time and that no manager owns now. */
function pruneUnapplied(schema: Schema, mergedObject: unknown, managers: Managers, last: FieldSet): unknown {
  if (last.isEmpty) return mergedObject;
  const named = (set: FieldSet): FieldSet => withNamedFields(set, schema);
  const all = named(fieldsOf(schema, mergedObject));
  const fieldsIn = (value: unknown): FieldSet => named(fieldsOf(schema, value));
  const bare = removeFields(schema, mergedObject, named(last));
  const owned = [...managers.values()].reduce((sum, { set }) => sum.union(set), new FieldSet());
  const restored = removeFields(schema, mergedObject, all.difference(fieldsIn(bare).union(named(owned))));
  return removeFields(schema, mergedObject, all.difference(fieldsIn(restored)).intersection(named(last)));
}
