/** Reads the rows that `kubectl describe`, `kubectl get events` and `kubectl events` print, in old versions too. */
import { isFromKarpenter, messageStart } from '../messages/scheduler.ts';

export interface EventRow {
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  /** Seconds since it last happened. */
  readonly age?: number | undefined;
  /** The component that reported it. */
  readonly from?: string | undefined;
  readonly fieldPath?: string | undefined;
  /** Only a list of several objects' events has these. */
  readonly kind?: string | undefined;
  readonly name?: string | undefined;
  readonly namespace?: string | undefined;
}

/** Every format has the type next to the reason. The other columns come before or after them. */
const row = /^(.{0,250}?)\b(Normal|Warning):? +([A-Z][a-z]+[A-Za-z]*):?(?: +(.*)|$)/;
const AGE = String.raw`(?:(?:\d+[smhdy])+|<unknown>|<invalid>)`;
const ageColumn = new RegExp(String.raw`^(${AGE})?(?: ?\(x\d+ over ?${AGE}?\))?(?: +|$)`);
const objectColumn = /^([A-Za-z]+)\/([a-z\d][\w.:-]*) +|^(Pod|Node|ReplicaSet|Deployment) {2,}/;
const fieldPathColumn = /^(spec\.\w+\{.*?\}):? +/;
/** Where the columns' spaces are lost, only the name shows that a word is a component. */
const fromColumn =
  /^([\w./-]*(?:scheduler|kubelet|karpenter|controller|autoscaler|multus)[\w./-]*)(?:, \S+)? +|^([a-z][\w./-]*)(?:, \S+)? {2,}/;
/** `-o wide` adds the first time, the count and the event's name. */
const wideColumns = new RegExp(String.raw` ${AGE} +\d+ +\S+\.[\da-f]{16}$`);

const unitSeconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400, y: 31_536_000 };

export const isEventRow = (line: string): boolean => row.test(line);

/** The events in these lines, with the latest one last. */
export function eventRows(lines: readonly string[]): EventRow[] {
  const rows = lines.flatMap((line) => eventRow(line) ?? []);
  return rows.every(({ age }) => age !== undefined) ? rows.sort((a, b) => (b.age ?? 0) - (a.age ?? 0)) : rows;
}

function eventRow(line: string): EventRow | undefined {
  const [, before = '', type, reason, after = ''] = row.exec(line.replaceAll(' | ', '   ').trim()) ?? [];
  if (!type || !reason) return undefined;
  let rest = after;
  const take = (column: RegExp): (string | undefined)[] => {
    const [whole = '', ...groups] = column.exec(rest) ?? [];
    rest = rest.slice(whole.length);
    return groups;
  };
  const cells = before
    .replace(/\(x\d+ over .*?\)/, '')
    .trim()
    .split(/ +/);
  const ages = cells.filter((cell) => /^(?:\d+[smhdy])+$/.test(cell)).map(secondsOf);
  const [age] = take(ageColumn);
  const [kind, name, kindAlone] = take(objectColumn);
  const [subobject] = take(fieldPathColumn);
  const [component, otherComponent] = take(fromColumn);
  const [fieldPath = subobject] = take(fieldPathColumn);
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

/** The events whose messages are somewhere in a text, such as a sentence, a log or a piece of YAML. */
export function quotedEvents(text: string): EventRow[] {
  const events: EventRow[] = [];
  let rest = text.replace(/\s+/g, ' ').replaceAll("''", "'").replaceAll('\\"', '"');
  for (let found = messageStart.exec(rest); found; found = messageStart.exec(rest)) {
    const quote = /["'`]/.exec(rest[found.index - 1] ?? '')?.[0];
    rest = rest.slice(found.index);
    // A quote after a name, as in `claim "data" not found`, doesn't end the message.
    const end = new RegExp(`\\.(?=[ "'\`]|$)|${quote ? `${quote}(?<! .|claim "[^"]*.)(?!\\w)|` : ''}$`).exec(
      rest,
    );
    const message = rest.slice(0, (end?.index ?? 0) + (end?.[0] === '.' ? 1 : 0));
    rest = rest.slice(Math.max(message.length, found[0].length));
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
