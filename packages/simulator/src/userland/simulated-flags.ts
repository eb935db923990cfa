/**
 * Lists the flags that each simulated program implements or can safely ignore. Any other flag triggers a "not
 * simulated" note. The book's page "What does this cluster simulate?" shows this list.
 */
import { ownValue } from '../api/own-value.ts';
import { baseName } from '../linux/files.ts';
import type { LinuxProcess } from '../linux/process.ts';
import { type ParsedOptions, parseOptions, UsageError } from './options.ts';
import { describeUnsimulated } from './unsimulated.ts';

/** The flags in the format of `parseOptions`, keyed by space-separated names of programs and shell builtins. */
export const simulatedFlags: Readonly<Record<string, string>> = {
  'arch clear dirname nproc rev sleep sync tac uptime which whoami yes': '',
  awk: '-F: … | -v:',
  base64: '-d,-D,--decode -w,--wrap:',
  basename: '…',
  cat: '-n,--number -u | -b -e -A -E -T -t -v',
  'cd pwd': '-L | -P',
  'chmod chown': '-R,--recursive | -c -f -h -v',
  'chroot exec nohup time': '…',
  column: '-t -s:',
  command: '-v … | -V -p',
  cp: '-r,-R,--recursive -a -f -p -L | -v -i -T -n',
  curl: '-s,--silent -S,--show-error -f,--fail -L,--location -k,--insecure -v,--verbose -I,--head -i,--include -4 -X,--request: -d,--data: -H,--header: -A,--user-agent: -o,--output: -m,--max-time: -w,--write-out: --connect-timeout: --cacert: | -O -u,--user: --retry: --retry-delay: --resolve: --cert: --key: --capath: --data-raw: --data-binary: --json:',
  cut: '-d,--delimiter: -f,--fields: -c: -b: -s',
  date: '-u,--utc -R -s: | -I? -d: -r:',
  df: '-h -k -P | -m -T -a -i',
  'dmesg export getent less more printenv readonly type wait': '',
  du: '-s -k | -h -a -m -d: -c',
  env: '-i -u: -S: …',
  find: '-name: -type: -maxdepth: -print',
  free: '-b -k -m -g -h',
  'grep egrep':
    '-i,--ignore-case -v,--invert-match -n -c -q,--quiet -E -F -l -o -w -h -H -r -R -e,--regexp: -A: -B: -C: --color? --line-buffered | -m:',
  head: '-n,--lines: -c,--bytes: -q -v',
  hostname: '-f,--fqdn -i,-I',
  httpd: '-f -p: -h: | -v -c: -r: -u:',
  id: '-u -g -n -G',
  ifconfig: '-a',
  jq: '-r,--raw-output -c,--compact-output -s,--slurp -n,--null-input -e,--exit-status -S,--sort-keys -j,--join-output -M --arg --argjson | --indent:',
  'killall pidof': '',
  ln: '-s -f -n | -v',
  ls: '-l -a -A -1 -h -R -t -r -d --color? | -F -i -n -S',
  lsns: '-t,--type: -p:',
  'mapfile readarray': '-t',
  memcached: '-p,--port: -l,--listen: -m: -c: -t: -u:',
  minikube: '-n,--namespace: --url',
  mkdir: '-p,--parents | -m: -v',
  mknod: '| -m:',
  mktemp: '-d | -p: -q -t -u',
  mongod: '--port: --bind_ip: --bind_ip_all --dbpath: --quiet --version',
  mount: '-t: -o: -r',
  mv: '-f | -v -i -T -n',
  'mysql mysqladmin': '-h,--host: -P,--port: -e,--execute: | -u,--user: -p,--password?',
  mysqld: '--port: --bind-address: --datadir: --character-set-server: --collation-server: --version',
  nc: '-v -z -n -l -k -4 -w: -p: -s: | -u -6 -e:',
  netstat: '-t -u -l -n -a -p',
  'nginx nginx-debug': '-v -t -T -g: -s: -c:',
  nice: '… | -n:',
  nl: '-b:',
  perl: '-e,-E: -l -w -M: …',
  pg_isready: '-h,--host: -p,--port: -U,--username: -d,--dbname:',
  'pgrep pkill': '-f -x -n -o -l',
  ping: '-c: -W: -4 | -w: -i: -q -6',
  postgres: '-c: -p: -h: -D: -V,--version',
  ps: '-e -A -f -w',
  psql: '-h,--host: -p,--port: -c,--command: | -U,--username: -d,--dbname:',
  read: '-r -s -a: -p:',
  'readlink realpath': '-f -e -n',
  'redis-cli': '-h: -p: … | -a: -n:',
  'redis-server': '--port: --bind: --protected-mode: --loglevel: -v,--version',
  rm: '-r,-R,--recursive -f,--force | -i -v',
  rmdir: '| -p',
  sed: '-n,--quiet -E,-r -i,--in-place? -e,--expression:',
  seq: '-s: | -w',
  sort: '-n -r -u -k: -t: | -h -V',
  ss: '-t,--tcp -u,--udp -l,--listening -n,--numeric -a,--all -p,--processes -H -4 | -e -s -x -6',
  ssh: '-S: -l: -q -t -T … | -i: -o: -D: -F: -J: -L: -R: -p:',
  stat: '-c,--format: -L -f',
  stress: '-c,--cpu: -m,--vm: -t,--timeout: --vm-bytes: --vm-hang: --vm-keep | -i,--io: -d: -v',
  sudo: '-E -H -i -n -s … | -u:',
  sysctl: '-w -n -a -q',
  tail: '-n,--lines: -c,--bytes: -f,--follow -F -q -v',
  tar: '-c -x -t -v -m -o,--no-same-owner -p --no-same-permissions -f: -C: | -z -j -J',
  tee: '-a,--append',
  timeout: '-s,--signal: … | -k: -t:',
  'tini dumb-init': '-s … | -g -v -w',
  touch: '-a -m -c | -d: -t: -r:',
  tr: '-d -s -c,-C …',
  tty: '-s,--silent,--quiet',
  umount: '-l -f',
  uname: '-a -s -n -r -v -m -o | -p -i',
  uniq: '-c -d -u',
  unset: '-f -v',
  unshare: '-U,--user -r,--map-root-user -u,--uts -m,--mount -i,--ipc -p,--pid -n,--net -f,--fork …',
  watch: '-n,--interval: … | -d',
  wc: '-l,--lines -w,--words -m -c,--bytes',
  wget: '-q,--quiet -O,--output-document: -T,--timeout: -t,--tries: -U: --spider --post-data: --header: --no-check-certificate | -S -c -P: --ca-certificate:',
  xargs: '-n: -I: -L: -0 -r,--no-run-if-empty … | -t',
};

