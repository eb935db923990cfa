/** Parses the command-line flags of Kubernetes components. Source: github.com/spf13/pflag. */
import { knownFlags } from './known-flags.ts';

/** Maps each flag's name, without the dashes, to its value. */
export type ComponentFlags = ReadonlyMap<string, string>;

/** Thrown when a component can't start. The message goes to the component's log. */
export class StartError extends Error {
  override readonly name = 'StartError';
}

/** Parses a program's arguments. Throws a StartError for a flag that the real program doesn't have. */
export function parseFlags(program: keyof typeof knownFlags, args: readonly string[]): ComponentFlags {
  const known = knownFlags[program].split(/\s+/);
  const flags = new Map<string, string>();
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, dashes, name = '', value] = /^(--?)([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (!dashes) throw new StartError(`"${program}" does not take any arguments, got ["${word}"]`);
    if (program === 'etcd' && !known.includes(name))
      throw new StartError(`flag provided but not defined: -${name}`);
    if (program !== 'etcd' && dashes === '-' && name !== 'v')
      throw new StartError(`unknown shorthand flag: '${name[0]}' in ${word}`);
    if (!known.includes(name)) throw new StartError(`unknown flag: --${name}`);
    flags.set(name, value ?? (rest[0]?.startsWith('-') === false ? (rest.shift() ?? '') : 'true'));
  }
  return flags;
}

/** Lists the keys whose values differ between two maps, including keys that are only in one map. */
export const findChangedKeys = (a: ComponentFlags, b: ComponentFlags): string[] =>
  [...new Set([...a.keys(), ...b.keys()])].filter((name) => a.get(name) !== b.get(name));
