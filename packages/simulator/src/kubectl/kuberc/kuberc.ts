/** Applies the aliases and default flags of a kuberc file to a command line. Source: k8s.io/kubectl/pkg/kuberc. */

import { type CommandPath, findCommand } from '../command-line/command-path.ts';
import { type FlagSpecs, type Flags, quote } from '../command-line/flags.ts';
import { logVerbose } from '../errors/klog.ts';
import type { Session } from '../session.ts';
import type { CommandOptions } from '../terminal/terminal.ts';
import {
  type Alias,
  type CommandDefaults,
  loadPreference,
  type OptionDefault,
  type Preference,
  preferenceError,
} from './kuberc-file.ts';

export interface AppliedPreferences {
  readonly path: CommandPath;
  readonly alias: string | undefined;
  /** Applies kuberc's defaults to the flags that the command line doesn't set. */
  setDefaults(flags: Flags, specs: FlagSpecs): void;
  /**
   * Prints warnings about the file. With `-v`, also logs the command with its alias and defaults expanded.
   */
  report(session: Session): void;
}

export function applyPreferences(
  words: readonly string[],
  commandOptions: CommandOptions,
): AppliedPreferences {
  const { preference, warning = '' } = loadPreference(kubercFlag(words), commandOptions);
  const aliases = preference?.aliases ?? [];
  const defaults = preference?.defaults ?? preference?.overrides ?? [];
  checkNames(aliases, defaults);
  if (preference) checkPolicy(preference);
  const typed = findCommand(words);
  const at = words.findIndex((word) => !word.startsWith('-'));
  const alias = typed.name ? undefined : aliases.find(({ name }) => name === words[at]);
  const path = alias ? expandAlias(alias, words, at) : typed;
  const entries = alias ? [alias] : defaults.filter((entry) => path.name && commandOf(entry) === path.name);
  const added: string[] = [];
  return {
    path,
    alias: alias?.name,
    setDefaults(flags, specs) {
      const explicitFlags = flags.names;
      for (const option of entries.flatMap(({ options }) => options ?? [])) {
        if (explicitFlags.includes(option.name)) continue;
        setDefault(flags, specs, option, alias ? undefined : path.name);
        added.push(`--${option.name}=${option.default ?? ''}`);
      }
    },
    report(session) {
      session.stderr += warning;
      for (const { command } of defaults.filter((entry) => !commandOf(entry)))
        session.stderr += `Warning: command ${quote(command)} not found to set kuberc override\n`;
      const line = alias ? [path.name, ...added, '', ...path.rest] : [...words, ...added];
      if (entries.length > 0)
        logVerbose(session, 1, 'cmd.go:371', `original command: ${quote(`kubectl ${line.join(' ')}`)}`);
    },
  };
}

const commandOf = ({ command }: CommandDefaults): string => findCommand(command.trim().split(/\s+/)).name;

/**
 * Returns the value of `--kuberc`, or ''. It's read before the other flags, because the file can change them.
 */
function kubercFlag(words: readonly string[]): string {
  const at = words.findIndex((word) => /^--(kuberc(=|$)|$)/.test(word));
  const word = words[at] ?? '--';
  if (word === '--') return '';
  const path = word.split('=')[1] ?? words[at + 1];
  if (!path) throw preferenceError('kuberc file is not found');
  return path;
}

function checkNames(aliases: readonly Alias[], defaults: readonly CommandDefaults[]): void {
  const names = aliases.map(({ name = '' }) => name);
  if (!names.every((name) => /^[a-zA-Z]+$/.test(name)))
    throw preferenceError('invalid alias name, can only include alphabetical characters');
  const twice = names.find((name, at) => names.indexOf(name) < at);
  if (twice) throw preferenceError(`duplicate alias name ${twice}`);
  const dashed = [...aliases, ...defaults]
    .flatMap(({ options }) => options ?? [])
    .find(({ name }) => name.startsWith('-'));
  if (dashed) throw preferenceError(`flag name ${dashed.name} should be in long form without dashes`);
}

function checkPolicy(preference: Preference): void {
  const { credentialPluginPolicy: policy = '', credentialPluginAllowlist: list } = preference;
  if (!['', 'AllowAll', 'DenyAll', 'Allowlist'].includes(policy))
    throw preferenceError(`unknown plugin policy: ${quote(policy)}`);
  if (policy !== 'Allowlist' && list)
    throw preferenceError(
      `misconfigured credential plugin allowlist: plugin policy is "${policy}" but allowlist is non-nil`,
    );
  if (policy === 'Allowlist' && !list?.length)
    throw preferenceError(
      `credential plugin policy set to "Allowlist", but allowlist is ${list ? 'empty; use "DenyAll" policy instead' : 'unspecified'}`,
    );
}

function expandAlias(alias: Alias, words: readonly string[], at: number): CommandPath {
  const { command, prependArgs, appendArgs } = alias;
  const name = commandOf(alias);
  if (!name)
    throw preferenceError(
      `command ${quote(command)} not found to set alias ${quote(alias.name)}: [${command}]`,
    );
  return { name, rest: [...words.toSpliced(at, 1, ...(prependArgs ?? [])), ...(appendArgs ?? [])] };
}

/**
 * Sets one flag to its default from kuberc. `command` is for error messages, and is undefined for an alias.
 */
function setDefault(
  flags: Flags,
  specs: FlagSpecs,
  { name, default: value = '' }: OptionDefault,
  command: string | undefined,
): void {
  const spec = specs[name];
  if (!spec)
    throw preferenceError(
      command ? `invalid flag ${name} for command ${command}` : `invalid alias flag ${name} in alias kubectl`,
    );
  try {
    flags.set(name, spec, value);
  } catch (error) {
    const [kind, place] = command ? ['override value', `command ${command}`] : ['value', 'alias kubectl'];
    throw preferenceError(
      `could not apply ${kind} ${value} to flag ${name} in ${place} err: ${(error as Error).message}`,
    );
  }
}
