/** Programs about processes, users, time and the machine. Source: POSIX.1-2024, busybox 1.37. */

import { checkSystemCall } from '../../linux/credentials.ts';
import { Errno } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { SERVER_STOP_SIGNALS, signalNames, signalNumber } from '../../linux/signals.ts';
import { StringOutput } from '../../linux/streams.ts';
import { type Micros, micros } from '../../sim/time.ts';
import { readOptions, UsageError } from '../options.ts';
import {
  cannot,
  forEachOperand,
  isBusybox,
  joinLines,
  type Program,
  reportErrno,
  userName,
} from '../program.ts';
import { formatDate, noteTimeZone, parseSeconds } from './dates.ts';

export const date: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'uRId:r:s:');
  if (flags.has('s')) {
    const describeError = ({ message }: Errno): string => `${cannot(process)} set date: ${message}`;
    if (
      await reportErrno(
        process,
        () => checkSystemCall(process.user, 'clock_settime', 'SYS_TIME'),
        describeError,
      )
    )
      return 1;
    throw new UsageError("the kernel would allow this, but this page's clock can't be set");
  }
  const usual = args.includes('-R') ? '%a, %d %b %Y %T %z' : '%a %b %e %H:%M:%S UTC %Y';
  const format = operands[0]?.startsWith('+') ? operands[0].slice(1) : usual;
  if (!flags.has('u')) noteTimeZone(process);
  const unknown = format.match(/%./g)?.find((each) => formatDate(process.group.now, each) === each);
  const other = unknown ?? operands.find((each) => each !== `+${format}`);
  if (other) process.notSimulated(`${other} in the arguments of date`);
  return process.finish(`${formatDate(process.group.now, format)}\n`);
};

export const sleep: Program = async (process, args) => {
  if (args.length === 0) return process.fail('sleep: missing operand');
  if (/^inf/.test(args[0] ?? '')) return process.waitForSignal();
  let total = 0;
  for (const text of args) {
    const span = parseSeconds(text);
    if (span === undefined)
      return process.fail(`sleep: invalid ${isBusybox(process) ? 'number' : 'time interval'} '${text}'`);
    total += span;
  }
  await process.sleep(micros(Math.round(total * 1_000_000)));
  return 0;
};

export const env: Program = async (process, args) => {
  const environment = new Map(args[0] === '-i' ? [] : process.environment);
  // In `#!/usr/bin/env -S bash -e`, Linux passes on one argument, and `-S` splits it.
  const words = args[0]?.startsWith('-S ') ? [...args[0].split(/ +/).slice(1), ...args.slice(1)] : args;
  const rest = words.slice(words[0] === '-i' ? 1 : 0);
  while (/^\w+=/.test(rest[0] ?? '')) {
    const [name = '', value = ''] = (rest.shift() as string).split(/=(.*)/s);
    environment.set(name, value);
  }
  if (rest.length === 0) return process.finish(joinLines([...environment].map((pair) => pair.join('='))));
  process.environment.clear();
  for (const [name, value] of environment) process.environment.set(name, value);
  return process.exec(rest);
};

export const printenv: Program = async (process, args) => {
  if (args.length === 0) return env(process, []);
  let status = 0;
  for (const name of args) {
    const value = process.environment.get(name);
    if (value === undefined) status = 1;
    else await process.print(`${value}\n`);
  }
  return status;
};

export const id: Program = async (process, args) => {
  const { flags } = readOptions(args, 'ugnG');
  const { appearsAs } = process.user;
  const { uid, gid, groups } =
    appearsAs === undefined ? process.user : { uid: appearsAs, gid: appearsAs, groups: [] };
  // Sort the group ids, as the kernel does.
  const all = [...new Set([gid, ...groups])].sort((a, b) => a - b);
  const named = (number: number): string =>
    userName(number) === String(number) ? String(number) : `${number}(${userName(number)})`;
  const show = (number: number): string => (flags.has('n') ? userName(number) : String(number));
  if (flags.has('u')) return process.finish(`${show(uid)}\n`);
  if (flags.has('g')) return process.finish(`${show(gid)}\n`);
  if (flags.has('G')) return process.finish(`${all.map(show).join(' ')}\n`);
  return process.finish(`uid=${named(uid)} gid=${named(gid)} groups=${all.map(named).join(',')}\n`);
};

export const whoami: Program = async (process) => {
  const name = userName(process.user.appearsAs ?? process.user.uid);
  if (name === String(process.user.uid)) return process.fail(`whoami: unknown uid ${name}`);
  return process.finish(`${name}\n`);
};

export const uname: Program = async (process, args) => {
  const { flags } = readOptions(args, 'asnrvmpio');
  const parts: readonly (readonly [string, string])[] = [
    ['s', 'Linux'],
    ['n', process.group.hostname],
    ['r', '6.18.44'],
    ['v', '#1 SMP PREEMPT_DYNAMIC'],
    ['m', 'x86_64'],
    ['o', 'GNU/Linux'],
  ];
  const shown = parts.filter(
    ([letter]) => flags.has('a') || flags.has(letter) || (flags.size === 0 && letter === 's'),
  );
  return process.finish(`${shown.map(([, text]) => text).join(' ')}\n`);
};

