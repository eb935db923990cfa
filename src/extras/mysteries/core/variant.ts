/** Builds a mystery's variant for a seed: picks its causes, and fills in its `<name>` placeholders. */
import type { Mystery, MysteryCause } from './format.ts';

export type PickedCause = Omit<MysteryCause, 'names' | 'hints' | 'group'>;

export interface MysteryVariant extends Omit<Mystery, 'names' | 'causes'> {
  readonly seed: number;
  /** One cause from each group. Their hints are appended to the variant's `hints`. */
  readonly causes: readonly PickedCause[];
}

export const placeholder = /<([a-zA-Z][\w-]*)>/g;

/** @param seed a whole number from 1. The first seeds pick the causes in the order of the file. */
export function buildVariant({ names, causes, ...mystery }: Mystery, seed: number): MysteryVariant {
  const picked = groupsOf(causes).map((group, index) => pickCause(group, index, seed));
  const values = pickValues(Object.assign({}, names, ...picked.map((cause) => cause.names)), seed);
  const variant: MysteryVariant = {
    ...mystery,
    seed,
    cluster: picked.findLast(({ cluster }) => cluster)?.cluster ?? mystery.cluster,
    hints: [...mystery.hints, ...picked.flatMap((cause) => cause.hints)],
    causes: picked.map(({ names: _names, hints: _hints, group: _group, ...cause }) => cause),
  };
  return fillPlaceholders(variant, values);
}

/** How many seeds it takes, from 1, to see every cause. */
export const seedsToCover = ({ causes }: Mystery): number =>
  Math.max(...groupsOf(causes).map((group) => group.length));

const groupsOf = (causes: readonly MysteryCause[]): MysteryCause[][] =>
  [...new Set(causes.map(({ group }) => group))].map((name) => causes.filter(({ group }) => group === name));

/**
 * Picks a group's cause for a seed. Each group is offset by a different digit of the seed (in base
 * `group.length`), so that the combinations vary.
 */
function pickCause(group: readonly MysteryCause[], groupIndex: number, seed: number): MysteryCause {
  const turn = Math.abs(seed - 1);
  const shift = groupIndex === 0 ? 0 : Math.floor(turn / group.length ** groupIndex);
  return group[(turn + shift) % group.length] as MysteryCause;
}

/** Picks a value for each placeholder. A value can use the placeholders that are declared before it. */
function pickValues(names: Mystery['names'], seed: number): Map<string, string> {
  const values = new Map<string, string>();
  for (const [name, declared] of Object.entries(names)) {
    const choices = [declared].flat();
    values.set(name, fillPlaceholders(String(choices[hash(`${seed} ${name}`) % choices.length]), values));
  }
  return values;
}

/** Returns the FNV-1a hash of a text, without its low 8 bits, which are poorly distributed. */
function hash(text: string): number {
  let sum = 0x811c9dc5;
  for (const char of text) sum = Math.imul(sum ^ char.charCodeAt(0), 0x01000193);
  return sum >>> 8;
}

function fillPlaceholders<T>(value: T, values: ReadonlyMap<string, string>): T {
  if (typeof value === 'string')
    return value.replace(placeholder, (whole, name: string) => values.get(name) ?? whole) as T;
  if (Array.isArray(value)) return value.map((item) => fillPlaceholders(item, values)) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(fillPlaceholders(Object.entries(value), values)) as T;
}
