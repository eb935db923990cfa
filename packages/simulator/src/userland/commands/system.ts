/** Programs about processes, users, time and the machine. Source: POSIX.1-2024, busybox 1.37. */

import { checkSystemCall } from '../../linux/credentials.ts';
import { Errno } from '../../linux/errno.ts';
import { baseName } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { SERVER_STOP_SIGNALS, signalNames, signalNumber } from '../../linux/signals.ts';
import { StringOutput } from '../../linux/streams.ts';
import { type Micros, micros } from '../../sim/time.ts';
import { UsageError } from '../options.ts';
import { cannot, forEachOperand, isBusybox, joinLines, type Program, reportErrno } from '../program.ts';
import { posixToRegexSource } from '../shell/patterns.ts';
import { parseFlags, readOptions } from '../simulated-flags.ts';
import { findAccount, groupName, userName } from '../user-names.ts';
import { formatDate, noteTimeZone, parseSeconds } from './dates.ts';

export const date: Program = async (process, args) => {
  const { flags, operands } = readOptions('date', args);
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
  const usual = flags.has('R') ? '%a, %d %b %Y %T %z' : '%a %b %e %H:%M:%S UTC %Y';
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
  const { flags, operands, all } = readOptions('env', args);
  const environment = new Map(flags.has('i') ? [] : process.environment);
  for (const name of all('u')) environment.delete(name);
  // In `#!/usr/bin/env -S bash -e`, Linux passes on one argument, and `-S` splits it.
  if (flags.has('S')) return env(process, [...(flags.get('S')?.match(/\S+/g) ?? []), ...operands]);
  const rest = [...operands];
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
  const { flags, operands } = readOptions('id', args);
  const [asked] = operands;
  const account = asked === undefined ? undefined : findAccount(process.files, 'passwd', asked);
  if (asked && !account)
    return process.fail(isBusybox(process) ? `id: unknown user ${asked}` : `id: '${asked}': no such user`);
  const other = account?.id ?? process.user.appearsAs;
  const { uid, gid, groups } =
    other === undefined ? process.user : { uid: other, gid: account?.gid ?? other, groups: [] };
  // The kernel sorts the group ids. Only busybox's long format doesn't move the primary group to the front.
  const sorted = [gid, ...groups].sort((a, b) => a - b);
  const all = [...new Set(isBusybox(process) && !flags.has('G') ? sorted : [gid, ...sorted])];
  const isUser = flags.has('u');
  const ids = isUser ? [uid] : flags.has('g') ? [gid] : flags.has('G') && all;
  if (!ids) {
    const named = (number: number, name = groupName(process, number)): string =>
      name === String(number) ? name : `${number}(${name})`;
    return process.finish(
      `uid=${named(uid, userName(process, uid))} gid=${named(gid)} groups=${all.map((each) => named(each)).join(',')}\n`,
    );
  }
  if (!flags.has('n')) return process.finish(`${ids.join(' ')}\n`);
  const names = ids.map((number) => (isUser ? userName : groupName)(process, number));
  const nameless = ids.filter((number, at) => names[at] === String(number));
  const problem = isBusybox(process) ? 'unknown' : `cannot find name for ${isUser ? 'user' : 'group'}`;
  for (const number of nameless) await process.printError(`id: ${problem} ID ${number}`);
  return process.finish(`${names.join(' ')}\n`, Number(nameless.length > 0));
};

export const whoami: Program = async (process) => {
  const uid = process.user.appearsAs ?? process.user.uid;
  const account = findAccount(process.files, 'passwd', uid);
  if (account) return process.finish(`${account.name}\n`);
  return process.fail(
    `whoami: ${isBusybox(process) ? 'unknown uid' : 'cannot find name for user ID'} ${uid}`,
  );
};

