/** Describes a command's flags for `--help` and Tab completion, based on its `FlagSpecs`. */
import type { Simulation } from '../../sim/simulation.ts';
import type { FlagKind, FlagSpec, FlagSpecs } from '../command-line/flags.ts';
import { globalFlags } from '../command-line/global-flags.ts';
import { hasVerb, loadVerb } from '../command-line/verbs.ts';
import { flagNotes } from './flag-notes.ts';

export interface FlagHelp {
  /** The long form, such as `--output`. */
  readonly long: string;
  /** The short form, such as `-o`. */
  readonly short?: string;
  /** The default value as the help prints it, such as `'none'`, `0s`, `[]` or `false`. */
  readonly initial: string;
  readonly note: string;
}

export type ModuleLoader = Pick<Simulation, 'load'>;

/**
 * The flags of the commands that have help but no entry in verbs.ts. `kubectl options` lists the global
 * flags.
 */
const withoutVerb: ReadonlyMap<string, FlagSpecs> = new Map([
  ['options', globalFlags],
  ['plugin list', { 'name-only': { kind: 'bool' } }],
]);

/**
 * Loads a command and describes its own flags, in alphabetical order. Pass `sim` to pause the simulation
 * while the code loads.
 */
export async function loadFlagHelp(
  command: string,
  sim: ModuleLoader = { load: (load) => load() },
): Promise<FlagHelp[]> {
  const specs = hasVerb(command) ? (await loadVerb(command, sim)).flags : (withoutVerb.get(command) ?? {});
  return describeFlags(command, specs);
}

export const describeFlags = (command: string, specs: FlagSpecs): FlagHelp[] =>
  Object.entries(specs)
    .filter(([, { isHidden }]) => !isHidden)
    .map(([name, spec]) => ({
      long: `--${name}`,
      ...(spec.short && { short: `-${spec.short}` }),
      initial: spec.shownInitial ?? initialOf(spec),
      note: spec.note ?? flagNotes[`${command}/${name}`] ?? flagNotes[name] ?? '',
    }))
    .sort((a, b) => (a.long < b.long ? -1 : 1));

const zeroValues: Readonly<Record<FlagKind, string>> = {
  string: '',
  strings: '',
  bool: 'false',
  int: '0',
  duration: '0s',
};

function initialOf({ kind, initial = zeroValues[kind] }: FlagSpec): string {
  if (kind === 'strings') return `[${initial}]`;
  return kind === 'string' ? `'${initial}'` : initial;
}