export const ps: Program = (process, args) => {
  const { group } = process;
  const all = [...group.processes.values()].sort((a, b) => a.seenBy(group).pid - b.seenBy(group).pid);
  const table = (header: string, row: (each: LinuxProcess) => string): Promise<number> =>
    process.finish(joinLines([header, ...all.map(row)]));
  const pid = (each: LinuxProcess, width: number): string => String(each.seenBy(group).pid).padStart(width);
  const user = (each: LinuxProcess): string => userName(each.seenBy(group).uid).padEnd(8);
  const terminal = (each: LinuxProcess): string => (each.terminal?.name ?? '?').padEnd(8);
  if (isBusybox(process))
    return table(
      'PID   USER     TIME  COMMAND',
      (each) => `${pid(each, 5)} ${user(each)}  0:00 ${each.argv.join(' ')}`,
    );
  if (/^\w/.test(args[0] ?? '')) process.notSimulated(`ps ${args[0]}`, 'You get the output of ps -ef.');
  if (args.every((argument) => /^-[eAw]+$/.test(argument)))
    return table(
      '    PID TTY          TIME CMD',
      (each) => `${pid(each, 7)} ${terminal(each)} 00:00:00 ${each.command}`,
    );
  return table('UID          PID    PPID  C STIME TTY          TIME CMD', (each) => {
    const parent = String(each.parentPid(group)).padStart(7);
    return `${user(each)} ${pid(each, 7)} ${parent}  0 ${formatDate(each.startedAt, '%R')} ${terminal(each)} 00:00:00 ${each.argv.join(' ')}`;
  });
};

export const kill: Program = async (process, args) => {
  if (args[0] === '-l')
    return process.finish(`${signalNames.map((name, index) => `${index + 1}) SIG${name}`).join('\n')}\n`);
  const named = args[0] === '-s' ? args[1] : /^-/.test(args[0] ?? '') ? args[0]?.slice(1) : undefined;
  const pids = args[0] === '-s' ? args.slice(2) : named === undefined ? args : args.slice(1);
  const signal = signalNumber(named ?? 'TERM');
  if (signal === undefined) return process.fail(`sh: bad signal name '${named}'`);
  const status = await forEachOperand(
    process,
    pids,
    (pid) => sendSignal(process, Number(pid), signal),
    (pid, { message }) => `can't kill pid ${pid}: ${message}`,
  );
  return pids.includes(String(process.pid)) && process.killedBy ? 128 + process.killedBy : status;
};

/**
 * Sends a signal, which needs CAP_KILL if the target belongs to another user. From inside a container,
 * SIGKILL has no effect on PID 1.
 */
function sendSignal({ group, user }: LinuxProcess, pid: number, signal: number): void {
  const target = group.processes.get(pid);
  if (!target) throw new Errno('ESRCH');
  checkSystemCall(user, 'kill', target.seenBy(group).uid === user.uid ? undefined : 'KILL');
  if (signal > 0 && (pid !== 1 || signal !== 9)) {
    user.onChange?.();
    target.signal(signal);
  }
}

/** Creates `pkill` (if `kills` is true) or `pgrep`. Both match processes by a substring of their name. */
const createProcessMatcher =
  (kills: boolean): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions(
      args.map((argument) => (/^-[A-Z0-9]{2,}$|^-\d$/.test(argument) ? '-f' : argument)),
      'flxno',
    );
    const signal =
      signalNumber(args.find((argument) => /^-[A-Z0-9]+$/.test(argument))?.slice(1) ?? 'TERM') ?? 15;
    const { group } = process;
    const [pattern] = operands;
    if (!pattern) throw new UsageError('no matching criteria specified');
    const isFull = args.some((argument) => /^-[a-z]*f/.test(argument));
    const matches = (other: LinuxProcess): boolean =>
      other !== process && (isFull ? other.argv.join(' ') : other.command).includes(pattern);
    const all = [...group.processes]
      .filter(([, other]) => matches(other))
      .map(([pid]) => pid)
      .sort((a, b) => a - b);
    const pids = flags.has('o') ? all.slice(0, 1) : flags.has('n') ? all.slice(-1) : all;
    const status = await forEachOperand(
      process,
      pids.map(String),
      async (pid) => {
        if (!kills) await process.print(`${pid}\n`);
        else if (group.processes.has(Number(pid))) sendSignal(process, Number(pid), signal);
      },
      (pid, { message }) => `killing pid ${pid} failed: ${message}`,
    );
    return pids.length > 0 ? status : 1;
  };

export const pkill: Program = createProcessMatcher(true);
export const pgrep: Program = createProcessMatcher(false);

