/**
 * Compares our server-side apply with recorded results of sigs.k8s.io/structured-merge-diff v6.3.3, on random
 * Pods and with the schema of k8s.io/client-go v0.36.4.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { kindType } from '../../src/api/go-types/go-types.ts';
import { errorsOfConfiguration } from '../../src/apiserver/managed-fields/check-configuration.ts';
import { compare } from '../../src/apiserver/managed-fields/compare.ts';
import { FieldSet, type FieldsV1, formatFieldPath } from '../../src/apiserver/managed-fields/field-set.ts';
import { fieldsOf } from '../../src/apiserver/managed-fields/fields-of.ts';
import { schemaOf } from '../../src/apiserver/managed-fields/schema.ts';
import {
  ApplyConflicts,
  type Managers,
  managersAfterUpdate,
  mergeAndTrack,
} from '../../src/apiserver/managed-fields/updater.ts';

interface OwnedFields {
  readonly set: FieldsV1;
  readonly applied: boolean;
}

interface Recorded {
  readonly operation: 'compare' | 'update' | 'apply';
  readonly before: object;
  readonly after: object;
  readonly managers?: Readonly<Record<string, OwnedFields>>;
  readonly force?: boolean;
  readonly result: { readonly conflicts?: readonly string[]; readonly error?: string };
}

const recorded = JSON.parse(
  readFileSync(new URL('structured-merge.json', import.meta.url), 'utf8'),
) as Recorded[];

const type = kindType('', 'Pod');
if (!type) throw new Error('there is no table of Pods');
const schema = schemaOf(type);
const kind = { schema, apiVersion: 'v1', filter: undefined };

const managersOf = (managers: Recorded['managers'] = {}): Managers =>
  new Map(
    Object.entries(managers).map(([name, { set, applied: applies }]) => [
      name,
      { set: FieldSet.fromFieldsV1(set), apiVersion: 'v1', applied: applies },
    ]),
  );

const serializeManagers = (managers: Managers): Record<string, OwnedFields> =>
  Object.fromEntries(
    [...managers].map(([name, { set, applied: applies }]) => [
      name,
      { set: set.toFieldsV1(), applied: applies },
    ]),
  );

function runOperation({ operation, before, after, managers, force = false }: Recorded): unknown {
  if (operation === 'compare') {
    const { removed, modified, added } = compare(schema, before, after);
    const sets = { added, fields: fieldsOf(schema, after), modified, removed };
    return Object.fromEntries(Object.entries(sets).map(([name, set]) => [name, set.toFieldsV1()]));
  }
  if (operation === 'update')
    return {
      managers: serializeManagers(managersAfterUpdate(kind, before, after, managersOf(managers), 'me')),
    };
  const error = errorsOfConfiguration(schema, after);
  if (error !== undefined) return { error };
  try {
    const result = mergeAndTrack(kind, before, after, managersOf(managers), 'me', force);
    return {
      managers: serializeManagers(result.managers),
      ...(result.object !== undefined && { object: result.object }),
    };
  } catch (error) {
    if (!(error instanceof ApplyConflicts)) throw error;
    return { conflicts: error.conflicts.map(({ manager, path }) => `${manager} ${formatFieldPath(path)}`) };
  }
}

/** Sorts conflicts and errors, which Go returns in random order. */
function comparable(value: unknown): unknown {
  const { conflicts, error, ...rest } = value as Recorded['result'];
  return {
    ...rest,
    ...(conflicts && { conflicts: [...conflicts].sort() }),
    ...(error && { error: error.split('\n').sort() }),
  };
}

test.each(recorded.map((each, index) => [index, each.operation, each] as const))(
  'case %i: %s gives the same result as in Go',
  (_index, _operation, each) => {
    expect(comparable(runOperation(each))).toEqual(comparable(each.result));
  },
);
