/** The shell's own commands: those that change the shell, or need to know it. Source: POSIX.1-2024, XCU 2.15. */

import { Errno } from '../../linux/files.ts';
import { Interrupted } from '../../linux/process.ts';
import { signalNames, signalNumber } from '../../linux/signals.ts';
import { kill } from '../commands/system.ts';
import { printf } from '../printf.ts';
import { test } from '../test-expression.ts';
import { splitLine } from './read-fields.ts';
import { Leave, type ShellState } from './state.ts';

type Builtin = (shell: ShellState, args: readonly string[]) => number | Promise<number>;

export const builtins: Readonly<Record<string, Builtin>> = {
  kill: async ({ process }, args) => kill(process, args),
  ':': () => 0,
  true: () => 0,
  false: () => 1,
  echo,
  printf: async ({ process }, [format = '', ...values]) => {
    await process.print(printf(format, values));
    return 0;
  },
  test: (shell, args) => test(shell.process, args),
  '[': (shell, args) => test(shell.process, args.slice(0, -1)),
  '[[': (shell, args) => test(shell.process, args.slice(0, -1)),
  pwd: async ({ process }) => {
    await process.print(`${process.cwd}\n`);
    return 0;
  },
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
  export: assign((shell, name, value) => {
    shell.process.environment.set(name, value ?? shell.get(name) ?? '');
    shell.variables.delete(name);
  }),
  local: assign((shell, name, value) => shell.set(name, value ?? '')),
  readonly: assign((shell, name, value) => value !== undefined && shell.set(name, value)),
  unset: (shell, names) => {
    for (const name of names) {
      shell.variables.delete(name);
      shell.process.environment.delete(name);
      shell.functions.delete(name);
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
  read,
  trap,
  wait,
  type: which,
  command: (shell, args) =>
    args[0]?.startsWith('-')
      ? which(shell, args.slice(1))
      : shell.runProgram(shell.process.fork({ argv: args })),
  umask: () => 0,
  jobs: () => 0,
  ulimit: () => 0,
};

async function echo({ process }: ShellState, args: readonly string[]): Promise<number> {
  const flags = /^-[neE]+$/;
  let at = 0;
  while (flags.test(args[at] ?? '')) at++;
  const options = args.slice(0, at).join('');
  const text = args.slice(at).join(' ');
  await process.print(
    `${options.includes('e') ? printf('%b', [text]) : text}${options.includes('n') ? '' : '\n'}`,
  );
  return 0;
}

async function cd(
  shell: ShellState,
  [target = shell.get('HOME') ?? '/']: readonly string[],
): Promise<number> {
  const { process, files } = shell;
  const path = process.path(target === '-' ? (shell.get('OLDPWD') ?? '/') : target);
  if (!files.exists(path) || files.find(path).node.kind !== 'directory') {
    await process.complain(`sh: cd: can't cd to ${target}: No such file or directory`);
    return 2;
  }
  shell.set('OLDPWD', process.cwd);
  process.cwd = path;
  process.environment.set('PWD', path);
  return 0;
}

function assign(each: (shell: ShellState, name: string, value: string | undefined) => unknown): Builtin {
  return (shell, args) => {
    for (const argument of args) {
      if (argument.startsWith('-')) continue;
      const equals = argument.indexOf('=');
      each(
        shell,
        equals < 0 ? argument : argument.slice(0, equals),
        equals < 0 ? undefined : argument.slice(equals + 1),
      );
    }
    return 0;
  };
}

function set(shell: ShellState, args: readonly string[]): number {
  for (const [index, argument] of args.entries()) {
    if (argument === '--' || !/^[-+]/.test(argument)) {
      shell.positional = args.slice(argument === '--' ? index + 1 : index);
      break;
    }
    for (const letter of argument.slice(1).replace('o', ''))
      if (argument.startsWith('-')) shell.options.add(letter);
      else shell.options.delete(letter);
  }
  return 0;
}

/** The program takes the place of the shell, and gets its process id. */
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
    script = shell.files.read(shell.process.path(path), shell.user);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    await shell.process.complain(`sh: .: can't open '${path}': ${error.message}`);
    return 2;
  }
  return shell.evaluate(script);
}

async function read(shell: ShellState, args: readonly string[]): Promise<number> {
  const names = args.filter((argument) => !argument.startsWith('-'));
  const line = await shell.process.input.line(shell.process.wait);
  if (line === undefined) return 1;
  const values = splitLine(line, names.length || 1);
  for (const [index, name] of (names.length > 0 ? names : ['REPLY']).entries())
    shell.set(name, values[index] ?? '');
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
    if (number === undefined) {
      await shell.process.complain(`sh: trap: ${name}: invalid signal specification`);
      return 1;
    }
    const { handlers } = shell.process;
    if (script === '-') {
      shell.traps.delete(number);
      handlers.delete(number);
    } else {
      shell.traps.set(number, script);
      handlers.set(number, () => shell.trapped(number));
    }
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
    status = 128 + 15;
  }
  return status;
}

async function which(shell: ShellState, names: readonly string[]): Promise<number> {
  let status = 0;
  for (const name of names) {
    if (builtins[name] || shell.functions.has(name)) await shell.process.print(`${name}\n`);
    else status ||= await shell.runProgram(shell.process.fork({ argv: ['which', name] }));
  }
  return status;
}
