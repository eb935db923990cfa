/** The type of a simulated program, and helpers that many programs share. */

import { errnoOf } from '../linux/errno.ts';
import { Errno, ZEROS } from '../linux/files.ts';
import type { LinuxProcess } from '../linux/process.ts';
import { chunksOf, type Input, TEXT_LENGTH_MAX } from '../linux/streams.ts';
import { UsageError } from './options.ts';

/** A simulated program, such as `ls`. It returns its exit status. */
export type Program = (process: LinuxProcess, args: readonly string[]) => number | Promise<number>;

/** Thrown when a program doesn't exist, or the process isn't allowed to execute it. */
export class NotExecutable extends Errno {
  readonly program: string;

  constructor(code: Errno['code'], program: string) {
    super(code);
    this.program = program;
  }
}

/** Calls `each` for each operand. An operand that can't be used is reported, and makes the exit status 1. */
export async function forEachOperand(
  process: LinuxProcess,
  operands: readonly string[],
  each: (operand: string, path: string) => void | Promise<void>,
  describeError: (operand: string, error: Errno) => string = (operand, { message }) =>
    `${operand}: ${message}`,
): Promise<number> {
  let status = 0;
  for (const operand of operands) {
    try {
      await each(operand, process.path(operand));
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      await process.printError(`${process.name}: ${describeError(operand, error)}`);
      status = 1;
    }
  }
  return status;
}

/** Runs `calls`. If a system call fails, prints the message from `describeError`. Returns the exit status. */
export async function reportErrno(
  process: LinuxProcess,
  calls: () => unknown,
  describeError: (error: Errno) => string,
): Promise<number> {
  const error = errnoOf(calls);
  return error ? process.fail(`${process.name}: ${describeError(error)}`) : 0;
}

/**
 * Runs `body` in a background process. Does nothing for the container's first process, whose exit ends the
 * container.
 */
export function daemonize(process: LinuxProcess, body: (daemon: LinuxProcess) => Promise<number>): void {
  if (process === process.group.main) return;
  const daemon = process.fork({});
  process.sim.spawn(`process ${daemon.pid} of ${process.group.hostname}`, async () => {
    await daemon.runDetached(body);
  });
}

export const tooMuchText = (): UsageError => new UsageError("this page can't hold more than 32 MiB of text");

/**
 * Reads and concatenates the files in `operands`, or standard input if there are none. `status` is 1 if any
 * read failed.
 */
export async function readAll(
  process: LinuxProcess,
  operands: readonly string[],
  /** Count what comes from /dev/zero as the process's memory, instead of returning it. */
  keepsZeros = false,
): Promise<{ text: string; status: number }> {
  let text = '';
  const drain = async (input: Input): Promise<void> => {
    for await (const more of chunksOf(input, process.wait)) {
      if (more === ZEROS && keepsZeros) process.allocate(more.length);
      else text += more;
      if (text.length > TEXT_LENGTH_MAX) throw tooMuchText();
    }
  };
  const status = await forEachOperand(
    process,
    operands.length > 0 ? operands : ['-'],
    (operand, path) => drain(operand === '-' ? process.input : process.files.open(path, process.user)),
    (operand, { message }) => `${isBusybox(process) ? `can't open '${operand}'` : operand}: ${message}`,
  );
  return { text, status };
}

/** Whether the image uses busybox, whose error messages differ from those of the GNU programs. */
export const isBusybox = ({ files }: LinuxProcess): boolean => files.exists('/bin/busybox');

/** Returns "can't" for busybox or "cannot" for GNU, for use in error messages. */
export const cannot = (process: LinuxProcess): string => (isBusybox(process) ? "can't" : 'cannot');

/** Looks up a host name, and returns its first address. */
export const resolveHost = async (
  { network, wait }: LinuxProcess,
  host: string,
): Promise<string | undefined> => (await network.resolve(host, wait))?.addresses[0];

export const linesOf = (text: string): string[] => {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  return lines;
};

export const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** Formats rows as aligned columns. */
export function formatColumns(rows: readonly (readonly string[])[], gap = 1): string {
  const widths =
    rows[0]?.map((_, index) => Math.max(...rows.map((row) => row[index]?.length ?? 0)) + gap) ?? [];
  const padded = (cell: string, index: number): string => cell.padEnd(widths[index] ?? 0);
  return joinLines(rows.map((row) => row.map(padded).join('').trimEnd()));
}
