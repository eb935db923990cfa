/**
 * Runs a shell script. Programs run in processes of their own; builtins run in the shell.
 * Source: POSIX.1-2024, XCU 2.9; messages as busybox's ash prints them.
 */

import { Errno } from '../../linux/files.ts';
import type { MountNamespace, User } from '../../linux/mounts.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { signalNames } from '../../linux/signals.ts';
import { Collected, type Input, LineReader, type Output, Pipe, TextInput } from '../../linux/streams.ts';
import { NotExecutable } from '../program.ts';
import { builtins } from './builtins.ts';
import { ExpansionError, expandPattern, expandText, expandWords } from './expansion.ts';
import { parseScript } from './parser.ts';
import { matchesPattern } from './patterns.ts';
import { type Job, Leave, type ShellState } from './state.ts';
import { type Command, type Redirect, ShellSyntaxError } from './syntax.ts';

export class Shell implements ShellState {
  readonly process: LinuxProcess;
  readonly functions: Map<string, Command> = new Map();
  /** What runs when a signal arrives, by its number; 0 is the end of the shell. */
  readonly traps: Map<number, string> = new Map();
  readonly jobs: Job[] = [];
  readonly options: Set<string> = new Set();
  /** Variables that programs don't get. */
  readonly variables: Map<string, string> = new Map();
  positional: readonly string[] = [];
  status = 0;
  /** The status of the last `$(…)` in this command. It counts if there's nothing else to run. */
  #substituted = 0;
  readonly #name: string;
  readonly #pending: string[] = [];
  /** Whether the command that runs now is the script's last one. */
  #isLast = false;
  #replaceable = false;
  /** In a condition, a failure doesn't end a shell with `set -e`. */
  #inCondition = 0;

  constructor(process: LinuxProcess, name: string) {
    this.process = process;
    this.#name = name;
  }

  get files(): MountNamespace {
    return this.process.group.files;
  }

  get user(): User {
    return this.process.user;
  }

  get cwd(): string {
    return this.process.cwd;
  }

  get strict(): boolean {
    return this.options.has('u');
  }

  get(name: string): string | undefined {
    if (name === '?') return String(this.status);
    if (name === '$') return String(this.process.pid);
    if (name === '!') return String(this.jobs.at(-1)?.process.pid ?? '');
    if (name === '#') return String(this.positional.length);
    if (name === '@' || name === '*') return this.positional.join(' ');
    if (name === '0') return this.#name;
    if (name === '-') return [...this.options].join('');
    if (name === 'RANDOM') return String(this.process.sim.random('shell').below(32_768));
    if (/^\d+$/.test(name)) return this.positional[Number(name) - 1];
    return this.variables.get(name) ?? this.process.environment.get(name);
  }

  set(name: string, value: string): void {
    if (this.process.environment.has(name)) this.process.environment.set(name, value);
    else this.variables.set(name, value);
  }

  /**
   * Runs a script of `sh -c`. Its last command takes the shell's place, unless a trap waits for the end. So `ps` shows
   * `sleep 1h` as the first process, not the shell.
   */
  async runCommandLine(text: string): Promise<number> {
    this.#replaceable = true;
    return this.runScript(text);
  }

  /** Runs a script to its end, and then what's trapped for it. Returns the shell's exit status. */
  async runScript(text: string): Promise<number> {
    let status: number;
    try {
      status = await this.evaluate(text);
      await this.#runTraps();
    } catch (error) {
      if (!(error instanceof Leave)) throw error;
      status = error.status;
    }
    const last = this.traps.get(0);
    if (last === undefined) return status;
    this.traps.delete(0);
    try {
      await this.evaluate(last);
    } catch (error) {
      if (!(error instanceof Leave)) throw error;
      return error.status;
    }
    return status;
  }

  /** Runs a script in this shell. */
  async evaluate(text: string): Promise<number> {
    try {
      const script = parseScript(text);
      this.#isLast = this.#replaceable;
      return await this.run(script);
    } catch (error) {
      if (!(error instanceof ShellSyntaxError)) throw error;
      await this.process.complain(`${this.#name}: ${error.message}`);
      throw new Leave('mistake', 2);
    }
  }

  async substitute(body: Command): Promise<string> {
    const output = new Collected();
    const write = (text: string): void => {
      // A shell holds the text twice while it reads it. Small amounts aren't counted.
      if (text.length >= LARGE_TEXT_LENGTH) this.process.allocate(2 * text.length);
      output.write(text);
    };
    this.status = await this.#subshell(body, { output: { write } });
    this.#substituted = this.status;
    return output.text;
  }

