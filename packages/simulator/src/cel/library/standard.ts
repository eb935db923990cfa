/** CEL's standard functions and operators. Source: common/stdlib/standard.go, common/types, cel-go 0.26.0. */

import { toInt, toUint } from '../integers.ts';
import { type Overload, overload } from '../overload.ts';
import {
  CelError,
  type CelMap,
  type CelValue,
  compare,
  type Duration,
  isEqual,
  noSuchOverload,
  sizeOf,
  type Timestamp,
  TypeValue,
  typeOf,
  type Uint,
} from '../values.ts';
import { conversions } from './conversions.ts';
import { type CelList, listContains } from './lists.ts';
import { matches } from './regex.ts';
import { durationInRange, timeFunctions, timestampInRange } from './time.ts';

/** Each operator, the start of its overloads' IDs, and the results of `compare` that make it true. */
const orders = [
  ['<', 'less', [-1]],
  ['<=', 'less_equals', [-1, 0]],
  ['>', 'greater', [1]],
  ['>=', 'greater_equals', [0, 1]],
] as const;

function isOrdered(a: CelValue, b: CelValue, accepted: readonly number[]): CelValue {
  const order = compare(a, b);
  if (order !== undefined) return accepted.includes(order);
  const isDouble = typeof a === 'number' || typeof b === 'number';
  return isDouble ? new CelError('NaN values cannot be ordered') : noSuchOverload;
}

const numbers = [
  ['int', 'int64'],
  ['uint', 'uint64'],
  ['double', 'double'],
] as const;

function orderOverloads([operator, id, accepted]: (typeof orders)[number]): Overload[] {
  const same = ['bool', 'string', 'bytes', 'timestamp', 'duration'].map((type) => [type, type, type]);
  const crossed = numbers.flatMap(([a, aId]) =>
    numbers.map(([b, bId]) => [a, b, aId === bId ? aId : `${aId}_${bId}`] as const),
  );
  return [...crossed, ...same].map(([a, b, suffix]) =>
    overload(`${id}_${suffix}`, `_${operator}_(${a}, ${b}): bool`, (left, right) =>
      isOrdered(left, right, accepted),
    ),
  );
}

const contains = (element: CelValue, list: CelList): boolean => listContains(list, element);
const hasKey = (key: CelValue, map: CelMap): boolean => map.entries.get(key) !== undefined;

const sizedTypes = { bytes: 'bytes', list: 'list(A)', map: 'map(A, B)', string: 'string' };
const size = (value: CelValue): CelValue => BigInt(sizeOf(value) ?? 0);
const sizes: readonly Overload[] = Object.entries(sizedTypes).flatMap(([kind, type]) => [
  overload(`size_${kind}`, `size(${type}): int`, size),
  overload(`${kind}_size`, `(${type}).size(): int`, size),
]);

/** Declares an overload of `+` or `-` whose operands are each a timestamp or a duration. */
function timeOperator(name: 'add' | 'subtract', left: string, right: string, result: string): Overload {
  const inRange = result === 'duration' ? durationInRange : timestampInRange;
  const signature = `_${name === 'add' ? '+' : '-'}_(${left}, ${right}): ${result}`;
  return overload(`${name}_${left}_${right}`, signature, (a: Timestamp | Duration, b: Timestamp | Duration) =>
    inRange(name === 'add' ? a.nanos + b.nanos : a.nanos - b.nanos),
  );
}

