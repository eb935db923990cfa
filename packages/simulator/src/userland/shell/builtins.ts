/** The shell's built-in commands, such as `cd` and `export`. Source: POSIX.1-2024, XCU 2.15. */

import { ownValue } from '../../api/own-value.ts';
import { Errno, nodeAt } from '../../linux/files.ts';
import { Interrupted } from '../../linux/process.ts';
import { SIG_IGN, SIGTERM, signalNames, signalNumber } from '../../linux/signals.ts';
import { kill } from '../commands/system.ts';
import { echo } from '../commands/text.ts';
import { type ParsedOptions, UsageError } from '../options.ts';
import { printf } from '../printf.ts';
import { parseFlags, readOptions } from '../simulated-flags.ts';
import { test } from '../test-expression.ts';
import { describeUnsimulated } from '../unsimulated.ts';
import { calculate, setArray, variableOf } from './arrays.ts';
import { splitLine } from './read-fields.ts';
import { Leave, type ShellState } from './state.ts';
import { ExpansionError } from './syntax.ts';

type Builtin = (shell: ShellState, args: readonly string[]) => number | Promise<number>;

export const builtins: Readonly<Record<string, Builtin>> = {
  kill: async ({ process }, args) => kill(process, args),
  ':': () => 0,
  true: () => 0,
  false: () => 1,
  echo: ({ process }, args) => echo(process, args),
  printf: async (shell, args) => {
    const variable = args[0] === '-v' ? args[1] : undefined;
    const [format = '', ...values] = args.slice(variable ? 2 : Number(args[0] === '--'));
    if (variable) shell.set(variable, printf(format, values));
    else await shell.process.print(printf(format, values));
    return 0;
  },
  test: (shell, args) => test(shell.process, args),
  '[': (shell, args) => test(shell.process, args.slice(0, -1)),
  let: (shell, args) => Number(args.map((expression) => calculate(shell, expression)).at(-1) === 0),
  pwd: ({ process }) => process.finish(`${process.cwd}\n`),
  cd,
  exit: (shell, [status]) => {
    throw new Leave('shell', status === undefined ? shell.status : Number(status) & 255);
  },
  return: (shell, [status]) => {
    throw new Leave('function', Number(status ?? shell.status));
  },
  break: (_, [levels = '1']) => {
    throw new Leave('loop', 0, Number(levels));
  },
  continue: (_, [levels = '1']) => {
    throw new Leave('turn', 0, Number(levels));
  },
  export: createAssignmentBuiltin(exportVariable),
  local: declare,
  declare,
  typeset: declare,
  readonly: createAssignmentBuiltin((shell, name, value) => value !== undefined && shell.set(name, value)),
  unset: (shell, args) => {
    const { flags, operands } = parseFlags('unset', args);
    for (const name of operands) {
      if (name.includes('[')) shell.variables.delete(variableOf(shell, name));
      else if (!flags.has('f')) shell.unset(name);
      if (!flags.has('v')) shell.functions.delete(name);
    }
    return 0;
  },
  set,
  shift: (shell, [count = '1']) => {
    shell.positional = shell.positional.slice(Number(count));
    return 0;
  },
  eval: (shell, args) => shell.evaluate(args.join(' ')),
  exec,
  '.': source,
  source,
  read: withOptions('read', read),
  mapfile: withOptions('mapfile', mapfile),
  readarray: withOptions('readarray', mapfile),
  trap,
  wait,
  type: which,
  command: (shell, args) =>
    args[0]?.startsWith('-')
      ? which(shell, args.slice(1))
      : shell.runProgram(shell.process.fork({ argv: args })),
  alias: ({ process }, args) =>
    args.every((each) => each === 'k=kubectl')
      ? 0
      : process.fail(`${describeUnsimulated('alias')} k already means kubectl.`),
  umask: createIdleBuiltin('umask'),
  jobs: createIdleBuiltin('jobs'),
  ulimit: createIdleBuiltin('ulimit'),
};

function createIdleBuiltin(name: string): Builtin {
  return ({ process }) => {
    process.notSimulated(`the shell's ${name}`);
    return 0;
  };
}

async function cd(shell: ShellState, args: readonly string[]): Promise<number> {
  const [target = shell.get('HOME') ?? '/'] = parseFlags('cd', args).operands;
  const { process } = shell;
  const path = process.path(target === '-' ? (shell.get('OLDPWD') ?? '/') : target);
  if (nodeAt(process.files.root, path)?.kind !== 'directory')
    return process.fail(`sh: cd: can't cd to ${target}: No such file or directory`, 2);
  shell.set('OLDPWD', process.cwd);
  process.cwd = path;
  process.environment.set('PWD', path);
  return 0;
}

function exportVariable(shell: ShellState, name: string, value: string | undefined): void {
  shell.process.environment.set(name, value ?? shell.get(name) ?? '');
  shell.variables.delete(name);
}

function declare(shell: ShellState, args: readonly string[]): number | Promise<number> {
  const flags = args.filter((argument) => argument.startsWith('-')).join('');
  const unknown = /[^-aAgrx]/.exec(flags)?.[0];
  if (unknown) throw new ExpansionError(`this page doesn't simulate declare -${unknown}`);
  return createAssignmentBuiltin((_, name, value) => {
    if (!flags.includes('g')) shell.makeLocal(name);
    if (flags.includes('A')) shell.set(`${name}[]`, 'A');
    if (flags.includes('x')) exportVariable(shell, name, value);
    else if (value !== undefined) shell.set(name, value);
  })(shell, args);
}

