/** What a program in an image is made of, and what most of them need. */

import { errnoOf } from '../linux/errno.ts';
import { Errno, ZEROS } from '../linux/files.ts';
import type { LinuxProcess } from '../linux/process.ts';
import type { Input } from '../linux/streams.ts';
import { TEXT_LENGTH_MAX } from '../linux/streams.ts';
import { UsageError } from './options.ts';

/** Returns the exit status. */
export type Program = (process: LinuxProcess, args: readonly string[]) => number | Promise<number>;

/** A process names a program that isn't there, or that it may not execute. */
export class NotExecutable extends Errno {}

/** Calls `each` for each operand. An operand that can't be used is reported, and makes the exit status 1. */
export async function forEachOperand(
  process: LinuxProcess,
  operands: readonly string[],
  each: (operand: string, path: string) => void | Promise<void>,
  words: (operand: string, error: Errno) => string = (operand, { message }) => `${operand}: ${message}`,
): Promise<number> {
  let status = 0;
  for (const operand of operands) {
    try {
      await each(operand, process.path(operand));
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      await process.complain(`${process.name}: ${words(operand, error)}`);
      status = 1;
    }
  }
  return status;
}

/** Makes system calls, and reports their error in the program's words. Returns the exit status. */
export async function reportErrno(
  process: LinuxProcess,
  calls: () => unknown,
  words: (error: Errno) => string,
): Promise<number> {
  const error = errnoOf(calls);
  if (error) await process.complain(`${process.name}: ${words(error)}`);
  return error ? 1 : 0;
}

export const tooMuchText = (): UsageError => new UsageError("this page can't hold more than 32 MiB of text");

/** Everything that can be read from files, or from standard input if there are none. */
export async function readAll(
  process: LinuxProcess,
  operands: readonly string[],
  /** Count what comes from /dev/zero as the process's memory, instead of returning it. */
  keepsZeros = false,
): Promise<{ text: string; status: number }> {
  let text = '';
  const drain = async (input: Input): Promise<void> => {
    for (
      let more = await input.read(process.wait);
      more !== undefined;
      more = await input.read(process.wait)
    ) {
      if (more === ZEROS && keepsZeros) process.allocate(more.length);
      else text += more;
      if (text.length > TEXT_LENGTH_MAX) throw tooMuchText();
    }
  };
  const status = await forEachOperand(
    process,
    operands.length > 0 ? operands : ['-'],
    (operand, path) => drain(operand === '-' ? process.input : process.group.files.open(path, process.user)),
    (operand, error) => `${openWords(process, operand)}: ${error.message}`,
  );
  return { text, status };
}

/** busybox and the GNU programs word their errors differently. */
export const isBusybox = ({ group }: LinuxProcess): boolean => group.files.exists('/bin/busybox');

/** busybox says `cat: can't open 'x'`, the GNU programs `cat: x`. */
const openWords = (process: LinuxProcess, operand: string): string =>
  isBusybox(process) ? `can't open '${operand}'` : operand;

export const linesOf = (text: string): string[] => {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
};

export const joined = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** Lines whose cells start below each other. */
export function columns(rows: readonly (readonly string[])[], gap = 1): string {
  const widths =
    rows[0]?.map((_, index) => Math.max(...rows.map((row) => row[index]?.length ?? 0)) + gap) ?? [];
  return joined(
    rows.map((row) =>
      row
        .map((cell, index) => cell.padEnd(widths[index] ?? 0))
        .join('')
        .trimEnd(),
    ),
  );
}
