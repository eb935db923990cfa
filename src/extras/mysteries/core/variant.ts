/** One seed's version of a mystery: its causes are picked, and its names are filled in. */
import type { Mystery, MysteryCause } from './format.ts';

export type PickedCause = Omit<MysteryCause, 'names' | 'hints' | 'group'>;

export interface Variant extends Omit<Mystery, 'names' | 'causes'> {
  readonly seed: number;
  /** One from each group. Their hints follow the mystery's own, in `hints`. */
  readonly causes: readonly PickedCause[];
}

export const placeholder = /<([a-zA-Z][\w-]*)>/g;

/** @param seed a whole number from 1. The first seeds pick the causes in the order of the file. */
export function variantOf({ names, causes, ...mystery }: Mystery, seed: number): Variant {
  const picked = groupsOf(causes).map((group, index) => causeIn(group, index, seed));
  const values = valuesOf(Object.assign({}, names, ...picked.map((cause) => cause.names)), seed);
  const variant: Variant = {
    ...mystery,
    seed,
    cluster: picked.findLast(({ cluster }) => cluster)?.cluster ?? mystery.cluster,
    hints: [...mystery.hints, ...picked.flatMap((cause) => cause.hints)],
    causes: picked.map(({ names: _names, hints: _hints, group: _group, ...cause }) => cause),
  };
  return filledIn(variant, values);
}

/** How many seeds it takes, from 1, to see every cause. */
export const seedsToCover = ({ causes }: Mystery): number =>
  Math.max(...groupsOf(causes).map((group) => group.length));

const groupsOf = (causes: readonly MysteryCause[]): MysteryCause[][] =>
  [...new Set(causes.map(({ group }) => group))].map((name) => causes.filter(({ group }) => group === name));

/** Each group is shifted by its own digit of the seed, so that every combination comes up. */
function causeIn(group: readonly MysteryCause[], groupIndex: number, seed: number): MysteryCause {
  const turn = Math.abs(seed - 1);
  const shift = groupIndex === 0 ? 0 : Math.floor(turn / group.length ** groupIndex);
  return group[(turn + shift) % group.length] as MysteryCause;
}

/** A value can use the names that come before it. */
function valuesOf(names: Mystery['names'], seed: number): Map<string, string> {
  const values = new Map<string, string>();
  for (const [name, given] of Object.entries(names)) {
    const choices = [given].flat();
    values.set(name, filledIn(String(choices[hash(`${seed} ${name}`) % choices.length]), values));
  }
  return values;
}

/** FNV-1a, without the low bits, which hardly mix. */
function hash(text: string): number {
  let sum = 0x811c9dc5;
  for (const char of text) sum = Math.imul(sum ^ char.charCodeAt(0), 0x01000193);
  return sum >>> 8;
}

function filledIn<T>(value: T, values: ReadonlyMap<string, string>): T {
  if (typeof value === 'string')
    return value.replace(placeholder, (whole, name: string) => values.get(name) ?? whole) as T;
  if (Array.isArray(value)) return value.map((item) => filledIn(item, values)) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(filledIn(Object.entries(value), values)) as T;
}
