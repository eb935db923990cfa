/**
 * The CEL functions for lists and sets, such as `[2, 1].sort()`.
 * Source: ext/lists.go (version 3) and ext/sets.go of cel-go 0.26.0;
 * k8s.io/apiserver/pkg/cel/library/lists.go, 1.36.4.
 */
import { parseType } from '../cel-type.ts';
import { PER_CALL_LIMIT } from '../cost.ts';
import { toInt, toUint } from '../integers.ts';
import { type Overload, overload } from '../overload.ts';
import {
  CelError,
  CelMap,
  type CelValue,
  compare,
  type Duration,
  formatForError,
  isEqual,
  Optional,
  type Uint,
} from '../values.ts';
import { durationInRange } from './time.ts';

export type CelList = readonly CelValue[];

const comparable = ['int', 'uint', 'double', 'bool', 'duration', 'timestamp', 'string', 'bytes'];

const isSorted = (list: CelList): boolean =>
  list.every((each, index) => index === 0 || (compare(list[index - 1] as CelValue, each) ?? 0) <= 0);

const minMaxOverload = (name: 'min' | 'max', type: string): Overload =>
  overload(`list_${type}_${name}_${type}`, `(list(${type})).${name}(): ${type}`, (list: CelList) => {
    if (list.length === 0) return new CelError(`${name} called on empty list`);
    const wanted = name === 'min' ? -1 : 1;
    return list.reduce((best, each) => (compare(each, best) === wanted ? each : best));
  });

function sum(type: string, list: CelList): CelValue {
  switch (type) {
    case 'double':
      return (list as readonly number[]).reduce((total, each) => total + each, 0);
    case 'duration':
      return durationInRange((list as readonly Duration[]).reduce((total, { nanos }) => total + nanos, 0n));
    case 'uint':
      return toUint((list as readonly Uint[]).reduce((total, { value }) => total + value, 0n));
    default:
      return toInt((list as readonly bigint[]).reduce((total, each) => total + each, 0n));
  }
}

function sortBy(list: CelList, keys: CelList = list): CelValue {
  if (list.length !== keys.length)
    return new CelError(
      `@sortByAssociatedKeys() expected a list of the same size as the associated keys list, but got ${list.length} and ${keys.length} elements respectively`,
    );
  const [first] = keys;
  if (first !== undefined && keys.some((key) => compare(first, key) === undefined))
    return new CelError('list elements must have the same type');
  return list
    .map((each, index) => [each, keys[index] as CelValue] as const)
    .sort(([, a], [, b]) => compare(a, b) ?? 0)
    .map(([each]) => each);
}

function flatten(list: CelList, depth = 1n): CelValue {
  if (depth < 0n) return new CelError('level must be non-negative');
  const flat = (each: CelValue, level: bigint): CelList =>
    Array.isArray(each) && level > 0n ? each.flatMap((inner: CelValue) => flat(inner, level - 1n)) : [each];
  return list.flatMap((each) => flat(each, depth));
}

function slice(list: CelList, start: bigint, end: bigint): CelValue {
  const error = (why: string): CelError => new CelError(`cannot slice(${start}, ${end}), ${why}`);
  if (start < 0n || end < 0n) return error('negative indexes not supported');
  if (start > end) return error('start index must be less than or equal to end index');
  if (end > BigInt(list.length)) return error(`list is length ${list.length}`);
  return list.slice(Number(start), Number(end));
}

export const listContains = (list: CelList, value: CelValue): boolean =>
  list.some((each) => isEqual(each, value));

/** The list functions that Kubernetes adds to CEL. */
export const kubernetesLists: readonly Overload[] = [
  ...comparable.flatMap((type) => [
    overload(`list_${type}_is_sorted_bool`, `(list(${type})).isSorted(): bool`, isSorted),
    minMaxOverload('min', type),
    minMaxOverload('max', type),
  ]),
  ...['int', 'uint', 'double', 'duration'].map((type) =>
    overload(`list_${type}_sum_${type}`, `(list(${type})).sum(): ${type}`, (list: CelList) =>
      sum(type, list),
    ),
  ),
  overload('list_a_index_of_int', '(list(A)).indexOf(A): int', (list: CelList, value: CelValue) =>
    BigInt(list.findIndex((each) => isEqual(each, value))),
  ),
  overload('list_a_last_index_of_int', '(list(A)).lastIndexOf(A): int', (list: CelList, value: CelValue) =>
    BigInt(list.findLastIndex((each) => isEqual(each, value))),
  ),
];

export const lists: readonly Overload[] = [
  ...comparable.flatMap((type) => {
    const name = parseType(type).name;
    return [
      overload(`list_${name}_sort`, `(list(${type})).sort(): list(${type})`, sortBy),
      overload(
        `list_${name}_sortByAssociatedKeys`,
        `(list(T)).@sortByAssociatedKeys(list(${type})): list(T)`,
        sortBy,
      ),
    ];
  }),
  overload('list_slice', '(list(T)).slice(int, int): list(T)', slice),
  overload('list_flatten', '(list(list(T))).flatten(): list(T)', flatten),
  overload('list_flatten_int', '(list(dyn)).flatten(int): list(dyn)', flatten),
  overload('lists_range', 'lists.range(int): list(int)', (size: bigint) =>
    // Each item costs 1, so the evaluation is canceled before anything can read a list that was cut short.
    Array.from({ length: Math.min(Math.max(0, Number(size)), PER_CALL_LIMIT) }, (_, index) => BigInt(index)),
  ),
  overload('list_reverse', '(list(T)).reverse(): list(T)', (list: CelList) => list.toReversed()),
  overload('list_distinct', '(list(T)).distinct(): list(T)', (list: CelList) =>
    list.filter((each, index) => !listContains(list.slice(0, index), each)),
  ),
  overload('list_first', '(list(V)).first(): optional_type(V)', (list: CelList) => Optional.of(list[0])),
  overload('list_last', '(list(V)).last(): optional_type(V)', (list: CelList) => Optional.of(list.at(-1))),
];

const containsAll = (list: CelList, sought: CelList): boolean =>
  sought.every((each) => listContains(list, each));

export const sets: readonly Overload[] = [
  overload('list_sets_contains_list', 'sets.contains(list(T), list(T)): bool', containsAll),
  overload(
    'list_sets_equivalent_list',
    'sets.equivalent(list(T), list(T)): bool',
    (a: CelList, b: CelList) => containsAll(a, b) && containsAll(b, a),
  ),
  overload('list_sets_intersects_list', 'sets.intersects(list(T), list(T)): bool', (a: CelList, b: CelList) =>
    a.some((each) => listContains(b, each)),
  ),
];

function insert(map: CelMap, pairs: readonly (readonly [CelValue, CelValue])[]): CelValue {
  const duplicate = pairs.find(([key]) => map.entries.get(key) !== undefined);
  if (duplicate) return new CelError(`insert failed: key ${formatForError(duplicate[0])} already exists`);
  return CelMap.of([...map.pairs(), ...pairs]);
}

/** The functions that the macros transformMap and transformMapEntry expand to. Source: ext/comprehensions.go. */
export const mapInsertion: readonly Overload[] = [
  overload(
    '@mapInsert_map_key_value',
    'cel.@mapInsert(map(K, V), K, V): map(K, V)',
    (map: CelMap, key: CelValue, value: CelValue) => insert(map, [[key, value]]),
  ),
  overload(
    '@mapInsert_map_map',
    'cel.@mapInsert(map(K, V), map(K, V)): map(K, V)',
    (map: CelMap, other: CelMap) => insert(map, other.pairs()),
  ),
];