  async run(command: Command): Promise<number> {
    await this.#runTraps();
    const isLast = this.#isLast && (command.kind === 'simple' || command.kind === 'list');
    this.#isLast = false;
    switch (command.kind) {
      case 'simple':
        this.#isLast = isLast;
        this.status = await this.#simple(command);
        this.#isLast = false;
        if (this.status !== 0 && this.options.has('e') && this.#inCondition === 0)
          throw new Leave('shell', this.status);
        return this.status;
      case 'list':
        for (const { command: item, background } of command.items) {
          this.#isLast = isLast && item === command.items.at(-1)?.command;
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
        return (this.status = await this.#subshell(command.body, {}));
      case 'redirected':
        return (this.status = await this.#redirected(command.redirects, () => this.run(command.body)));
      case 'function':
        this.functions.set(command.name, command.body);
        return 0;
      case 'if':
        for (const { condition, body } of command.branches)
          if ((await this.#condition(condition)) === 0) return this.run(body);
        return (this.status = command.otherwise ? await this.run(command.otherwise) : 0);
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
      case 'loop':
        return this.#loop(
          command.body,
          async () => ((await this.#condition(command.condition)) === 0) !== command.until,
        );
    }
  }

  /** A signal that has a trap: what it says runs when the command that runs now has ended. */
  trapped(signal: number): void {
    const script = this.traps.get(signal);
    if (script) this.#pending.push(script);
    this.process.interrupt();
  }

  async #runTraps(): Promise<void> {
    for (let script = this.#pending.shift(); script !== undefined; script = this.#pending.shift()) {
      const { status } = this;
      await this.evaluate(script);
      this.status = status;
    }
  }

  async #condition(command: Command): Promise<number> {
    this.#inCondition++;
    try {
      return await this.run(command);
    } finally {
      this.#inCondition--;
    }
  }

  async #case({ word, clauses }: Command & { readonly kind: 'case' }): Promise<number> {
    const text = await expandText(word, this);
    for (const { patterns, body } of clauses)
      for (const pattern of patterns)
        if (matchesPattern(await expandPattern(pattern, this), text)) return this.run(body);
    return (this.status = 0);
  }

  /** `next` says whether there's another turn. */
  async #loop(body: Command, next: () => Promise<boolean>): Promise<number> {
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
      // Also a turn that only counts takes time.
      if (idleTurns > 0) await this.process.compute(idleTurns < IDLE_TURNS_MAX ? '10us' : '10ms');
    }
    return (this.status = status);
  }

  async #simple({ assignments, words, redirects }: Command & { readonly kind: 'simple' }): Promise<number> {
    try {
      this.#substituted = 0;
      const argv = await expandWords(words, this);
      const values: [string, string][] = [];
      for (const { name, value } of assignments) values.push([name, await expandText(value, this)]);
      if (this.options.has('x'))
        await this.process.complain(`+ ${[...values.map((pair) => pair.join('=')), ...argv].join(' ')}`);
      const [name] = argv;
      if (name === undefined) {
        for (const [variable, value] of values) this.set(variable, value);
        return redirects.length > 0 ? await this.#redirected(redirects, async () => 0) : this.#substituted;
      }
      return await this.#redirected(redirects, () => this.#call(name, argv.slice(1), values));
    } catch (error) {
      if (error instanceof ExpansionError) {
        await this.process.complain(`${this.#name}: ${error.message}`);
        throw new Leave('mistake', 2);
      }
      throw error;
    }
  }

  async #call(
    name: string,
    args: readonly string[],
    assignments: readonly (readonly [string, string])[],
  ): Promise<number> {
    const body = this.functions.get(name);
    if (body) return this.#function(body, args);
    const builtin = builtins[name];
    if (builtin) {
      for (const [variable, value] of assignments) this.set(variable, value);
      return builtin(this, args);
    }
    if (this.#isLast && this.traps.size === 0 && this.jobs.length === 0) {
      for (const [variable, value] of assignments) this.process.environment.set(variable, value);
      this.process.argv = [name, ...args];
      return this.#orNotFound(this.process, () => this.process.group.execute(this.process));
    }
    const child = this.process.fork({
      argv: [name, ...args],
      environment: new Map([...this.process.environment, ...assignments]),
    });
    const status = await this.runProgram(child);
    const farewell = farewells[signalNames[(child.killedBy ?? 0) - 1] ?? ''];
    if (farewell) await this.process.complain(farewell);
    return status;
  }

  /** Runs a program. One that isn't there is an error of the shell. */
  runProgram(process: LinuxProcess): Promise<number> {
    return this.#orNotFound(process, () => process.run());
  }

