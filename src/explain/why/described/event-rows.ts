/** Reads the rows that `kubectl describe`, `kubectl get events` and `kubectl events` print, in old versions too. */
import { isFromKarpenter, messageStart } from '../messages/scheduler.ts';

export interface EventRow {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  /** The seconds since the event last occurred. */
  readonly age?: number | undefined;
  /** The component that reported the event. */
  readonly from?: string | undefined;
  readonly fieldPath?: string | undefined;
  /**
   * The involved object's kind. Like `name` and `namespace`, it's only in listings that cover several
   * objects.
   */
  readonly kind?: string | undefined;
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

/**
 * Matches an event row by its type and reason, which are adjacent in every format. Also captures the text
 * before and after them.
 */
const row = /^(.{0,250}?)\b(Normal|Warning):? +([A-Z][a-z]+[A-Za-z]*):?(?: +(.*)|$)/;
const AGE = String.raw`(?:(?:\d+[smhdy])+|<unknown>|<invalid>)`;
const ageColumn = new RegExp(String.raw`^(${AGE})?(?: ?\(x\d+ over ?${AGE}?\))?(?: +|$)`);
const objectColumn = /^([A-Za-z]+)\/([a-z\d][\w.:-]*) +|^(Pod|Node|ReplicaSet|Deployment) {2,}/;
const fieldPathColumn = /^(spec\.\w+\{.*?\}):? +/;
/**
 * Matches the From column: a known component's name, or any name followed by two spaces. Pasting may collapse
 * those spaces.
 */
const fromColumn =
  /^([\w./-]*(?:scheduler|kubelet|karpenter|controller|autoscaler|multus)[\w./-]*)(?:, \S+)? +|^([a-z][\w./-]*)(?:, \S+)? {2,}/;
/** Matches the trailing columns of `-o wide`: the time first seen, the count and the event's name. */
const wideColumns = new RegExp(String.raw` ${AGE} +\d+ +\S+\.[\da-f]{16}$`);

const unitSeconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, y: 31_536_000 };

export const isEventRow = (line: string): boolean => row.test(line);

/** The events in these lines, with the latest one last. */
export function parseEventRows(lines: readonly string[]): EventRow[] {
  const rows = lines.flatMap((line) => parseEventRow(line) ?? []);
  return rows.every(({ age }) => age !== undefined) ? rows.sort((a, b) => (b.age ?? 0) - (a.age ?? 0)) : rows;
}

function parseEventRow(line: string): EventRow | undefined {
  const [, before = '', type, reason, after = ''] = row.exec(line.replaceAll(' | ', '   ').trim()) ?? [];
  if (!type || !reason) return undefined;
  let rest = after;
  const consume = (column: RegExp): (string | undefined)[] => {
    const [whole = '', ...groups] = column.exec(rest) ?? [];
    rest = rest.slice(whole.length);
    return groups;
  };
  const cells = before
    .replace(/\(x\d+ over .*?\)/, '')
    .trim()
    .split(/ +/);
  const ages = cells.filter((cell) => /^(?:\d+[smhdy])+$/.test(cell)).map(secondsOf);
  const [age] = consume(ageColumn);
  const [kind, name, kindAlone] = consume(objectColumn);
  const [subobject] = consume(fieldPathColumn);
  const [component, otherComponent] = consume(fromColumn);
  const [fieldPath = subobject] = consume(fieldPathColumn);
  return {
    type,
    reason,
    message: rest.replace(wideColumns, '').replace(/\s+/g, ' ').replace(/ \|$/, '').trim(),
    age: age && /^\d/.test(age) ? secondsOf(age) : ages.length > 0 ? Math.min(...ages) : undefined,
    from: component ?? otherComponent,
    fieldPath,
    kind: kind ?? kindAlone,
    name,
    namespace: name && /^[a-z][a-z\d-]*$/.test(cells[0] ?? '') ? cells[0] : undefined,
  };
}

const secondsOf = (age: string): number =>
  [...age.matchAll(/(\d+)(\D)/g)].reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (unitSeconds[unit] ?? 0),
    0,
  );

/**
 * Extracts scheduling events from messages quoted in free text, such as a sentence, a log or a piece of YAML.
 */
export function findQuotedEvents(text: string): EventRow[] {
  const events: EventRow[] = [];
  let rest = text.replace(/\s+/g, ' ').replaceAll("''", "'").replaceAll('\\"', '"');
  for (let match = messageStart.exec(rest); match; match = messageStart.exec(rest)) {
    const quote = /["'`]/.exec(rest[match.index - 1] ?? '')?.[0];
    rest = rest.slice(match.index);
    // A quote after a name, as in `claim "data" not found`, doesn't end the message.
    const end = new RegExp(`\\.(?=[ "'\`]|$)|${quote ? `${quote}(?<! .|claim "[^"]*.)(?!\\w)|` : ''}$`).exec(
      rest,
    );
    const message = rest.slice(0, (end?.index ?? 0) + (end?.[0] === '.' ? 1 : 0));
    rest = rest.slice(Math.max(message.length, match[0].length));
    if (message.startsWith('Successfully')) events.push({ type: 'Normal', reason: 'Scheduled', message });
    else
      events.push({
        type: 'Warning',
        reason: 'FailedScheduling',
        message,
        from: isFromKarpenter({ message }) ? 'karpenter' : undefined,
      });
  }
  return events;
}
