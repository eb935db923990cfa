/** The shell's state and operations that built-in commands can use. */
import type { LinuxProcess } from '../../linux/process.ts';
import type { ExpansionContext } from './expansion.ts';
import type { ShellCommand } from './syntax.ts';

/** Thrown to unwind the interpreter for `exit`, `return`, `break`, `continue` or a fatal error. */
export class Leave extends Error {
  override readonly name = 'Leave';
  /**
   * What to exit from. `turn` is one loop iteration (`continue`). `mistake` is an error, which only ends a
   * non-interactive shell.
   */
  readonly what: 'shell' | 'mistake' | 'function' | 'loop' | 'turn';
  readonly status: number;
  /** How many enclosing loops are left to exit, as in `break 2`. */
  levels: number;

  constructor(what: Leave['what'], status: number, levels = 1) {
    super(what);
    this.what = what;
    this.status = status;
    this.levels = levels;
  }
}

/** A process that runs concurrently with the shell: a background command or a pipeline stage. */
export interface Job {
  readonly process: LinuxProcess;
  /** The exit status, or undefined while the job is running. */
  status: number | undefined;
  readonly ended: (() => void)[];
}

export interface ShellState extends ExpansionContext {
  readonly functions: Map<string, ShellCommand>;
  /** The scripts set with `trap`, keyed by signal number. 0 stands for EXIT. */
  readonly traps: Map<number, string>;
  readonly jobs: Job[];
  positional: readonly string[];
  /** The last command's exit status (`$?`). */
  readonly status: number;
  /** Makes a variable local: unsets it now, and restores its value when the current function returns. */
  makeLocal(name: string): void;
  /** Runs a script in this shell. */
  evaluate(text: string): Promise<number>;
  /** Runs a program. If it's missing or not executable, prints the shell's error and returns 127 or 126. */
  runProgram(process: LinuxProcess): Promise<number>;
  waitFor(job: Job): Promise<number>;
  /** Queues the trap for a signal. The trap runs when the current command has ended. */
  queueTrap(signal: number): void;
  /** Runs the trap for EXIT right away, and ends the shell as this signal would. */
  exitOn(signal: number): void;
}
