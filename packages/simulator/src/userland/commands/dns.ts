/** DNS lookup commands: nslookup, dig, host and getent. Source: busybox 1.35, bind 9.18, glibc's getent. */
import { type DnsRecord, isIpv4, type RecordType, reverseName } from '../../api/dns.ts';
import type { DnsResult } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../options.ts';
import { isBusybox, joinLines, type Program } from '../program.ts';

/** For each type of record, what nslookup and host print between its name and its value. */
const phrases: Readonly<Record<RecordType, readonly [nslookup: string, host: string]>> = {
  A: ['', 'has address'],
  AAAA: ['has AAAA address', 'has IPv6 address'],
  CNAME: ['canonical name =', 'is an alias for'],
  MX: ['mail exchanger =', 'mail is handled by'],
  PTR: ['name =', 'domain name pointer'],
  SRV: ['service =', 'has SRV record'],
  TXT: ['text =', 'descriptive text'],
};

/** Sends a DNS query. If `name` is an IP address, does a reverse (PTR) lookup. */
async function queryDns(
  process: LinuxProcess,
  name: string,
  asked = 'A',
  server?: string,
): Promise<DnsResult> {
  const type = asked.toUpperCase() as RecordType;
  if (!Object.hasOwn(phrases, type)) throw new UsageError(`this cluster doesn't simulate ${type} records`);
  if (!process.network.ask) throw new UsageError("this machine can't reach the cluster's DNS");
  const question = isIpv4(name) ? ({ name: `${reverseName(name)}.`, type: 'PTR' } as const) : { name, type };
  const result = await process.network.ask({ ...question, server }, process.wait);
  if (type !== 'A' && result.status === 'NOERROR' && !/\.(local|arpa)$/.test(result.name))
    process.notSimulated(`${type} records outside the cluster`, 'Those names only have an address here.');
  return result;
}

function noteUnknownFlags(process: LinuxProcess, flags: readonly string[], known: RegExp): void {
  for (const flag of flags)
    if (!known.test(flag)) process.notSimulated(`the flag ${flag} of ${process.name}`);
}

export const nslookup: Program = async (process, args) => {
  const typeFlag = /^-(?:type|ty|q|query|querytype)=(.*)/;
  const flags = args.filter((argument) => argument.startsWith('-'));
  noteUnknownFlags(process, flags, typeFlag);
  const type = flags.flatMap((flag) => typeFlag.exec(flag)?.[1] ?? []).at(-1);
  const [asked = '', serverArgument] = args.filter((argument) => !flags.includes(argument));
  const { server, name, status, records } = await queryDns(process, asked, type, serverArgument);
  if (status === 'timeout')
    return process.finish(';; connection timed out; no servers could be reached\n\n', 1);
  if (isNewBusybox(process) && asked.includes('.') && name.startsWith(`${asked}.`))
    process.notSimulated(
      "the limits of busybox's nslookup",
      `Since 1.29, the real one doesn't add a domain to a name with a dot, so it wouldn't find ${asked}.`,
    );
  await process.print(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
  if (status === 'NXDOMAIN') return process.finish(`** server can't find ${name}: NXDOMAIN\n\n`, 1);
  const line = ({ name, type, value }: DnsRecord): string =>
    type === 'A'
      ? `Name:\t${name}\nAddress: ${value}`
      : `${name}\t${phrases[type][0]} ${isBusybox(process) ? value.replace(/\.$/, '') : value}`;
  return process.finish(`${joinLines(records.map(line)) || `*** Can't find ${name}: No answer\n`}\n`);
};

const isNewBusybox = (process: LinuxProcess): boolean =>
  isBusybox(process) && !/^1\.2[0-8]\b/.test(process.group.image.tag);

/** The `dig` command. Unlike nslookup, it only tries the search domains if `+search` is given. */
export const dig: Program = async (process, args) => {
  noteUnknownFlags(
    process,
    args.filter((word) => /^[-+]/.test(word)),
    /^(-[xt4]|\+(short|search|noall|answer))$/,
  );
  const words = args.filter((word) => !/^[-+@]/.test(word) && !/^in$/i.test(word));
  const type = words.find((word) => /^(a|aaaa|any|axfr|caa|cname|mx|ns|ptr|soa|srv|txt)$/i.test(word));
  const asked = words.find((word) => word !== type) ?? '';
  const isReverse = args.includes('-x');
  const wanted =
    isReverse || (args.includes('+search') && !isIpv4(asked)) ? asked : asked.replace(/\.?$/, '.');
  const serverArgument = args.find((word) => word.startsWith('@'))?.slice(1);
  const { server, name, status, records } = await queryDns(process, wanted, type, serverArgument);
  if (status === 'timeout')
    return process.finish(
      `;; communications error to ${server}#53: timed out\n;; no servers could be reached\n`,
      9,
    );
  if (args.includes('+short')) return process.finish(joinLines(records.map(({ value }) => value)));
  const answers = joinLines(records.map(({ name, type, value }) => `${name}.\t30\tIN\t${type}\t${value}`));
  if (args.includes('+noall')) return process.finish(args.includes('+answer') ? answers : '');
  const question = `;${name}.\tIN\t${isReverse ? 'PTR' : (type?.toUpperCase() ?? 'A')}`;
  return process.finish(
    `\n; <<>> DiG 9.20.15 <<>> ${args.join(' ')}\n;; global options: +cmd\n;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${status}, id: 21524\n;; flags: qr aa rd; QUERY: 1, ANSWER: ${records.length}, AUTHORITY: 0, ADDITIONAL: 1\n\n;; QUESTION SECTION:\n${question}\n\n${answers && `;; ANSWER SECTION:\n${answers}\n`};; SERVER: ${server}#53(${server}) (UDP)\n\n`,
  );
};

export const host: Program = async (process, args) => {
  noteUnknownFlags(
    process,
    args.filter((word) => word.startsWith('-')),
    /^-[t4]$/,
  );
  const type = args.find((_, at) => args[at - 1] === '-t');
  const [asked = '', server] = args.filter((word, at) => !word.startsWith('-') && args[at - 1] !== '-t');
  const { name, status, records } = await queryDns(process, asked, type, server);
  if (status === 'timeout') return process.finish(';; no servers could be reached\n', 1);
  if (status === 'NXDOMAIN')
    return process.finish(`Host ${name}${isIpv4(asked) ? '.' : ''} not found: 3(NXDOMAIN)\n`, 1);
  const lines = records.map(({ name, type, value }) => `${name} ${phrases[type][1]} ${value}`);
  return process.finish(joinLines(lines) || (type ? `${name} has no ${type.toUpperCase()} record\n` : ''));
};

export const getent: Program = async (process, [database, name = '']) => {
  if (database !== 'hosts' || !name || isIpv4(name))
    throw new UsageError('this cluster only simulates `getent hosts NAME`');
  const resolved = await process.network.resolve(name, process.wait);
  const lines = resolved?.addresses.map((address) => `${address.padEnd(15)} ${resolved.name}`) ?? [];
  return process.finish(joinLines(lines), lines.length > 0 ? 0 : 2);
};