const specs = new Map(
  Object.entries(simulatedFlags).flatMap(([names, spec]) =>
    names.split(' ').map((name) => [name, spec] as const),
  ),
);

const NUMBER = /^-[\d.]+$/;
const SIGNAL = /^-(\d+|[A-Z]{3,}\d?)$/;

/** The words that look like flags, but that a program reads as operands, as in `chmod -x` and `head -5`. */
const dashOperands: Readonly<Record<string, RegExp>> = {
  chmod: /^-[rwxXst]/,
  find: /^-\d/,
  head: NUMBER,
  killall: SIGNAL,
  pkill: SIGNAL,
  seq: NUMBER,
  tail: NUMBER,
};

/** Parses a program's arguments, and skips the flags that aren't in the table. */
export const parseFlags = (program: string, args: readonly string[]): ParsedOptions =>
  parseOptions(args, specs.get(program) ?? '', ownValue(dashOperands, program));

/** Like `parseFlags`, but throws a UsageError for a short flag that isn't in the table. */
export function readOptions(program: string, args: readonly string[]): ParsedOptions {
  const options = parseFlags(program, args);
  if (options.unknown) throw new UsageError(describeUnsimulated(`The flag ${options.unknown}`));
  return options;
}

/** Adds a note for each flag that isn't simulated. A program that isn't in the table checks its own arguments. */
export function noteUnsimulatedFlags(
  process: LinuxProcess,
  program: string = baseName(process.name),
  args: readonly string[] = process.argv.slice(1),
): void {
  if (!specs.has(program)) return;
  const { unsimulated, flags } = parseFlags(program, args);
  for (const flag of unsimulated) noteUnsimulatedUse(process, `the flag ${flag} of ${program}`);
  if (flags.get('color') === 'always') noteUnsimulatedUse(process, `colors in ${program}`);
}

export const noteUnsimulatedUse = (process: LinuxProcess, what: string): void =>
  process.notSimulated(what, 'A real one may behave differently.');