export const uname: Program = async (process, args) => {
  const { flags } = readOptions('uname', args);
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
  const user = (each: LinuxProcess): string => userName(process, each.seenBy(group).uid).padEnd(8);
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

/** Creates a program that finds processes. `pgrep` and `pkill` take a pattern, and the others take exact names. */
const createProcessMatcher =
  (name: 'pgrep' | 'pkill' | 'pidof' | 'killall'): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions(name, args);
    const signalWord = name.includes('kill') ? operands.find((word) => /^-\w/.test(word)) : undefined;
    const signal = signalNumber(signalWord?.slice(1) ?? 'TERM');
    if (signal === undefined) throw new UsageError(`bad signal name '${signalWord?.slice(1)}'`);
    const { group } = process;
    const names = operands.filter((word) => word !== signalWord);
    if (!names[0]) throw new UsageError('no matching criteria specified');
    const source = posixToRegexSource(names[0], true);
    const matches = (other: LinuxProcess): boolean => {
      if (other === process) return false;
      if (name === 'pidof' || name === 'killall')
        return names.some((each) => baseName(each).slice(0, 15) === other.command);
      return new RegExp(flags.has('x') ? `^(?:${source})$` : source).test(
        flags.has('f') ? other.argv.join(' ') : other.command,
      );
    };
    const all = [...group.processes]
      .filter(([, other]) => matches(other))
      .map(([pid]) => pid)
      .sort((a, b) => a - b);
    const pids = flags.has('o') ? all.slice(0, 1) : flags.has('n') ? all.slice(-1) : all;
    if (name === 'pidof' && pids.length > 0) return process.finish(`${pids.join(' ')}\n`);
    const status = await forEachOperand(
      process,
      pids.map(String),
      async (pid) => {
        const other = group.processes.get(Number(pid));
        if (name === 'pgrep') await process.print(`${pid}${flags.has('l') ? ` ${other?.command}` : ''}\n`);
        else if (other) sendSignal(process, Number(pid), signal);
      },
      (pid, { message }) => `killing pid ${pid} failed: ${message}`,
    );
    return pids.length > 0 ? status : 1;
  };

export const pkill: Program = createProcessMatcher('pkill');
export const pgrep: Program = createProcessMatcher('pgrep');
export const pidof: Program = createProcessMatcher('pidof');
export const killall: Program = createProcessMatcher('killall');

export const timeout: Program = async (process, args) => {
  const { flags, operands, all } = readOptions('timeout', args);
  // Before version 1.30, busybox takes the duration after -t.
  const [duration = '', ...argv] = [...all('t'), ...operands];
  const [span, signal] = [parseSeconds(duration), signalNumber(flags.get('s') ?? 'TERM')];
  if (span === undefined) return process.fail(`timeout: invalid time interval '${duration}'`, 125);
  if (signal === undefined) return process.fail(`timeout: '${flags.get('s')}': invalid signal`, 125);
  const child = process.fork({ argv });
  if (!isBusybox(process)) forwardSignals(process, child);
  if (span === 0) return child.run();
  let timedOut = false;
  const cancel = process.sim.after(micros(Math.round(span * 1_000_000)), () => {
    timedOut = true;
    child.signal(signal);
  });
  const status = await child.run();
  cancel();
  if (!timedOut) return status;
  return isBusybox(process) || signal === 9 ? 128 + signal : 124;
};

function forwardSignals(process: LinuxProcess, child: LinuxProcess): void {
  for (const signal of SERVER_STOP_SIGNALS) process.handlers.set(signal, () => child.signal(signal));
}

/**
 * A minimal init program. It runs as PID 1, starts the command as its child, and forwards stop signals to it.
 */
export const tini: Program = (process, args) => {
  const child = process.fork({ argv: parseFlags('tini', args).operands });
  forwardSignals(process, child);
  return child.run();
};

/** Replaces this process with the given command. The priority is ignored. */
export const nice: Program = (process, args) => process.exec(parseFlags('nice', args).operands);

export const time: Program = async (process, args) => {
  const began = process.sim.now;
  const status = await process.fork({ argv: parseFlags('time', args).operands }).run();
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
  const { flags, operands } = parseFlags('watch', args);
  const every = Math.max(WATCH_SECONDS_MIN, parseSeconds(flags.get('n') ?? '2') ?? 2);
  const command = operands.join(' ');
  if (!command) return process.fail('Usage: watch [-n SECONDS] COMMAND');
  for (;;) {
    const frame = new StringOutput();
    await process.fork({ argv: ['sh', '-c', command], output: frame, errors: frame }).run();
    await process.print(`Every ${every.toFixed(1)}s: ${command}\n\n${frame.text}`);
    await process.sleep(Math.round(every * 1_000_000) as Micros);
  }
};

export const free: Program = (process, args) => {
  const { flags } = readOptions('free', args);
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
  const command = parseFlags('sudo', args).operands;
  if (command.length === 0) return 0;
  return process.fork({ argv: command[0]?.includes('=') ? ['env', ...command] : command }).run();
};

export const nproc: Program = (process) => process.finish('4\n');
export const arch: Program = (process) => process.finish('x86_64\n');
export const tty: Program = (process, args) => {
  const name = process.isTerminal(0) && process.terminal?.name;
  const status = name ? 0 : 1;
  if (parseFlags('tty', args).flags.has('s')) return status;
  return process.finish(name ? `/dev/${name}\n` : 'not a tty\n', status);
};
export const clear: Program = () => 0;

export { nice as nohup };