/** Creates a builtin that parses its flags, and fails with status 2 on an unknown short flag. */
function withOptions(
  name: string,
  run: (shell: ShellState, options: ParsedOptions) => Promise<number>,
): Builtin {
  return async (shell, args) => {
    try {
      return await run(shell, readOptions(name, args));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return shell.process.fail(`${name}: ${error.message}`, 2);
    }
  };
}

function createAssignmentBuiltin(
  each: (shell: ShellState, name: string, value: string | undefined) => unknown,
): Builtin {
  return (shell, args) => {
    for (const argument of args) {
      if (argument.startsWith('-')) continue;
      const [name = '', value] = argument.split(/=(.*)/s);
      each(shell, name, value);
    }
    return 0;
  };
}

const optionLetters: Readonly<Record<string, string>> = { errexit: 'e', nounset: 'u', xtrace: 'x' };

function set(shell: ShellState, args: readonly string[]): number {
  const rest = [...args];
  while (/^[-+]\w/.test(rest[0] ?? '')) {
    const [sign, ...letters] = rest.shift() as string;
    for (const letter of letters) {
      const name = letter === 'o' ? (rest.shift() ?? '') : letter;
      const option = ownValue(optionLetters, name) ?? name;
      // The shell's own flags, as in `sh -c` and `bash -il`, also arrive here.
      if (sign === '-' && !/^([euxcils]|pipefail)$/.test(option))
        shell.process.notSimulated(`the shell's option -${letter === 'o' ? `o ${name}` : letter}`);
      shell.options[sign === '-' ? 'add' : 'delete'](option);
    }
  }
  if (rest.length > 0) shell.positional = rest.slice(Number(rest[0] === '--'));
  return 0;
}

/** Replaces the shell with a program, which keeps the shell's process id. */
async function exec(shell: ShellState, args: readonly string[]): Promise<number> {
  if (args.length === 0) return 0;
  const { process } = shell;
  process.argv = args;
  process.handlers.clear();
  throw new Leave('shell', await shell.runProgram(process));
}

async function source(shell: ShellState, [path = '']: readonly string[]): Promise<number> {
  let script: string;
  try {
    script = shell.process.files.read(shell.process.path(path), shell.process.user);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return shell.process.fail(`sh: .: can't open '${path}': ${error.message}`, 2);
  }
  return shell.evaluate(script);
}

async function read(shell: ShellState, { flags, operands }: ParsedOptions): Promise<number> {
  const { process } = shell;
  if (process.isTerminal(0)) await process.print(flags.get('p') ?? '');
  const typed = await process.input.line(process.wait);
  const line = (flags.has('r') ? typed : typed?.replace(/\\(.)/g, '$1')) ?? '';
  const array = flags.get('a');
  const count = array ? Number.POSITIVE_INFINITY : operands.length;
  const values = splitLine(line, count, shell.get('IFS') ?? ' \t\n');
  if (array) setArray(shell, array, values);
  else if (operands.length === 0) shell.set('REPLY', line);
  else for (const [index, name] of operands.entries()) shell.set(name, values[index] ?? '');
  return Number(typed === undefined);
}

async function mapfile(shell: ShellState, { flags, operands }: ParsedOptions): Promise<number> {
  const lines: string[] = [];
  for await (const line of shell.process.lines()) lines.push(flags.has('t') ? line : `${line}\n`);
  setArray(shell, operands[0] ?? 'MAPFILE', lines);
  return 0;
}

async function trap(shell: ShellState, args: readonly string[]): Promise<number> {
  const [script = '', ...signals] = args.filter((argument) => argument !== '--');
  if (args.length === 0) {
    for (const [number, text] of shell.traps)
      await shell.process.print(`trap -- '${text}' ${number === 0 ? 'EXIT' : signalNames[number - 1]}\n`);
    return 0;
  }
  for (const name of signals) {
    const number = name === 'EXIT' ? 0 : signalNumber(name);
    if (number === undefined) return shell.process.fail(`sh: trap: ${name}: invalid signal specification`);
    const { handlers } = shell.process;
    if (script === '-') {
      shell.traps.delete(number);
      handlers.delete(number);
    } else {
      shell.traps.set(number, script);
      handlers.set(number, script ? () => shell.queueTrap(number) : SIG_IGN);
    }
  }
  // With an EXIT trap, bash installs a SIGTERM handler. PID 1 only gets signals that it handles, so SIGTERM
  // can then stop bash as PID 1, but not the other shells.
  if (shell.dialect === 'bash' && !shell.traps.has(SIGTERM)) {
    if (shell.traps.get(0)) shell.process.handlers.set(SIGTERM, () => shell.exitOn(SIGTERM));
    else shell.process.handlers.delete(SIGTERM);
  }
  return 0;
}

async function wait(shell: ShellState, [pid]: readonly string[]): Promise<number> {
  const jobs = pid ? shell.jobs.filter(({ process }) => process.pid === Number(pid)) : [...shell.jobs];
  let status = pid && jobs.length === 0 ? 127 : 0;
  try {
    for (const job of jobs) {
      const ended = await shell.waitFor(job);
      if (pid) status = ended;
    }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    status = 128 + SIGTERM;
  }
  return status;
}

async function which(shell: ShellState, names: readonly string[]): Promise<number> {
  let status = 0;
  for (const name of names) {
    if (ownValue(builtins, name) || shell.functions.has(name)) await shell.process.print(`${name}\n`);
    else status ||= await shell.runProgram(shell.process.fork({ argv: ['which', name] }));
  }
  return status;
}
