/** What Linux checks before it runs a program. Source: execve(2). */
import { utf8 } from '../api/encoding/utf8.ts';
import type { Errno } from './errno.ts';
import type { FileNode } from './files.ts';

/** The limit for one argument or variable, with the nul byte at its end. */
const MAX_ARG_STRLEN = 131_072;
/** The limit for all arguments and variables, including their pointers: a quarter of the default stack. */
const ARG_MAX = 2_097_152;
const POINTER_BYTES = 8;

/** Whether a file is a script, and not a binary. Binaries in simulated images are empty files. */
export const isScript = (node: FileNode | undefined): node is FileNode & { kind: 'file' } =>
  node?.kind === 'file' && node.text !== '' && !node.text.startsWith('\x7fELF');

/**
 * Parses a script's shebang into the interpreter and at most one argument: `#!/bin/sh -e` gives `['/bin/sh',
 * '-e']`. As in Linux, a carriage return doesn't count as whitespace.
 */
export function interpreterOf(script: string): [path: string, ...argument: string[]] | undefined {
  const [, path, argument] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*[^ \t\n])?/.exec(script) ?? [];
  if (path === undefined) return undefined;
  return argument === undefined ? [path] : [path, argument];
}

/** Returns the error code if a program can't run. `strings` are its arguments and `NAME=value` variables. */
export function execveError(
  program: FileNode | undefined,
  strings: readonly string[],
): Errno['code'] | undefined {
  if (strings.some((each) => each.includes('\0'))) return 'EINVAL';
  const sizes = strings.map((each) => utf8(each).length + 1);
  const total = sizes.reduce((sum, size) => sum + size + POINTER_BYTES, 0);
  if (total > ARG_MAX || sizes.some((size) => size > MAX_ARG_STRLEN)) return 'E2BIG';
  return isScript(program) && !interpreterOf(program.text) ? 'ENOEXEC' : undefined;
}
