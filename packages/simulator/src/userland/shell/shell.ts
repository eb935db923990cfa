/**
 * Runs a shell script. Programs run in processes of their own; builtins run in the shell.
 * Source: POSIX.1-2024, XCU 2.9; messages as busybox's ash prints them, except for those in complaints.ts.
 */

import { Errno } from '../../linux/files.ts';
import type { LinuxProcess, ProcessOptions } from '../../linux/process.ts';
import { signalNames } from '../../linux/signals.ts';
import { LineReader, Pipe, StringOutput, TextInput } from '../../linux/streams.ts';
import { NotExecutable } from '../program.ts';
import { noteUnsimulatedFlags } from '../simulated-flags.ts';
import { calculate } from './arrays.ts';
import { assign } from './assignments.ts';
import { builtins } from './builtins.ts';
import { createExecErrorFormatter, type ExecErrorFormatter } from './complaints.ts';
import { runTest } from './conditions.ts';
import { expandPattern, expandText, expandWords } from './expansion.ts';
import { findImplicitExecs } from './last-commands.ts';
import { parseScript } from './parser.ts';
import { matchesPattern } from './patterns.ts';
import { type Job, Leave, type ShellState } from './state.ts';
import {
  type Dialect,
  ExpansionError,
  type Redirect,
  type ShellCommand,
  ShellSyntaxError,
} from './syntax.ts';

type Descriptors = Pick<ProcessOptions, 'input' | 'output'>;

export class Shell implements ShellState {
  readonly process: LinuxProcess;
  readonly dialect: Dialect;
  readonly functions: Map<string, ShellCommand> = new Map();
  /** The scripts set with `trap`, keyed by signal number. 0 stands for EXIT. */
  readonly traps: Map<number, string> = new Map();
  readonly jobs: Job[] = [];
  readonly options: Set<string> = new Set();
  /** The shell variables that aren't exported to child processes. */
  readonly variables: Map<string, string> = new Map();
  positional: readonly string[] = [];
  status = 0;
  /**
   * The exit status of the current command's last `$(…)`. It becomes the status of a bare assignment, such as
   * `a=$(false)`.
   */
  #substitutionStatus = 0;
  readonly #name: string;
  readonly #formatExecError: ExecErrorFormatter;
  readonly #pendingTraps: string[] = [];
  /** Callbacks that restore the variables shadowed by the current function's locals. */
  #locals: (() => void)[] | undefined;
  /** The final commands of `sh -c`, which run with an implicit `exec`. */
  #implicitExecs: readonly ShellCommand[] = [];
  /** The nesting depth of conditions, such as the test of an `if`. Inside one, `set -e` doesn't apply. */
  #inCondition = 0;
  /** The nesting depth of shell function calls. */
  #depth = 0;

  constructor(
    process: LinuxProcess,
    name: string,
    dialect: Dialect = 'bash',
    formatExecError: ExecErrorFormatter = createExecErrorFormatter('ash'),
  ) {
    this.process = process;
    this.dialect = dialect;
    this.#name = name;
    this.#formatExecError = formatExecError;
  }

  get(name: string): string | undefined {
    if (name === '?') return String(this.status);
    if (name === '$') return String(this.process.pid);
    if (name === '!') return String(this.jobs.at(-1)?.process.pid ?? '');
    if (name === '#') return String(this.positional.length);
    if (name === '@' || name === '*') return this.positional.join(' ');
    if (name === '0') return this.#name;
    if (name === '-') return [...this.options].filter(({ length }) => length === 1).join('');
    if (name === 'SECONDS' && this.dialect === 'bash')
      return String(Math.floor((this.process.group.now - this.process.startedAt) / 1_000_000));
    if (name === 'PWD') return this.process.cwd;
    if (name === 'RANDOM') return String(this.process.sim.random('shell').below(32_768));
    if (/^\d+$/.test(name)) return this.positional[Number(name) - 1];
    return this.variables.get(name) ?? this.process.environment.get(name);
  }

  set(name: string, value: string): void {
    if (this.process.environment.has(name)) this.process.environment.set(name, value);
    else this.variables.set(name, value);
  }

