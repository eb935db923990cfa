/**
 * Saves memory in the trace, which can hold millions of scores. The helpers here store a list in a packed
 * form, such as a typed array, and return a function that unpacks the list.
 */
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { Snapshot } from '../cache/snapshot.ts';

/** Calculates a value the first time it's needed. */
export function lazy<T>(make: () => T): () => T {
  let cached: { readonly value: T } | undefined;
  return () => (cached ??= { value: make() }).value;
}

type NumberArray = Uint8Array | Uint16Array | Float64Array;

export interface NumberRange {
  readonly least: number;
  readonly most: number;
}

export function rangeOf(numbers: Float64Array): NumberRange {
  let least = numbers[0] ?? 0;
  let most = least;
  for (let index = 1; index < numbers.length; index++) {
    const number = numbers[index] ?? 0;
    if (number < least) least = number;
    if (number > most) most = number;
  }
  return { least, most };
}

/** Copies the numbers into the smallest typed array that can hold them. */
export function compactNumbers(numbers: Float64Array, { least, most }: NumberRange): NumberArray {
  if (least < 0 || most > 0xffff) return numbers.slice();
  return most <= 0xff ? new Uint8Array(numbers) : new Uint16Array(numbers);
}

/** Stores `numbers` compactly. Returns a function that unpacks them into a plain array. */
export function numberList(numbers: Float64Array, range: NumberRange): () => readonly number[] {
  const { length } = numbers;
  if (range.least === range.most) return lazy(() => new Array<number>(length).fill(range.least));
  const copy = compactNumbers(numbers, range);
  return lazy(() => Array.from(copy));
}

/** Returns a function that lists the nodes' names. Saves memory by storing indexes into `snapshot.names`. */
export function nameList(
  snapshot: Snapshot | undefined,
  nodes: readonly NodeInfo[],
): () => readonly string[] {
  const names = snapshot?.names ?? [];
  const { length } = nodes;
  const start = nodes[0]?.position ?? 0;
  let next = start;
  let isContiguous = true;
  for (let index = 0; index < length; index++) {
    const { position, name } = nodes[index] as NodeInfo;
    if (names[position] !== name) {
      const list = nodes.map((node) => node.name);
      return () => list;
    }
    if (position !== next) isContiguous = false;
    next = position + 1 === names.length ? 0 : position + 1;
  }
  if (isContiguous)
    return lazy(() => Array.from({ length }, (_, index) => names[(start + index) % names.length] ?? ''));
  const positions = new Int32Array(length);
  for (let index = 0; index < length; index++) positions[index] = nodes[index]?.position ?? 0;
  return lazy(() => Array.from(positions, (position) => names[position] ?? ''));
}
