/** The book's one definition of a line that may hold a password. It's a guess, and prefers to flag too much. */
import { type Line, outlineOf } from './outline.ts';

export interface PasswordLine {
  /** Counted from 1. */
  readonly number: number;
  /** The line without its indentation. Of a long line, it has only the pieces that were flagged. */
  readonly text: string;
}

/** A longer line is shown in pieces, each with this many characters around what was flagged. */
const WHOLE_MAX = 200;
const PIECE = { before: 30, after: 60 };
const PIECES_MAX = 20;

const SECRET_NAME =
  /pass(?:w|phrase|code)|pwd|secret|token|credential|(?:api|access|private|client|license|signing|encryption|ssh|tls|account).?key|authorization|cookie|connection.?string|(?:^|[_.-])(?:pass|pw|auth|dsn|creds)$|[_-]key$/i;
/** Such as `secretName` and `tokenFile`. */
const REFERENCE_NAME = /(?:name|ref|file|path|seconds)$/i;
const ENV = /^(?:extra)?env(?:s|vars|ironment)?$/i;
const ARGS = /^(?:extra)?(?:args|command)$/i;
/** Inside `env` or a volume, these say where a value is kept. */
const REFERENCE_FIELD =
  /^(?:name|\w+Name|\w+Ref|valueFrom|path|fieldPath|apiVersion|resource|divisor|items|mode|defaultMode|expirationSeconds|audience|namespace)$/;
/** Nothing, the start of a block, a keyword, a type, or a placeholder. */
const NO_VALUE =
  /^(?:[\s"'`[\]{}(),;]*$|[|>][+-]?$|["'`]?(?:true|false|null|undefined|string|\{\{[^"}]*\}\}|\$[{(][\w.]+[})]|<[^>]*>)["'`]?\s*(?:$|[,;)}#]))/;

/** These are suspect wherever they stand. */
const PATTERNS: readonly RegExp[] = [
  /:\/\/[^\s/:@]*:[^\s@]{1,200}@|:[^\s:@]+@tcp\(|[?&](?:key|sig)=/,
  /\b(?:Bearer|Basic) +[\w+/.=-]{6}/,
  /\bpassword +[^\s=:?&|]|\b(?:token|secret|key) is \S/i,
  // A flag or a variable with a value, also without the `args` or `env` above it.
  /^["']?--?\w[\w.-]*=|^(?:export )?["']?[A-Z][A-Z\d_]+=\S|--(?:from-literal|env|[\w-]{0,40}(?:token|secret|key))[= ]|\bcurl .{0,200}(?:-u|--user) /,
  /\.(?:env|args|command)\b[^.\w]*(?:\.push\(|= *\[)[^)\]]*["'`]/,
  // Private keys, JSON web tokens, the keys of AWS, GitHub and Slack, and base64.
  /PRIVATE KEY|\beyJ[\w-]{10}|\bAKIA[A-Z\d]{16}|\b(?:gh[pos]_|xox[bp]-)\w{8}|(?<![\w+/])(?=[a-zA-Z+/]*\d)(?=[a-z\d+/]*[A-Z])[a-zA-Z\d+/]{40}/,
];

