/** journalctl, which filters and prints a node's journal. Source: journalctl(1) and systemd.time(7), systemd 257. */
import type { LinuxProcess } from '../../linux/process.ts';
import { EPOCH_SECONDS, type Micros, micros, parseRfc3339, rfc3339Micro, seconds } from '../../sim/time.ts';
import { formatDate } from '../../userland/commands/dates.ts';
import { UsageError } from '../../userland/options.ts';
import { joinLines } from '../../userland/program.ts';
import { describeUnsimulated } from '../../userland/unsimulated.ts';
import { type Node, nodeNameOf } from '../tasks/task.ts';
import { buildJournal, formatJournalEntry, type JournalEntry, priorities } from './journal.ts';
import { parseInteger, parseRegExp, readToolFlags, type ToolFlags, takeLast } from './tool-flags.ts';
import { findUnits } from './unit-status.ts';

const FLAGS =
  'unit,u: identifier,t: priority,p: grep,g: since,S: until,U: boot,b? dmesg,k lines,n? follow,f pager-end,e reverse,r output,o: quiet,q no-tail catalog,x full,l all,a no-pager utc system';

export async function journalctl(
  node: Node,
  process: LinuxProcess,
  args: readonly string[],
): Promise<number> {
  const flags = readToolFlags(withTimesJoined(args), FLAGS);
  const matches = buildFilter(flags, node.sim.now);
  const format = createFormatter(node, flags.get('output') ?? 'short');
  const entries = (): JournalEntry[] => buildJournal(node).filter(matches);
  let seenEntries = entries();
  const lines = takeLast(seenEntries, lineCount(flags)).map(format);
  if (flags.has('reverse')) lines.reverse();
  if (!flags.has('follow'))
    return process.finish(joinLines(lines) || (flags.has('quiet') ? '' : '-- No entries --\n'));
  await process.print(joinLines(lines));
  for (;;) {
    await process.sleep('1s');
    const { length } = seenEntries;
    seenEntries = entries();
    await process.print(joinLines(seenEntries.slice(length).map(format)));
  }
}

/**
 * Rejoins the words of a `--since` or `--until` value, because ssh drops the quotes in `ssh node-1 journalctl
 * --since "5 min ago"`. The real journalctl doesn't do this.
 */
function withTimesJoined(args: readonly string[]): string[] {
  const words: string[] = [];
  for (const word of args) {
    const isInTime =
      /^(-[SU]|--since|--until)$/.test(words.at(-2) ?? '') || /^--(since|until)=/.test(words.at(-1) ?? '');
    words.push(isInTime && !word.startsWith('-') ? `${words.pop()} ${word}` : word);
  }
  return words;
}

function lineCount(flags: ToolFlags): number {
  const lines = flags.get('lines');
  if (lines === 'all' || flags.has('no-tail')) return Number.POSITIVE_INFINITY;
  if (lines !== undefined) return parseInteger(lines || '10');
  if (flags.has('follow') && !flags.has('since')) return 10;
  return flags.has('pager-end') ? 1_000 : Number.POSITIVE_INFINITY;
}

function buildFilter(flags: ToolFlags, now: Micros): (entry: JournalEntry) => boolean {
  const [operand] = flags.operands;
  if (operand?.includes('='))
    throw new UsageError(`${describeUnsimulated('Matching by field')} Use -u or -t.`);
  if (operand) throw new UsageError(`Failed to add match '${operand}': Invalid argument`);
  // Only one boot is simulated, so it's both the first (`-b 1`) and the latest (`-b 0`).
  if (!['', '0', '-0', '1', 'all'].includes(flags.get('boot') ?? ''))
    throw new UsageError(describeUnsimulated('The journal of another boot'));
  const wanted = flags.all('unit').flatMap(findUnits);
  const programs = flags.has('dmesg') ? ['kernel'] : flags.all('identifier');
  const since = parseTime(flags.get('since'), now) ?? 0;
  const until = parseTime(flags.get('until'), now) ?? Number.POSITIVE_INFINITY;
  const allowed = parsePriorities(flags.get('priority') ?? 'debug');
  const grep = flags.get('grep') ?? '';
  const pattern = parseRegExp(grep, grep === grep.toLowerCase() ? 'i' : '');
  return ({ at, unit = '', program, priority, message }) =>
    (!flags.has('unit') || wanted.includes(unit)) &&
    (programs.length === 0 || programs.includes(program)) &&
    at >= since &&
    at <= until &&
    allowed.includes(priority) &&
    pattern.test(message);
}