  unset(name: string): () => void {
    const stores = [this.variables, this.process.environment];
    const remove = () =>
      stores.map((store) => {
        const entries = [...store].filter(([key]) => key === name || key.startsWith(`${name}[`));
        for (const [key] of entries) store.delete(key);
        return entries;
      });
    const removed = remove();
    return () => {
      remove();
      for (const [at, entries] of removed.entries()) for (const entry of entries) stores[at]?.set(...entry);
    };
  }

  makeLocal(name: string): void {
    this.#locals?.unshift(this.unset(name));
  }

  /**
   * Runs a script and then its EXIT trap. Returns the shell's exit status.
   * @param isCommandLine whether the script comes from `sh -c`. Its last command may then replace the shell.
   */
  async runScript(text: string, isCommandLine = false): Promise<number> {
    const status = await runUntilExit(async () => {
      const result = await this.evaluate(text, isCommandLine);
      await this.#runTraps();
      return result;
    });
    const onExit = this.traps.get(0);
    if (onExit === undefined) return status;
    this.traps.delete(0);
    return runUntilExit(() => this.evaluate(onExit).then(() => status));
  }

  /** Runs a script in this shell. */
  async evaluate(text: string, isCommandLine = false): Promise<number> {
    try {
      const script = parseScript(text, this.dialect);
      if (isCommandLine) this.#implicitExecs = findImplicitExecs(text, script, this.dialect);
      return await this.run(script);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      await this.process.printError(`${this.#name}: ${error.message}`);
      throw new Leave('mistake', 2);
    }
  }

  async substitute(body: ShellCommand): Promise<string> {
    const output = new StringOutput();
    const write = (text: string): void => {
      // Count large output twice toward memory use, because a real shell holds two copies while reading it.
      if (text.length >= LARGE_TEXT_LENGTH) this.process.allocate(2 * text.length);
      output.write(text);
    };
    // `$(<file)` is short for `$(cat <file)`.
    const isFile =
      this.dialect === 'bash' && body.kind === 'simple' && body.words.length + body.assignments.length === 0;
    const command: ShellCommand = isFile
      ? { ...body, words: [[{ kind: 'text', text: 'cat', quoted: false }]] }
      : body;
    const shell = this.#clone({ output: { write } });
    if (this.dialect === 'bash') shell.options.delete('e');
    this.status = await shell.#runToEnd(command);
    this.#substitutionStatus = this.status;
    return output.text;
  }

  async run(command: ShellCommand): Promise<number> {
    try {
      this.status = await this.#run(command);
    } catch (error) {
      if (!(error instanceof ExpansionError)) throw error;
      await this.process.printError(`${this.#name}: ${error.message}`);
      throw new Leave('mistake', 2);
    }
    const canFail = command.kind === 'pipeline' ? !command.negated : CAN_FAIL.includes(command.kind);
    if (canFail && this.status !== 0 && this.options.has('e') && this.#inCondition === 0)
      throw new Leave('shell', this.status);
    return this.status;
  }

  async #run(command: ShellCommand): Promise<number> {
    await this.#runTraps();
    switch (command.kind) {
      case 'simple':
        return this.#simple(command);
      case 'conditional':
        return this.#condition(command.body);
      case 'test':
        return runTest(command, this);
      case 'arithmetic':
        return Number(calculate(this, await expandText(command.expression, this)) === 0);
      case 'list':
        for (const { command: item, background } of command.items) {
          if (background) this.#background(item);
          else await this.run(item);
        }
        return this.status;
      case 'and':
      case 'or': {
        const left = await this.#condition(command.left);
        return (left === 0) === (command.kind === 'and') ? this.run(command.right) : left;
      }
      case 'pipeline':
        return this.#pipeline(command.stages, command.negated);
      case 'subshell':
        return this.#replacesShell(command)
          ? this.run(command.body)
          : this.#clone({}).#runToEnd(command.body);
      case 'redirected':
        return this.#redirected(command.redirects, () => this.run(command.body));
      case 'function':
        this.functions.set(command.name, command.body);
        return 0;
      case 'if':
        for (const { condition, body } of command.branches)
          if ((await this.#condition(condition)) === 0) return this.run(body);
        return command.otherwise ? this.run(command.otherwise) : 0;
      case 'case':
        return this.#case(command);
      case 'for': {
        const values = [...(command.words ? await expandWords(command.words, this) : this.positional)];
        return this.#loop(command.body, async () => {
          const value = values.shift();
          if (value !== undefined) this.set(command.name, value);
          return value !== undefined;
        });
      }
      case 'loop': {
        let turns = 0;
        return this.#loop(command.body, async () => {
          if (command.step && turns++ > 0) await this.#condition(command.step);
          return ((await this.#condition(command.condition)) === 0) !== command.until;
        });
      }
    }
  }