/** A name with `:` or `=` behind it, anywhere in a line. TypeScript may have a type in between. */
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)["'`\]]*(?:: string)? *(:|=+(?!>))\s*/g;

/**
 * The lines of a text in any format that may hold a password.
 * @param known lines that aren't the reader's, as `linesIn` returns them
 */
export function passwordLines(text: string, known: ReadonlySet<string> = new Set()): PasswordLine[] {
  const found = new Map<number, { whole: string; positions: number[] }>();
  for (const line of outlineOf(text)) {
    const { number, whole, end, code } = line;
    if (known.has(code)) continue;
    for (const at of [...(isInSecretBlock(line) ? [0] : []), ...suspectsIn(line)]) {
      if (!found.has(number)) found.set(number, { whole, positions: [] });
      found.get(number)?.positions.push(end - code.length + at);
    }
  }
  return [...found].map(([number, { whole, positions }]) => ({ number, text: shortened(whole, positions) }));
}

/** Each line of these texts, without its indentation. */
export const linesIn = (texts: readonly string[]): Set<string> =>
  new Set(texts.flatMap(outlineOf).map(({ code }) => code));

function shortened(line: string, positions: readonly number[]): string {
  if (line.trim().length <= WHOLE_MAX) return line.trim();
  let [text, end] = ['', 0];
  for (const at of positions.toSorted((a, b) => a - b).slice(0, PIECES_MAX)) {
    const from = Math.max(end, at - PIECE.before);
    text += (from > end ? '…' : '') + line.slice(from, (end = at + PIECE.after));
  }
  return (end < line.length ? `${text}…` : text).trim();
}

type Fields = ReadonlyMap<string, string>;

const isSecretName = (name: string): boolean => {
  // A label's prefix is a domain, such as secrets-store.csi.k8s.io.
  const own = name.slice(name.lastIndexOf('/') + 1);
  return SECRET_NAME.test(own) && !REFERENCE_NAME.test(own);
};

/** What a key holds, if that's suspect: only values, or also references to values that are kept elsewhere. */
function contentOf(key: string, fields: Fields): 'values' | 'values and references' | undefined {
  if (key === 'stringData' || ARGS.test(key)) return 'values';
  if (key === 'data') return fields.get('kind')?.includes('ConfigMap') ? undefined : 'values';
  if (key === 'value') return isPlainValue(fields) ? undefined : 'values and references';
  return ENV.test(key) || isSecretName(key) ? 'values and references' : undefined;
}

/** Whether this object's `value` belongs to a toleration, a taint, a PriorityClass, or a patch of a harmless field. */
function isPlainValue(fields: Fields): boolean {
  const [key, path] = [fields.get('key'), fields.get('path')];
  if (fields.has('name')) return false;
  if (path !== undefined) return !path.split(/[/"',]/).some((part) => contentOf(part, new Map()));
  if (fields.has('effect') || fields.has('operator')) return true;
  return key === undefined ? /^\d+\b/.test(fields.get('value') ?? '') : !SECRET_NAME.test(key);
}

const isReference = (key: string, fields: Fields): boolean =>
  REFERENCE_FIELD.test(key) || (key === 'key' && (fields.has('name') || fields.has('path')));

/** A scheduler plugin's `args` are an object of settings, where a container's are a list. */
const isPluginArgs = (key: string, firstKey: string | undefined): boolean =>
  key === 'args' && firstKey !== undefined;

function isInSecretBlock(line: Line): boolean {
  if (NO_VALUE.test(line.value)) return false;
  for (let child = line, { parent } = line; parent; child = parent, { parent } = parent) {
    const { key = '', value, fields } = parent;
    const content = contentOf(key, fields);
    if (!content || (isPluginArgs(key, child.key) && !child.isItem)) continue;
    if (content === 'values' || /^[|>]/.test(value)) return true;
    const isFlow = line.code.startsWith('{');
    if (isFlow ? hasValues(line.code) : !isReference(line.key ?? '', line.fields)) return true;
  }
  return false;
}

/** The keys and values of an object in braces, or as many of them as this piece of text has. */
const fieldsIn = (text: string): Fields =>
  new Map(
    Array.from(text.matchAll(/(?<!\w)(\w+)["']? *: *(?=([^,]{0,200}))/g), ([, key = '', value = '']) => [
      key,
      value,
    ]),
  );

/** Whether the list or the object that this text starts with has more than references. */
function hasValues(text: string): boolean {
  const fields = fieldsIn(text.replace(/[\]}].*/, ''));
  return fields.size === 0 || [...fields.keys()].some((key) => !isReference(key, fields));
}

/** No object that matters is longer. The limit keeps a line of minified JSON quick. */
const REACH = 500;

/** The fields next to a key in the middle of a line, without those of the objects inside it. */
function fieldsAround({ code, fields }: Line, at: number): Fields {
  const flat = (text: string): string => text.replace(/\{[^{}]*\}/g, '');
  const [before, after] = [flat(code.slice(Math.max(0, at - REACH), at)), flat(code.slice(at, at + REACH))];
  const start = before.lastIndexOf('{');
  const own = fieldsIn(before.slice(start + 1) + after.replace(/\}.*/, ''));
  return start < 0 && at <= REACH ? new Map([...own, ...fields]) : own;
}

/** The positions of what makes a line suspect by itself. */
function* suspectsIn(line: Line): Generator<number> {
  const { code } = line;
  for (const { 0: all, 1: name = '', 2: sign, index } of code.matchAll(ASSIGNMENT)) {
    const value = code.slice(index + all.length, index + all.length + REACH);
    if (NO_VALUE.test(value)) continue;
    // In a program, only a string can be a password.
    const isProgram = sign !== '=' || /^(?:const|let|var) | = .*;$/.test(code);
    const isSuspect =
      sign === ':'
        ? isSuspectField(line.key?.endsWith(name) ? line.key : name, value, () => fieldsAround(line, index))
        : isSecretName(name) && (!isProgram || /^["'`]/.test(value));
    if (isSuspect) yield index;
  }
  yield* PATTERNS.map((pattern) => code.search(pattern)).filter((at) => at >= 0);
}

function isSuspectField(key: string, value: string, around: () => Fields): boolean {
  const content = contentOf(key, new Map()) && contentOf(key, around());
  if (!content || isPluginArgs(key, /^\{\s*["']?(\w+)/.exec(value)?.[1])) return false;
  // `env: prod` is a label.
  if (!/^[[{]/.test(value)) return !ENV.test(key) || value.includes('=');
  return !/^(?:\[\s*\]|\{\s*\})/.test(value) && (content === 'values' || hasValues(value));
}
