/**
 * Each shell's errors for a script or program that won't start. Source: dash 0.5, bash 5.2, busybox's ash.
 */
import type { Errno } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import type { Dialect } from './syntax.ts';

/**
 * Returns the shell's error message if its options are invalid, or if `-c` has no command.
 * @param next the first argument after the valid options, such as `-c echo hi` passed as a single argument
 */
export function findOptionError(dialect: Dialect, next = '', lacksCommand = false): string | undefined {
  if (lacksCommand)
    return `${{ ash: '-c', bash: '-c: option', dash: '0: -c' }[dialect]} requires an argument`;
  const [, other] = /^-[a-z]*([^a-z-])/i.exec(next) ?? [];
  if (dialect === 'bash') return other && `-${other}: invalid option`;
  return other && `${dialect === 'dash' ? '0: Illegal' : 'illegal'} option -${other}`;
}

export function reportUnreadableScript(
  sh: LinuxProcess,
  dialect: Dialect,
  file: string,
  why: string,
): Promise<number> {
  const [short, path] = [why.replace(' or directory', ''), `/usr/bin/${file}`];
  if (dialect === 'ash') return sh.fail(`${sh.name}: can't open '${file}': ${why}`, 2);
  if (dialect === 'dash') return sh.fail(`${sh.name}: 0: cannot open ${file}: ${short}`, 2);
  // bash also searches `$PATH` for its script, so `bash ls` finds a binary.
  if (/^\w+$/.test(file) && sh.files.exists(path))
    return sh.fail(`${path}: ${path}: cannot execute binary file`, 126);
  return sh.fail(`${sh.name}: ${file}: ${why}`, why.startsWith('No such') ? 127 : 126);
}

export type ExecErrorFormatter = (program: string, error: Errno, isExec: boolean) => string;

/**
 * Creates the formatter for errors such as "command not found". Only a one-line script gets a line number,
 * because the parser doesn't count lines.
 */
export function createExecErrorFormatter(dialect: Dialect, script?: string): ExecErrorFormatter {
  const line = script && /^.*\n?$/.test(script) ? { ash: '', bash: 'line 1: ', dash: '1: ' }[dialect] : '';
  return (program, { code, message }, isExec) => {
    const inBash = program.includes('/') ? message : 'command not found';
    const missing = dialect === 'bash' && !isExec ? inBash : 'not found';
    return `${line}${isExec ? 'exec: ' : ''}${program}: ${code === 'ENOENT' ? missing : message}`;
  };
}
