/**
 * Lists the flags that each simulated program implements or can safely ignore. Any other flag triggers a "not
 * simulated" note. The book's page "What does this cluster simulate?" shows this list.
 */
import { baseName } from '../linux/files.ts';
import type { LinuxProcess } from '../linux/process.ts';

/**
 * The supported flags, keyed by space-separated program names. `:` marks a flag that takes a value. `…` means
 * that the flags end at the first operand, because a command follows.
 */
export const simulatedFlags: Readonly<Record<string, string>> = {
  awk: '-F:',
  base64: '-d -D -w: --decode',
  cat: '-n -u',
  'cp mv': '-r -R -a -f -p -L',
  curl: '-s -S -f -L -k -v -I -i -4 -X: -d: -H: -A: -o: -m: -w: --silent --show-error --fail --location --insecure --verbose --head --request: --data: --header: --user-agent: --output: --max-time: --connect-timeout: --write-out: --cacert:',
  cut: '-d: -f: -c: -b:',
  date: '-u -R -s:',
  df: '-h -k -P',
  du: '-s -k',
  find: '-name: -type: -maxdepth: -print',
  free: '-b -k -m -g -h',
  'grep egrep': '-i -v -n -c -q -E -F -l -o -w -h -H -r -R -e: -A: -B: -C: --color --line-buffered',
  head: '-n: -c: -q',
  hostname: '-f -i -I --fqdn',
  httpd: '-f -p: -h:',
  id: '-u -g -n -G',
  ln: '-s -f -n',
  ls: '-l -a -A -1 -h -R -t -r -d --color',
  memcached: '-p: -l: -m: -c: -t: -u: --port: --listen:',
  mkdir: '-p',
  mongod: '--port: --bind_ip: --bind_ip_all --dbpath: --quiet --version',
  mysqld: '--port: --bind-address: --datadir: --character-set-server: --collation-server: --version',
  nc: '-v -z -n -l -k -4 -w: -p: -s:',
  netstat: '-t -u -l -n -a -p',
  'nginx nginx-debug': '-v -t -T -g: -s: -c:',
  ping: '-c: -W: -4',
  postgres: '-c: -p: -h: -D: -V --version',
  ps: '-e -A -f -w',
  'redis-cli': '-h: -p:',
  'redis-server': '--port: --bind: --protected-mode: --loglevel: -v --version',
  rm: '-r -R -f',
  sed: '-n -E -r -i -e: --in-place',
  seq: '-s:',
  sort: '-n -r -u -k: -t:',
  ss: '-t -u -l -n -a -p -H -4 --tcp --udp --listening --numeric --all --processes',
  stress: '-c: -m: -t: --cpu: --vm: --vm-bytes: --vm-hang: --vm-keep --timeout:',
  tail: '-n: -c: -f -F -q',
  timeout: '…',
  touch: '-a -m',
  tr: '-d -s -c -C',
  uniq: '-c -d -u',
  wc: '-l -w -c',
  wget: '-q -O: -T: -t: --quiet --spider --timeout: --tries: --post-data: --header: --output-document: --no-check-certificate',
  xargs: '-n: -I: -L: -0 -r …',
};

export function noteUnsimulatedFlags(process: LinuxProcess, args: readonly string[]): void {
  const program = baseName(process.name);
  const [, list] = Object.entries(simulatedFlags).find(([names]) => names.split(' ').includes(program)) ?? [];
  if (list === undefined) return;
  // What follows sed's -i is a suffix for the backup.
  const words = program === 'sed' ? args.map((word) => word.replace(/^(-[nEr]*i).+/, '$1')) : args;
  for (const flag of findUnknownFlags(words, list.split(' '))) noteUnsimulatedFlag(process, flag);
}

export const noteUnsimulatedFlag = (process: LinuxProcess, flag: string): void =>
  process.notSimulated(`the flag ${flag} of ${baseName(process.name)}`, 'A real one may behave differently.');

function findUnknownFlags(args: readonly string[], known: readonly string[]): string[] {
  // Whether the program has long flags with one dash, like `find -name`. Otherwise, each letter in `-qO` is a
  // flag.
  const hasWords = known.some((flag) => /^-\w\w/.test(flag));
  const others: string[] = [];
  for (let at = 0; at < args.length && args[at] !== '--'; at++) {
    const argument = args[at] as string;
    if (!/^--?[A-Za-z]/.test(argument)) {
      if (known.includes('…')) break;
      continue;
    }
    const [word = ''] = argument.split('=');
    const flags =
      hasWords || word.startsWith('--') ? [word] : [...argument.slice(1)].map((each) => `-${each}`);
    const valued = flags.findIndex((flag) => known.includes(`${flag}:`));
    const other = flags.slice(0, valued < 0 ? undefined : valued).find((flag) => !known.includes(flag));
    if (other) others.push(other);
    if (valued === flags.length - 1 && word === argument) at++;
  }
  return others;
}
