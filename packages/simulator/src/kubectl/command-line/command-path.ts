/** Finds the command, such as `rollout status`, in a command line. Source: spf13/cobra, `Find`. */

import { ownValue } from '../../api/own-value.ts';
import { creatable } from '../create/creatable.ts';
import { bareValueOf, type FlagSpecs } from './flags.ts';
import { globalFlags } from './global-flags.ts';
import { leadsToVerb } from './verbs.ts';

export interface CommandPath {
  /** The command's name, such as `rollout status`, or '' if the line has no command. */
  readonly name: string;
  /** The command line's flags and arguments, without the command's name. */
  readonly rest: readonly string[];
}

/** Other names for subcommands. For example, `kubectl create svc` means `kubectl create service`. */
const aliases: Readonly<Record<string, string>> = {
  'config use': 'use-context',
  'create svc': 'service',
  'set sa': 'serviceaccount',
  'top no': 'node',
  'top nodes': 'node',
  'top po': 'pod',
  'top pods': 'pod',
};

export function findCommand(words: readonly string[], parent = ''): CommandPath {
  // While the real kubectl searches for the subcommand, it treats `--help` as a flag that takes a value.
  // The search therefore skips the word after `--help`.
  const at = verbIndex(words, { ...globalFlags, help: { kind: 'string', short: 'h' } });
  const word = words[at];
  if (!word || word.includes(' ')) return { name: parent, rest: words };
  const long = parent === 'create' ? creatable.get(word) : undefined;
  const name = `${parent} ${long ?? aliases[`${parent} ${word}`] ?? word}`.trim();
  return leadsToVerb(name) ? findCommand(words.toSpliced(at, 1), name) : { name: parent, rest: words };
}

/**
 * Returns the index of the verb, which is the first word that isn't a flag or a flag's value.
 * An unknown flag is assumed to have a value. Source: github.com/spf13/cobra, `stripFlags`.
 */
export function verbIndex(words: readonly string[], globals: FlagSpecs): number {
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    if (word === '--') return -1;
    if (!word.startsWith('-') || word === '-') return at;
    if (word.includes('=')) continue;
    const spec = word.startsWith('--')
      ? ownValue(globals, word.slice(2))
      : Object.values(globals).find((candidate) => candidate.short === word[1]);
    const takesNext = word.startsWith('--') || word.length === 2;
    if (takesNext && (!spec || bareValueOf(spec) === undefined)) at++;
  }
  return -1;
}
