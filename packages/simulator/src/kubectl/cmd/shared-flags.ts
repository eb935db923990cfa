/** Flags that several commands define or read the same way. */

import type { FlagSpecs, Flags } from '../command-line/flags.ts';

/** The flags of the commands that can delete an object and create it again. */
export const deletionFlags: FlagSpecs = {
  cascade: { kind: 'string', initial: 'background', bare: 'background' },
  force: { kind: 'bool' },
  'grace-period': { kind: 'int', initial: '-1' },
  timeout: { kind: 'duration' },
  wait: { kind: 'bool' },
};

/** Returns all values of a flag that can be repeated and also takes a comma-separated list. */
export const listFlag = (flags: Flags, name: string): string[] =>
  flags.all(name).flatMap((list) => list.split(','));

/** Returns `specs` without the named flags, for a command that only has part of a shared set. */
export const withoutFlags = (specs: FlagSpecs, ...names: readonly string[]): FlagSpecs =>
  Object.fromEntries(Object.entries(specs).filter(([name]) => !names.includes(name)));