  /** Queues the trap for a signal. The trap runs when the current command has ended. */
  queueTrap(signal: number): void {
    const script = this.traps.get(signal);
    if (script) this.#pendingTraps.push(script);
    if (this.process.trap !== 'running') this.process.trap = 'waiting';
    this.process.interrupt();
  }

  /** Runs the trap for EXIT right away, and ends the shell. bash does this for a signal that has no trap. */
  exitOn(signal: number): void {
    const { process } = this;
    const script = this.traps.get(0) ?? '';
    this.traps.delete(0);
    const shell = this.#clone({});
    process.sim.spawn(`process ${shell.process.pid} of ${process.group.hostname}`, async () => {
      await shell.process.runDetached(() => shell.runScript(script));
      process.die(signal);
    });
  }

  async #runTraps(): Promise<void> {
    for (let script = this.#pendingTraps.shift(); script !== undefined; script = this.#pendingTraps.shift()) {
      const { status } = this;
      this.process.trap = 'running';
      await this.evaluate(script);
      this.process.trap = 'returned';
      this.status = status;
    }
  }

  async #condition(command: ShellCommand): Promise<number> {
    this.#inCondition++;
    try {
      return await this.run(command);
    } finally {
      this.#inCondition--;
    }
  }

  async #case({ word, clauses }: ShellCommand & { readonly kind: 'case' }): Promise<number> {
    const text = await expandText(word, this);
    for (const { patterns, body } of clauses)
      for (const pattern of patterns)
        if (matchesPattern(await expandPattern(pattern, this), text)) return this.run(body);
    return 0;
  }

  /** Runs `body` while `next` returns true, and handles `break` and `continue`. */
  async #loop(body: ShellCommand, next: () => Promise<boolean>): Promise<number> {
    const { sim } = this.process;
    let status = 0;
    for (let idleTurns = 0, began = sim.now; await next(); began = sim.now) {
      try {
        status = await this.run(body);
      } catch (error) {
        if (!(error instanceof Leave) || (error.what !== 'loop' && error.what !== 'turn')) throw error;
        status = error.status;
        if (--error.levels > 0) throw error;
        if (error.what === 'loop') break;
      }
      idleTurns = sim.now === began ? idleTurns + 1 : 0;
      // Charge CPU time for an iteration that took none, so that a busy loop can't freeze the clock.
      if (idleTurns > 0) await this.process.compute(idleTurns < IDLE_TURNS_MAX ? '10us' : '10ms');
    }
    return status;
  }

  async #simple(command: ShellCommand & { readonly kind: 'simple' }): Promise<number> {
    const { assignments, words, redirects, arrays } = command;
    this.#substitutionStatus = 0;
    const argv = await expandWords(words, this);
    const [name] = argv;
    const values: [string, string][] = [];
    for (const each of assignments) {
      const value = await (name === undefined ? assign(each, this) : expandText(each.value, this));
      values.push([each.name, value]);
    }
    if (this.options.has('x'))
      await this.process.printError(`+ ${[...values.map((pair) => pair.join('=')), ...argv].join(' ')}`);
    if (name === undefined) return this.#redirected(redirects, async () => this.#substitutionStatus);
    const isLast = this.#replacesShell(command);
    const status = await this.#redirected(redirects, () => this.#call(argv, values, isLast));
    for (const array of arrays) await assign(array, this);
    return status;
  }

  /**
   * Whether the command runs with an implicit `exec`. Any trap prevents that, unless it only ignores a
   * signal.
   */
  #replacesShell(command: ShellCommand): boolean {
    return this.#implicitExecs.includes(command) && [...this.traps.values()].every((script) => script === '');
  }

  async #call(argv: readonly string[], assignments: [string, string][], isLast: boolean): Promise<number> {
    const [name = '', ...args] = argv;
    const body = this.functions.get(name);
    const builtin = Object.hasOwn(builtins, name) && builtins[name];
    if (body || builtin) {
      const restore = assignments.map(([variable]) => this.unset(variable)).reverse();
      for (const [variable, value] of assignments) this.process.environment.set(variable, value);
      try {
        if (body) return await this.#function(body, args);
        noteUnsimulatedFlags(this.process, name, args);
        if (builtin) return await builtin(this, args);
      } finally {
        for (const each of restore) each();
      }
    }
    if (isLast) {
      for (const [variable, value] of assignments) this.process.environment.set(variable, value);
      return this.#orNotFound(this.process, () => this.process.exec(argv));
    }
    const child = this.process.fork({
      argv,
      environment: new Map([...this.process.environment, ...assignments]),
    });
    const status = await this.runProgram(child);
    const signalMessage = signalMessages[signalNames[(child.killedBy ?? 0) - 1] ?? ''];
    if (signalMessage) await this.process.printError(signalMessage);
    return status;
  }

  /** Runs a program. If it's missing or not executable, prints the shell's error and returns 127 or 126. */
  runProgram(process: LinuxProcess): Promise<number> {
    return this.#orNotFound(process, () => process.run(), process === this.process);
  }

  async #orNotFound(process: LinuxProcess, body: () => Promise<number>, isExec = false): Promise<number> {
    try {
      return await body();
    } catch (error) {
      if (!(error instanceof NotExecutable)) throw error;
      await this.process.printError(`${this.#name}: ${this.#formatExecError(process.name, error, isExec)}`);
      return error.code === 'ENOENT' ? 127 : 126;
    }
  }

  async #function(body: ShellCommand, args: readonly string[]): Promise<number> {
    const [positional, locals] = [this.positional, this.#locals];
    this.#locals = [];
    this.positional = args;
    try {
      // Endless recursion crashes a real shell with a stack overflow.
      if (++this.#depth > CALLS_MAX) throw new Leave('shell', 128 + SIGSEGV);
      // Yield, so that deep recursion doesn't overflow JavaScript's stack.
      await undefined;
      return await this.run(body);
    } catch (error) {
      if (error instanceof Leave && error.what === 'function') return error.status;
      throw error;
    } finally {
      this.#depth--;
      for (const restore of this.#locals) restore();
      this.#locals = locals;
      this.positional = positional;
    }
  }

  async #pipeline(stages: readonly ShellCommand[], negated: boolean): Promise<number> {
    const last = stages.at(-1) as ShellCommand;
    if (stages.length === 1) return Number((await this.#condition(last)) === 0);
    let input: Pipe | undefined;
    const jobs: Job[] = [];
    for (const stage of stages.slice(0, -1)) {
      const output = new Pipe();
      jobs.push(this.#spawn(stage, { ...(input && { input }), output }, [input, output]));
      input = output;
    }
    let status = await this.#clone(input ? { input } : {}).#runToEnd(last);
    input?.endReading();
    for (const job of jobs.reverse()) {
      const earlier = await this.waitFor(job);
      if (this.options.has('pipefail')) status ||= earlier;
    }
    return negated ? Number(status === 0) : status;
  }

  #background(command: ShellCommand): void {
    this.jobs.push(this.#spawn(command, { input: new TextInput('') }, []));
    this.status = 0;
  }

  /** Runs a command concurrently in a subshell, and closes its pipes when it ends. */
  #spawn(
    command: ShellCommand,
    descriptors: Descriptors,
    [input, output]: readonly (Pipe | undefined)[],
  ): Job {
    const shell = this.#clone(descriptors);
    const job: Job = { process: shell.process, status: undefined, ended: [] };
    this.process.sim.spawn(`process ${shell.process.pid} of ${this.process.group.hostname}`, async () => {
      job.status = await shell.process.runDetached(() => runUntilExit(() => shell.run(command)));
      input?.endReading();
      output?.endWriting();
      for (const listener of job.ended.splice(0)) listener();
    });
    return job;
  }

  async waitFor(job: Job): Promise<number> {
    while (job.status === undefined)
      await this.process.wait<void>('a process to end', (wake) => job.ended.push(() => wake(undefined)));
    return job.status;
  }

  #clone(descriptors: Descriptors): Shell {
    const shell = new Shell(this.process.fork(descriptors), this.#name, this.dialect, this.#formatExecError);
    for (const [name, body] of this.functions) shell.functions.set(name, body);
    for (const [name, value] of this.variables) shell.variables.set(name, value);
    for (const option of this.options) shell.options.add(option);
    shell.positional = this.positional;
    shell.status = this.status;
    shell.#inCondition = this.#inCondition;
    shell.#depth = this.#depth;
    return shell;
  }

  #runToEnd(command: ShellCommand): Promise<number> {
    return this.process.run(() => runUntilExit(() => this.run(command)));
  }

  async #redirected(redirects: readonly Redirect[], body: () => Promise<number>): Promise<number> {
    if (redirects.length === 0) return body();
    const { process } = this;
    const { input, output, errors } = process;
    try {
      for (const redirect of redirects) await this.#redirect(redirect);
      return await body();
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      Object.assign(process, { input, output, errors });
      return await process.fail(`${this.#name}: ${error.message}`);
    } finally {
      Object.assign(process, { input, output, errors });
    }
  }

  async #redirect({ descriptor, operator, target }: Redirect): Promise<void> {
    const { process } = this;
    const { files, user } = process;
    const text = await expandText(target, this);
    if (operator === '<<' || operator === '<<<') {
      process.input = new LineReader(new TextInput(operator === '<<' ? text : `${text}\n`));
      return;
    }
    if (operator === '>&' || operator === '<&') {
      if (descriptor === 2 && text === '1') process.errors = process.output;
      else if (descriptor === 1 && text === '2') process.output = process.errors;
      return;
    }
    const path = process.path(text);
    if (this.dialect === 'bash' && path.startsWith('/dev/tcp/'))
      process.notSimulated("bash's /dev/tcp", 'A real bash opens a connection.');
    try {
      if (operator === '<') {
        process.input = LineReader.of(files.open(path, user));
        return;
      }
      const output = files.create(path, user, operator === '>>');
      if (descriptor !== 2) process.output = output;
      if (descriptor === 2 || descriptor === -1) process.errors = output;
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      const [verb, missing] =
        operator === '<' ? ['open', 'no such file'] : ['create', 'nonexistent directory'];
      error.message = `can't ${verb} ${text}: ${error.code === 'ENOENT' ? missing : error.message}`;
      throw error;
    }
  }
}

/** Runs `body` and returns its exit status, even if it ends early through `exit` or a fatal error. */
async function runUntilExit(body: () => Promise<number>): Promise<number> {
  try {
    return await body();
  } catch (error) {
    if (error instanceof Leave) return error.status;
    throw error;
  }
}

/** The kinds of command, besides pipelines, whose failure ends the shell under `set -e`. */
const CAN_FAIL: readonly ShellCommand['kind'][] = ['simple', 'subshell', 'conditional', 'arithmetic'];

const CALLS_MAX = 1_000;
const SIGSEGV = 11;

const IDLE_TURNS_MAX = 1_000;

const LARGE_TEXT_LENGTH = 1_048_576;

/** What a shell says when a signal has ended a command. */
const signalMessages: Readonly<Record<string, string>> = {
  ABRT: 'Aborted',
  HUP: 'Hangup',
  KILL: 'Killed',
  QUIT: 'Quit',
  SEGV: 'Segmentation fault',
  TERM: 'Terminated',
};