export const timeout: Program = async (process, args) => {
  const { operands } = readOptions(args[0]?.startsWith('-') ? args.slice(0, 3) : args.slice(0, 1), 's:k:t:');
  const rest = args.slice(args.indexOf(operands[0] ?? '') + 1);
  const child = process.fork({ argv: rest });
  if (!isBusybox(process)) forwardSignals(process, child);
  let timedOut = false;
  const cancel = process.sim.after(micros((parseSeconds(operands[0] ?? '0') ?? 0) * 1_000_000), () => {
    timedOut = true;
    child.signal(15);
  });
  const status = await child.run();
  cancel();
  if (!timedOut) return status;
  return isBusybox(process) ? 143 : 124;
};

function forwardSignals(process: LinuxProcess, child: LinuxProcess): void {
  for (const signal of SERVER_STOP_SIGNALS) process.handlers.set(signal, () => child.signal(signal));
}

/**
 * A minimal init program. It runs as PID 1, starts the command as its child, and forwards stop signals to it.
 */
export const tini: Program = (process, args) => {
  const child = process.fork({ argv: args.slice(args.findIndex((argument) => !argument.startsWith('-'))) });
  forwardSignals(process, child);
  return child.run();
};

/** Replaces this process with the given command. The priority is ignored. */
export const nice: Program = (process, args) => process.exec(args.slice(args[0] === '-n' ? 2 : 0));

export const time: Program = async (process, args) => {
  const began = process.sim.now;
  const status = await process.fork({ argv: args }).run();
  const span = ((process.sim.now - began) / 1_000_000).toFixed(2);
  await process.printError(`real\t0m ${span}s\nuser\t0m 0.00s\nsys\t0m 0.00s`);
  return status;
};

const WATCH_SECONDS_MIN = 0.1;

/**
 * Reruns a command forever, and prints each run's output in one write, under a heading. The book's terminal
 * shows only the latest output.
 */
export const watch: Program = async (process, args) => {
  const words = [...args];
  let interval = '2';
  while (words[0]?.startsWith('-')) {
    const [, value] = /^(?:-d?n|--interval=?)(.*)$/.exec(words.shift() ?? '') ?? [];
    if (value !== undefined) interval = value || (words.shift() ?? '');
  }
  const every = Math.max(WATCH_SECONDS_MIN, parseSeconds(interval) ?? 2);
  const command = words.join(' ');
  if (!command) return process.fail('Usage: watch [-n SECONDS] COMMAND');
  for (;;) {
    const frame = new StringOutput();
    await process.fork({ argv: ['sh', '-c', command], output: frame, errors: frame }).run();
    await process.print(`Every ${every.toFixed(1)}s: ${command}\n\n${frame.text}`);
    await process.sleep(Math.round(every * 1_000_000) as Micros);
  }
};

export const free: Program = (process, args) => {
  const { flags } = readOptions(args, 'bkmgh');
  const divisor = flags.has('g') ? 1_048_576 : flags.has('m') ? 1_024 : flags.has('b') ? 1 / 1_024 : 1;
  const readable = (size: number): string =>
    size >= 1_048_576 ? `${(size / 1_048_576).toFixed(1)}Gi` : size > 0 ? `${size / 1_024}Mi` : '0B';
  const row = (name: string, cells: readonly string[]): string =>
    `${name.padEnd(7)}${cells.map((cell) => cell.padStart(12)).join('')}\n`;
  const shown = (...kibibytes: number[]): string[] =>
    kibibytes.map((size) => (flags.has('h') ? readable(size) : String(Math.floor(size / divisor))));
  return process.finish(
    row('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']) +
      row('Mem:', shown(16_384_000, 2_097_152, 12_582_912, 10_240, 1_703_936, 14_286_848)) +
      row('Swap:', shown(0, 0, 0)),
  );
};

export const uptime: Program = (process) =>
  process.finish(
    ` ${formatDate(process.sim.now, '%T')} up 12 min,  0 users,  load average: 0.08, 0.03, 0.01\n`,
  );

/** Runs its arguments as a command, as the same user. Options and variables can come first. */
export const sudo: Program = (process, args) => {
  const start = args.findIndex((word, at) => !word.startsWith('-') && args[at - 1] !== '-u');
  if (start < 0) return 0;
  const command = args.slice(start);
  return process.fork({ argv: command[0]?.includes('=') ? ['env', ...command] : command }).run();
};

export const nproc: Program = (process) => process.finish('4\n');
export const arch: Program = (process) => process.finish('x86_64\n');
export const tty: Program = (process, args) => {
  const name = process.isTerminal(0) && process.terminal?.name;
  const status = name ? 0 : 1;
  if (args.some((argument) => ['-s', '--silent', '--quiet'].includes(argument))) return status;
  return process.finish(name ? `/dev/${name}\n` : 'not a tty\n', status);
};
export const clear: Program = () => 0;

export { nice as nohup, pgrep as pidof, pkill as killall };