const arithmetic: readonly Overload[] = [
  overload('add_bytes', '_+_(bytes, bytes): bytes', (a: Uint8Array, b: Uint8Array) =>
    Uint8Array.from([...a, ...b]),
  ),
  overload('add_double', '_+_(double, double): double', (a: number, b: number) => a + b),
  timeOperator('add', 'duration', 'duration', 'duration'),
  timeOperator('add', 'duration', 'timestamp', 'timestamp'),
  timeOperator('add', 'timestamp', 'duration', 'timestamp'),
  overload('add_int64', '_+_(int, int): int', (a: bigint, b: bigint) => toInt(a + b)),
  overload('add_list', '_+_(list(A), list(A)): list(A)', (a: CelList, b: CelList) => [...a, ...b]),
  overload('add_string', '_+_(string, string): string', (a: string, b: string) => a + b),
  overload('add_uint64', '_+_(uint, uint): uint', (a: Uint, b: Uint) => toUint(a.value + b.value)),
  overload('subtract_double', '_-_(double, double): double', (a: number, b: number) => a - b),
  timeOperator('subtract', 'duration', 'duration', 'duration'),
  overload('subtract_int64', '_-_(int, int): int', (a: bigint, b: bigint) => toInt(a - b)),
  timeOperator('subtract', 'timestamp', 'duration', 'timestamp'),
  timeOperator('subtract', 'timestamp', 'timestamp', 'duration'),
  overload('subtract_uint64', '_-_(uint, uint): uint', (a: Uint, b: Uint) => toUint(a.value - b.value)),
  overload('multiply_double', '_*_(double, double): double', (a: number, b: number) => a * b),
  overload('multiply_int64', '_*_(int, int): int', (a: bigint, b: bigint) => toInt(a * b)),
  overload('multiply_uint64', '_*_(uint, uint): uint', (a: Uint, b: Uint) => toUint(a.value * b.value)),
  overload('divide_double', '_/_(double, double): double', (a: number, b: number) => a / b),
  overload('divide_int64', '_/_(int, int): int', (a: bigint, b: bigint) =>
    b === 0n ? new CelError('division by zero') : toInt(a / b),
  ),
  overload('divide_uint64', '_/_(uint, uint): uint', (a: Uint, b: Uint) =>
    b.value === 0n ? new CelError('division by zero') : toUint(a.value / b.value),
  ),
  overload('modulo_int64', '_%_(int, int): int', (a: bigint, b: bigint) =>
    b === 0n ? new CelError('modulus by zero') : toInt(a % b),
  ),
  overload('modulo_uint64', '_%_(uint, uint): uint', (a: Uint, b: Uint) =>
    b.value === 0n ? new CelError('modulus by zero') : toUint(a.value % b.value),
  ),
  overload('negate_double', '-_(double): double', (a: number) => -a),
  overload('negate_int64', '-_(int): int', (a: bigint) => toInt(-a)),
];

const stringFunctions: readonly Overload[] = [
  overload('contains_string', '(string).contains(string): bool', (a: string, b: string) => a.includes(b)),
  overload('ends_with_string', '(string).endsWith(string): bool', (a: string, b: string) => a.endsWith(b)),
  overload('starts_with_string', '(string).startsWith(string): bool', (a: string, b: string) =>
    a.startsWith(b),
  ),
  overload('matches', 'matches(string, string): bool', matches),
  overload('matches_string', '(string).matches(string): bool', matches),
];

/**
 * A placeholder for `&&`, `||`, `?:` and `[]`, which evaluate.ts implements. Their overloads only declare
 * types.
 */
const byEvaluator = (): CelValue => noSuchOverload;

export const standard: readonly Overload[] = [
  overload('conditional', '_?_:_(bool, A, A): A', byEvaluator),
  overload('logical_and', '_&&_(bool, bool): bool', byEvaluator),
  overload('logical_or', '_||_(bool, bool): bool', byEvaluator),
  overload('index_list', '_[_](list(A), int): A', byEvaluator),
  overload('index_map', '_[_](map(A, B), A): B', byEvaluator),
  overload('optional_list_index_int', '_[_](optional_type(list(V)), int): optional_type(V)', byEvaluator),
  overload('optional_map_index_value', '_[_](optional_type(map(K, V)), K): optional_type(V)', byEvaluator),
  overload('not_strictly_false', '@not_strictly_false(bool): bool', byEvaluator),
  overload('logical_not', '!_(bool): bool', (value: boolean) => !value),
  overload('equals', '_==_(A, A): bool', isEqual),
  overload('not_equals', '_!=_(A, A): bool', (a: CelValue, b: CelValue) => !isEqual(a, b)),
  ...orders.flatMap(orderOverloads),
  ...arithmetic,
  ...['@in', 'in', '_in_'].flatMap((name) => [
    overload('in_list', `${name}(A, list(A)): bool`, contains),
    overload('in_map', `${name}(A, map(A, B)): bool`, hasKey),
  ]),
  ...sizes,
  ...stringFunctions,
  ...conversions,
  ...timeFunctions,
  overload('type', 'type(A): type(A)', (value: CelValue) => new TypeValue(typeOf(value))),
  overload('to_dyn', 'dyn(A): dyn', (value: CelValue) => value),
];
