/** What a program in an image is made of, and what most of them need. */
import { Errno } from '../linux/files.ts';
import type { LinuxProcess } from '../linux/process.ts';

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

/** Everything that can be read from files, or from standard input if there are none. */
export async function readAll(
  process: LinuxProcess,
  operands: readonly string[],
): Promise<{ text: string; status: number }> {
  let text = '';
  if (operands.length === 0 || operands[0] === '-') {
    for (
      let more = await process.input.read(process.wait);
      more !== undefined;
      more = await process.input.read(process.wait)
    )
      text += more;
    return { text, status: 0 };
  }
  const status = await forEachOperand(
    process,
    operands,
    async (_, path) => {
      const input = process.group.files.open(path, process.user);
      for (
        let more = await input.read(process.wait);
        more !== undefined;
        more = await input.read(process.wait)
      )
        text += more;
    },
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
