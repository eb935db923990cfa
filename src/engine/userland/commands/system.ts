/** Programs about processes, users, time and the machine. Source: POSIX.1-2024, busybox 1.37. */
import { permit } from '../../linux/credentials.ts';
import { Errno } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { signalNames, signalNumber } from '../../linux/signals.ts';
import { type Micros, micros } from '../../sim/time.ts';
import { readOptions, UsageError } from '../options.ts';
import { forEachOperand, isBusybox, joined, type Program, reportErrno } from '../program.ts';
import { formatDate } from './dates.ts';
import { userName } from './files.ts';

const date: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'uRId:r:s:');
  if (flags.has('s')) {
    const words = ({ message }: Errno): string =>
      `${isBusybox(process) ? "can't" : 'cannot'} set date: ${message}`;
    if (await reportErrno(process, () => permit(process.user, 'clock_settime', 'SYS_TIME'), words)) return 1;
    throw new UsageError("the kernel would allow this, but this page's clock can't be set");
  }
  const format = operands[0]?.startsWith('+')
    ? operands[0].slice(1)
    : args.includes('-R')
      ? '%a, %d %b %Y %T %z'
      : '%a %b %e %H:%M:%S UTC %Y';
  await process.print(`${formatDate(process.group.now, format)}\n`);
  return 0;
};

const units: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

/** `30`, `1.5`, `2m`; undefined if it isn't a time. */
export function seconds(text: string): number | undefined {
  const [whole, count, unit = ''] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(text) ?? [];
  return whole === undefined ? undefined : Number(count) * (units[unit] ?? 1);
}

const sleep: Program = async (process, args) => {
  if (args.length === 0) {
    await process.complain('sleep: missing operand');
    return 1;
  }
  if (/^inf/.test(args[0] ?? '')) return process.wait('a signal', () => {});
  let total = 0;
  for (const text of args) {
    const span = seconds(text);
    if (span === undefined) {
      await process.complain(`sleep: invalid number '${text}'`);
      return 1;
    }
    total += span;
  }
  await process.sleep(micros(Math.round(total * 1_000_000)));
  return 0;
};

const env: Program = async (process, args) => {
  const environment = new Map(args[0] === '-i' ? [] : process.environment);
  const rest = args.filter((argument) => argument !== '-i');
  while (/^\w+=/.test(rest[0] ?? '')) {
    const [name = '', value = ''] = (rest.shift() as string).split(/=(.*)/s);
    environment.set(name, value);
  }
  if (rest.length > 0) return process.fork({ argv: rest, environment }).run();
  await process.print(joined([...environment].map((pair) => pair.join('='))));
  return 0;
};

const printenv: Program = async (process, args) => {
  if (args.length === 0) return env(process, []);
  let status = 0;
  for (const name of args) {
    const value = process.environment.get(name);
    if (value === undefined) status = 1;
    else await process.print(`${value}\n`);
  }
  return status;
};

const id: Program = async (process, args) => {
  const { flags } = readOptions(args, 'ugnG');
  const { appearsAs } = process.user;
  const { uid, gid, groups } =
    appearsAs === undefined ? process.user : { uid: appearsAs, gid: appearsAs, groups: [] };
  // The kernel keeps them in order.
  const all = [...new Set([gid, ...groups])].sort((a, b) => a - b);
  const named = (number: number): string =>
    userName(number) === String(number) ? String(number) : `${number}(${userName(number)})`;
  const show = (number: number): string => (flags.has('n') ? userName(number) : String(number));
  if (flags.has('u')) await process.print(`${show(uid)}\n`);
  else if (flags.has('g')) await process.print(`${show(gid)}\n`);
  else if (flags.has('G')) await process.print(`${all.map(show).join(' ')}\n`);
  else await process.print(`uid=${named(uid)} gid=${named(gid)} groups=${all.map(named).join(',')}\n`);
  return 0;
};

const whoami: Program = async (process) => {
  const name = userName(process.user.appearsAs ?? process.user.uid);
  if (name === String(process.user.uid)) {
    await process.complain(`whoami: unknown uid ${name}`);
    return 1;
  }
  await process.print(`${name}\n`);
  return 0;
};

const uname: Program = async (process, args) => {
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
  await process.print(`${shown.map(([, text]) => text).join(' ')}\n`);
  return 0;
};

const ps: Program = async (process, args) => {
  const { group } = process;
  const rows = [...group.processes.values()]
    .map((each) => ({
      ...each.seenBy(group),
      argv: each.argv,
      command: each.command,
      startedAt: each.startedAt,
      parent: each.parentPid(group),
    }))
    .sort((a, b) => a.pid - b.pid);
  const busybox = process.group.files.exists('/bin/busybox');
  await process.print(
    joined(
      busybox
        ? [
            'PID   USER     TIME  COMMAND',
            ...rows.map(
              (row) =>
                `${String(row.pid).padStart(5)} ${userName(row.uid).padEnd(8)}  0:00 ${row.argv.join(' ')}`,
            ),
          ]
        : args.length > 0
          ? [
              'UID          PID    PPID  C STIME TTY          TIME CMD',
              ...rows.map(
                (row) =>
                  `${userName(row.uid).padEnd(8)} ${String(row.pid).padStart(7)} ${String(row.parent).padStart(7)}  0 ${formatDate(row.startedAt, '%R')} ?        00:00:00 ${row.argv.join(' ')}`,
              ),
            ]
          : [
              '    PID TTY          TIME CMD',
              ...rows.map((row) => `${String(row.pid).padStart(7)} ?        00:00:00 ${row.command}`),
            ],
    ),
  );
  return 0;
};