  async #orNotFound(process: LinuxProcess, body: () => Promise<number>): Promise<number> {
    try {
      return await body();
    } catch (error) {
      if (!(error instanceof NotExecutable)) throw error;
      const missing = error.code === 'ENOENT';
      await this.process.complain(`${this.#name}: ${process.name}: ${missing ? 'not found' : error.message}`);
      return missing ? 127 : 126;
    }
  }

  async #function(body: Command, args: readonly string[]): Promise<number> {
    const { positional } = this;
    this.positional = args;
    try {
      return await this.run(body);
    } catch (error) {
      if (error instanceof Leave && error.what === 'function') return error.status;
      throw error;
    } finally {
      this.positional = positional;
    }
  }

  async #pipeline(stages: readonly Command[], negated: boolean): Promise<number> {
    let input: Pipe | undefined;
    const jobs: Job[] = [];
    for (const stage of stages.slice(0, -1)) {
      const output = new Pipe();
      jobs.push(this.#spawn(stage, { ...(input && { input }), output }, [input, output]));
      input = output;
    }
    const last = stages.at(-1) as Command;
    const status = await this.#subshell(last, input ? { input } : {});
    input?.endReading();
    for (const job of jobs) await this.waitFor(job);
    return (this.status = negated ? Number(status === 0) : status);
  }

  #background(command: Command): void {
    this.jobs.push(this.#spawn(command, { input: new TextInput('') }, []));
    this.status = 0;
  }

  /** Runs a command beside the shell. The pipes that it used are closed at its end. */
  #spawn(
    command: Command,
    descriptors: { readonly input?: Input; readonly output?: Output },
    [input, output]: readonly (Pipe | undefined)[],
  ): Job {
    const shell = this.#clone(descriptors);
    const job: Job = { process: shell.process, status: undefined, ended: [] };
    this.process.sim.spawn(`process ${shell.process.pid} of ${this.process.group.hostname}`, async () => {
      job.status = await shell.#runToEnd(command);
      input?.endReading();
      output?.endWriting();
      for (const told of job.ended.splice(0)) told();
    });
    return job;
  }

  async waitFor(job: Job): Promise<number> {
    while (job.status === undefined)
      await this.process.wait<void>('a process to end', (wake) => job.ended.push(() => wake(undefined)));
    return job.status;
  }

  #subshell(
    command: Command,
    descriptors: { readonly input?: Input; readonly output?: Output },
  ): Promise<number> {
    return this.#clone(descriptors).#runToEnd(command);
  }

  #clone(descriptors: { readonly input?: Input; readonly output?: Output }): Shell {
    const { argv } = this.process;
    const shell = new Shell(this.process.fork({ argv, ...descriptors }), this.#name);
    for (const [name, body] of this.functions) shell.functions.set(name, body);
    for (const [name, value] of this.variables) shell.variables.set(name, value);
    for (const option of this.options) shell.options.add(option);
    shell.positional = this.positional;
    shell.status = this.status;
    return shell;
  }

  #runToEnd(command: Command): Promise<number> {
    return this.process.run(async () => {
      try {
        return await this.run(command);
      } catch (error) {
        if (error instanceof Leave) return error.status;
        throw error;
      }
    });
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
      await process.complain(`${this.#name}: ${error.message}`);
      return 1;
    } finally {
      Object.assign(process, { input, output, errors });
    }
  }

  async #redirect({ descriptor, operator, target }: Redirect): Promise<void> {
    const { process, files, user } = this;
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
    try {
      if (operator === '<') {
        process.input = new LineReader(files.open(path, user));
        return;
      }
      const output = files.create(path, user, operator === '>>');
      if (descriptor !== 2) process.output = output;
      if (descriptor === 2 || descriptor === -1) process.errors = output;
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      const words =
        error.code === 'ENOENT'
          ? operator === '<'
            ? 'No such file'
            : 'nonexistent directory'
          : error.message;
      error.message = `can't ${operator === '<' ? 'open' : 'create'} ${text}: ${words.toLowerCase() === 'no such file' ? 'no such file' : words}`;
      throw error;
    }
  }
}

const IDLE_TURNS_MAX = 1_000;

const LARGE_TEXT_LENGTH = 1_048_576;

/** What a shell says when a signal has ended a command. */
const farewells: Readonly<Record<string, string>> = {
  ABRT: 'Aborted',
  HUP: 'Hangup',
  KILL: 'Killed',
  QUIT: 'Quit',
  SEGV: 'Segmentation fault',
  TERM: 'Terminated',
};