/**
 * Parses `--priority`. A level such as `err` or `3` includes all more urgent levels. `err..info` is a range.
 */
function parsePriorities(text: string): readonly string[] {
  const levels = text
    .split('..')
    .map((level) => priorities.findIndex((name, index) => level === name || level === String(index)));
  if (levels.includes(-1)) throw new UsageError(`Unknown log level ${text}`);
  return priorities.slice(levels.length > 1 ? Math.min(...levels) : 0, Math.max(...levels) + 1);
}

const SPAN =
  /(\d+(?:\.\d+)?) *(s(?:ec(?:ond)?s?)?|m(?:in(?:ute)?s?)?|h(?:r|ours?)?|d(?:ays?)?|w(?:eeks?)?)(?![a-z]) */g;
const secondsPer: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, w: 604_800 };
const daysFromToday: ReadonlyMap<string, number> = new Map([
  ['yesterday', -1],
  ['today', 0],
  ['tomorrow', 1],
]);

/** Parses a time such as `5 min ago`, `-1h30m`, `now`, `today`, `21:30` or `2026-11-23 21:30:00`. */
function parseTime(text: string | undefined, now: Micros): Micros | undefined {
  if (text === undefined) return undefined;
  if (text === 'now') return now;
  const span = (/^-(.+)$/.exec(text) ?? /^(.+) ago$/.exec(text))?.[1];
  if (span?.replace(SPAN, '') === '') {
    const parts = [...span.matchAll(SPAN)].map(
      ([, count, unit = '']) => Number(count) * (secondsPer[unit.charAt(0)] ?? 0),
    );
    return micros(now - seconds(parts.reduce((sum, part) => sum + part)));
  }
  const days = daysFromToday.get(text);
  const parts = /^(\d{4}-\d\d-\d\d)?[ T]?(?:(\d\d?:\d\d)(:\d\d)?)?(?:Z| UTC)?$/.exec(
    days === undefined ? text : '',
  );
  const [, date = formatDate(now, '%F'), time = '00:00', second = ':00'] = parts ?? [];
  const unix = parts && parseRfc3339(`${date}T${time.padStart(5, '0')}${second}Z`);
  if (!unix) throw new UsageError(`Failed to parse timestamp: ${text}`);
  return seconds(unix - EPOCH_SECONDS + (days ?? 0) * 86_400);
}

function createFormatter(node: Node, name: string): (entry: JournalEntry) => string {
  const fieldsOf = ({ at, unit, program, pid, priority, message }: JournalEntry): object => ({
    __REALTIME_TIMESTAMP: String(EPOCH_SECONDS * 1e6 + at),
    _HOSTNAME: nodeNameOf(node),
    ...(unit && { [pid === 1 ? 'UNIT' : '_SYSTEMD_UNIT']: `${unit}.service`, _PID: String(pid) }),
    SYSLOG_IDENTIFIER: program,
    PRIORITY: String(priorities.indexOf(priority)),
    MESSAGE: message,
  });
  const dated = (format: string) => (entry: JournalEntry) => {
    const fraction = rfc3339Micro(entry.at).slice(-7, -1);
    return formatJournalEntry(node, entry, formatDate(entry.at, format.replace('%N', fraction)));
  };
  const formats = new Map<string, (entry: JournalEntry) => string>([
    ['short', (entry) => formatJournalEntry(node, entry)],
    ['short-precise', dated('%b %d %T.%N')],
    ['short-iso', dated('%FT%T+00:00')],
    ['short-full', dated('%a %F %T %Z')],
    ['cat', ({ message }) => message],
    ['json', (entry) => JSON.stringify(fieldsOf(entry))],
    ['json-pretty', (entry) => JSON.stringify(fieldsOf(entry), null, '\t')],
  ]);
  const format = formats.get(name);
  if (format) return format;
  throw new UsageError(
    `${describeUnsimulated(`The format ${name}`)} Use one of ${[...formats.keys()].join(', ')}.`,
  );
}