export const kill: Program = async (process, args) => {
  if (args[0] === '-l') {
    await process.print(`${signalNames.map((name, index) => `${index + 1}) SIG${name}`).join('\n')}\n`);
    return 0;
  }
  const named = args[0] === '-s' ? args[1] : /^-/.test(args[0] ?? '') ? args[0]?.slice(1) : undefined;
  const pids = args[0] === '-s' ? args.slice(2) : named === undefined ? args : args.slice(1);
  const signal = signalNumber(named ?? 'TERM');
  if (signal === undefined) {
    await process.complain(`sh: bad signal name '${named}'`);
    return 1;
  }
  const status = await forEachOperand(
    process,
    pids,
    (pid) => sendSignal(process, Number(pid), signal),
    (pid, { message }) => `can't kill pid ${pid}: ${message}`,
  );
  return pids.includes(String(process.pid)) && process.killedBy ? 128 + process.killedBy : status;
};

/** Another user's process takes CAP_KILL. From inside a container, SIGKILL doesn't reach its first process. */
function sendSignal({ group, user }: LinuxProcess, pid: number, signal: number): void {
  const target = group.processes.get(pid);
  if (!target) throw new Errno('ESRCH');
  permit(user, 'kill', target.seenBy(group).uid === user.uid ? undefined : 'KILL');
  if (signal > 0 && (pid !== 1 || signal !== 9)) target.signal(signal);
}

/** `pkill`, `killall` and `pgrep`: processes by a part of their name. */
const byName =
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
    const matches = (other: LinuxProcess): boolean =>
      other !== process &&
      (args.some((argument) => /^-[a-z]*f/.test(argument)) ? other.argv.join(' ') : other.command).includes(
        pattern,
      );
    const all = [...group.processes]
      .filter(([, other]) => matches(other))
      .map(([pid]) => pid)
      .sort((a, b) => a - b);
    const found = flags.has('o') ? all.slice(0, 1) : flags.has('n') ? all.slice(-1) : all;
    const status = await forEachOperand(
      process,
      found.map(String),
      async (pid) => {
        if (!kills) await process.print(`${pid}\n`);
        else if (group.processes.has(Number(pid))) sendSignal(process, Number(pid), signal);
      },
      (pid, { message }) => `killing pid ${pid} failed: ${message}`,
    );
    return found.length > 0 ? status : 1;
  };

const timeout: Program = async (process, args) => {
  const { operands } = readOptions(args[0]?.startsWith('-') ? args.slice(0, 3) : args.slice(0, 1), 's:k:t:');
  const rest = args.slice(args.indexOf(operands[0] ?? '') + 1);
  const child = process.fork({ argv: rest });
  let late = false;
  const cancel = process.sim.after(micros((seconds(operands[0] ?? '0') ?? 0) * 1_000_000), () => {
    late = true;
    child.signal(15);
  });
  const status = await child.run();
  cancel();
  if (!late) return status;
  return process.group.files.exists('/bin/busybox') ? 143 : 124;
};

const time: Program = async (process, args) => {
  const began = process.sim.now;
  const status = await process.fork({ argv: args }).run();
  const span = ((process.sim.now - began) / 1_000_000).toFixed(2);
  await process.complain(`real\t0m ${span}s\nuser\t0m 0.00s\nsys\t0m 0.00s`);
  return status;
};

const watch: Program = async (process, args) => {
  const { flags } = readOptions(args.slice(0, args[0] === '-n' ? 2 : 0), 'n:t');
  const command = args.slice(args[0] === '-n' ? 2 : 0);
  for (;;) {
    await process.print(`Every ${Number(flags.get('n') ?? 2).toFixed(1)}s: ${command.join(' ')}\n\n`);
    await process.fork({ argv: ['sh', '-c', command.join(' ')] }).run();
    await process.sleep(((seconds(flags.get('n') ?? '2') ?? 2) * 1_000_000) as Micros);
  }
};

const free: Program = async (process) => {
  await process.print(
    '              total        used        free      shared  buff/cache   available\nMem:       16384000     2097152    12582912       10240     1703936    14286848\nSwap:             0           0           0\n',
  );
  return 0;
};

const uptime: Program = async (process) => {
  await process.print(
    ` ${formatDate(process.sim.now, '%T')} up 12 min,  0 users,  load average: 0.08, 0.03, 0.01\n`,
  );
  return 0;
};

/** Runs its arguments as a command. */
const runner: Program = (process, args) => process.fork({ argv: args }).run();

export const systemPrograms: Readonly<Record<string, Program>> = {
  date,
  sleep,
  env,
  printenv,
  id,
  whoami,
  uname,
  ps,
  kill,
  pkill: byName(true),
  killall: byName(true),
  pgrep: byName(false),
  pidof: byName(false),
  timeout,
  time,
  watch,
  free,
  uptime,
  nohup: runner,
  sudo: runner,
  nice: runner,
  nproc: async (process) => {
    await process.print('4\n');
    return 0;
  },
  arch: async (process) => {
    await process.print('x86_64\n');
    return 0;
  },
  tty: async (process) => {
    await process.print('not a tty\n');
    return 1;
  },
  clear: () => 0,
};
