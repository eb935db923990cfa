/** One overload of a CEL function: its argument types, result type and implementation. */
import { type CelType, parseType } from './cel-type.ts';
import type { CelValue, Opaque } from './values.ts';

export interface Overload {
  /** The function's name. */
  readonly name: string;
  readonly id: string;
  /** Whether it's a method, whose first argument comes before the dot. */
  readonly isMember: boolean;
  readonly args: readonly CelType[];
  readonly result: CelType;
  readonly call: (...args: CelValue[]) => CelValue;
}

/**
 * Creates an overload from a signature such as `(string).contains(string): bool`. The type in parentheses
 * before the dot is the receiver. Single capital letters are type parameters.
 */
export function overload(
  id: string,
  signature: string,
  // biome-ignore lint/suspicious/noExplicitAny: the signature says what the arguments are, and each call is held to it
  call: (...args: any[]) => CelValue,
): Overload {
  const [, receiver, name, args, result] =
    /^(?:\((.+?)\)\.)?([^()]+)\((.*)\): ([^:]+)$/.exec(signature) ?? [];
  if (name === undefined || args === undefined || result === undefined)
    throw new Error(`not a signature: ${signature}`);
  const argumentTypes = [receiver, args].filter(Boolean).join(', ');
  // Reuse the type parser: an argument list has the same syntax as a type's parameters, as in `map(K, V)`.
  const types = argumentTypes ? parseType(`arguments(${argumentTypes})`).parameters : [];
  return { name, id, isMember: receiver !== undefined, args: types, result: parseType(result), call };
}

/** The methods `isGreaterThan`, `isLessThan` and `compareTo` of a type. `compare` returns -1, 0 or 1. */
export function createComparisonOverloads<T>(
  id: string,
  type: string,
  compare: (a: T, b: T) => number,
): Overload[] {
  const method = (
    suffix: string,
    name: string,
    result: string,
    toResult: (order: number) => CelValue,
  ): Overload =>
    overload(`${id}_${suffix}`, `(${type}).${name}(${type}): ${result}`, (a: Opaque<T>, b: Opaque<T>) =>
      toResult(compare(a.value, b.value)),
    );
  return [
    method('is_greater_than', 'isGreaterThan', 'bool', (order) => order > 0),
    method('is_less_than', 'isLessThan', 'bool', (order) => order < 0),
    method('compare_to', 'compareTo', 'int', BigInt),
  ];
}
