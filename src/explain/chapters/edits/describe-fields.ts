/** Names an object's changed fields in a sentence, in the book's words. Backticks mark code. */
import { type FieldChange, formatFlow, shortenPath } from '../../../compact/chapters/field-changes.ts';
import { code, formatList } from '../../words.ts';

/** How many fields a sentence names. */
const FIELDS_MAX = 2;
const VALUE_LENGTH_MAX = 50;

/** What the book calls a field, by a pattern for its path. A label's or an annotation's pattern captures its key. */
const NOUNS: readonly [RegExp, string][] = [
  [/^metadata\.labels\.(.+)/, 'label'],
  [/^metadata\.annotations\.(.+)/, 'annotation'],
  [/^metadata\.name$/, 'name'],
  [/^spec\.containers\[0]\.image$/, 'image'],
  [/^spec\.containers\[\d+]\.name$/, 'container name'],
  [/^spec\.containers\[\d+]$/, 'container'],
  [/^spec\.initContainers\[\d+]$/, 'init container'],
  [/^spec\.tolerations\[\d+]$/, 'toleration'],
  [/^spec\.taints\[\d+]$/, 'taint'],
  [/^status\.(?:phase|reason)$/, 'status'],
  [/^status\.podIP$/, 'address'],
];

export const nounOf = (path: string): string => NOUNS.find(([pattern]) => pattern.test(path))?.[1] ?? 'field';

/** Formats a field's value, such as `team=web` or `restartPolicy: Never`. A long one only gets a name. */
function formatValue(path: string, value: unknown): string {
  const nameOf = (item: unknown): unknown => Object(item).name ?? Object(item).key ?? item;
  const [match, key] = NOUNS.map(([pattern]) => pattern.exec(path)).find(Boolean) ?? [];
  const text = formatFlow(Array.isArray(value) ? value.map(nameOf) : match ? nameOf(value) : value);
  const isShort = text.length <= VALUE_LENGTH_MAX && !/[`\n]/.test(text);
  if (!match) return code(isShort ? `${shortenPath(path)}: ${text}` : shortenPath(path));
  if (key) return code(isShort ? `${key}=${text}` : key);
  return code(isShort ? text : '…');
}

/** Says, for example, "the label `team=data` instead of `team=web`". A removed field has its old value. */
export function formatFields(changes: readonly FieldChange[]): string {
  const phrases = changes.map(({ path, value, was }) => {
    const [field, old] = [value, was].map((each) => (each === undefined ? '' : formatValue(path, each)));
    const noun = nounOf(path);
    const place = path.endsWith('[0]') ? 'new first ' : 'extra ';
    const start = `the ${noun === 'container' && !old ? place : ''}${noun} ${field || old}`;
    return field && old && field !== old ? `${start} instead of ${old}` : start;
  });
  const more = phrases.length > FIELDS_MAX ? ['more'] : [];
  return formatList([...phrases.slice(0, FIELDS_MAX), ...more]);
}

export const isRemoval = ({ value }: FieldChange): boolean => value === undefined;

/** Says, for example, "with the image `redis`" or "without the label `run=nginx`". */
export function describeFields(changes: readonly FieldChange[]): string {
  const [given, removed] = [changes.filter((each) => !isRemoval(each)), changes.filter(isRemoval)].map(
    formatFields,
  );
  return [given && `with ${given}`, removed && `without ${removed}`].filter(Boolean).join(', and ');
}
