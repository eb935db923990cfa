/**
 * Finds lines that appear to hold a password: a Secret's values, a name such as `token`, or a URL with a
 * login.
 */
import { buildOutline, type OutlineLine } from './outline.ts';

export interface PasswordLine {
  /** The line number, counted from 1. */
  readonly number: number;
  /** The line without its indentation. A long line is shortened to the flagged parts. */
  readonly text: string;
}

/**
 * The longest line that's shown whole. Longer ones are cut to `PIECE` characters around each flagged
 * position.
 */
const WHOLE_MAX = 200;
const PIECE = { before: 30, after: 60 };
const PIECES_MAX = 20;

const SECRET_NAME =
  /pass(?:w|phrase|code)|pwd|secret|token|credential|(?:api|access|private|client|license|signing|encryption|ssh|tls|account).?key|authorization|cookie|connection.?string|(?:^|[_.-])(?:pass|pw|auth|dsn|creds)$|[_-]key$/i;
/** Matches names that refer to a secret without holding it, such as `secretName` and `tokenFile`. */
const REFERENCE_NAME = /(?:name|ref|file|path|seconds)$/i;
/** Matches the fields under a key such as `secret` that only say where the value is stored. */
const REFERENCE_FIELD =
  /^(?:name|\w+Name|\w+Ref|valueFrom|path|items|mode|defaultMode|expirationSeconds|audience|namespace)$/;
/**
 * Matches values that can't be a password: nothing, the start of a block, a keyword, a type, or a
 * placeholder. `e30=` is `{}` in base64.
 */
const NO_VALUE =
  /^(?:[\s"'`[\]{}(),;]*$|[|>][+-]?$|["'`]?(?:true|false|null|undefined|string|e30=|\{\}|\{\{[^"}]*\}\}|\$[{(][\w.]+[})]|<[^>]*>)["'`]?\s*(?:$|[,;)}#]))/;

/** Patterns that flag a line regardless of its context, such as a URL with a login or a `--password` flag. */
const PATTERNS: readonly RegExp[] = [
  /:\/\/[^\s/:@]*:[^\s@]{1,200}@|:[^\s:@]+@tcp\(|[?&](?:key|sig)=/,
  /\bpassword +[^\s=:?&|]|\b(?:token|secret) is \S|PRIVATE KEY/i,
  /--[\w-]{0,40}(?:password|token|secret|api-key)(?: +|["'], *)[^\s$-]|\bcreate secret .{0,200}--from-literal[= ]\S{1,200}?=(?!removed\b)/,
];

/**
 * Matches a name followed by `:` or `=` anywhere in a line, with an optional TypeScript `: string` in
 * between.
 */
const ASSIGNMENT = /(?<![\w.-])([\w.-]+)["'`\]]*(?:: string)? *(:|=+(?!>))\s*/g;

/**
 * The lines of a text in any format that may hold a password.
 * @param known lines that aren't the reader's, as `linesIn` returns them
 */
export function findPasswordLines(text: string, known: ReadonlySet<string> = new Set()): PasswordLine[] {
  const flagged = new Map<number, { whole: string; positions: number[] }>();
  const lines = buildOutline(text);
  for (const [index, line] of lines.entries()) {
    const { number, whole, end, code } = line;
    if (known.has(code)) continue;
    const isValue = isInSecretBlock(line) || followsSecretFlag(line, lines[index - 1]);
    for (const at of [...(isValue ? [0] : []), ...suspectsIn(line)]) {
      if (!flagged.has(number)) flagged.set(number, { whole, positions: [] });
      flagged.get(number)?.positions.push(end - code.length + at);
    }
  }
  return [...flagged].map(([number, { whole, positions }]) => ({
    number,
    text: shortenLine(whole, positions),
  }));
}

/** Each line of these texts, without its indentation. */
export const linesIn = (texts: readonly string[]): Set<string> =>
  new Set(texts.flatMap(buildOutline).map(({ code }) => code));

function shortenLine(line: string, positions: readonly number[]): string {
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
  // Ignore a label's domain prefix, such as secrets-store.csi.k8s.io.
  const baseName = name.slice(name.lastIndexOf('/') + 1);
  return SECRET_NAME.test(baseName) && !REFERENCE_NAME.test(baseName);
};

/**
 * Classifies what's under a key: `values` if all of it is secret, `references too` if it may also just point
 * to a secret, or undefined if the key is harmless.
 */
function classifyKey(
  key: string,
  fields: Fields,
  isInSecrets: boolean,
): 'values' | 'references too' | undefined {
  if (key === 'stringData') return 'values';
  // The kind is '' if two objects lack a `---` between them. Either could be a Secret.
  const kind = fields.get('kind');
  if (key === 'data')
    return (kind === undefined ? isInSecrets : /^$|Secret/.test(kind)) ? 'values' : undefined;
  return (key === 'value' ? isValueOfSecretName(fields) : isSecretName(key)) ? 'references too' : undefined;
}

/**
 * Whether an object is a variable, a header or a patch whose name suggests a secret. Taints and selectors
 * don't count.
 */
function isValueOfSecretName(fields: Fields): boolean {
  if (fields.has('effect') || fields.has('operator')) return false;
  return ['name', 'key', 'path'].some((key) =>
    isSecretName(/[\w./-]+/.exec(fields.get(key) ?? '')?.[0] ?? ''),
  );
}

/** Whether a line is in an item of a SecretList. Those items have no `kind` of their own. */
const isInSecretList = ({ parent }: OutlineLine): boolean =>
  !!parent?.fields.get('kind')?.includes('SecretList');

/**
 * Whether a line is the value of a flag such as `--password` on the previous line, in a list of arguments.
 */
function followsSecretFlag({ code, parent }: OutlineLine, above: OutlineLine | undefined): boolean {
  const [, flag = ''] = /^["']?--?([\w-]+)["']?,?$/.exec(above?.code ?? '') ?? [];
  return above?.parent === parent && isSecretName(flag) && !/^["']?-/.test(code) && !NO_VALUE.test(code);
}

const isReference = (key: string, fields: Fields): boolean =>
  REFERENCE_FIELD.test(key) || (key === 'key' && (fields.has('name') || fields.has('path')));

function isInSecretBlock(line: OutlineLine): boolean {
  if (NO_VALUE.test(line.value)) return false;
  for (let { parent } = line; parent; { parent } = parent) {
    const { key = '', value, fields } = parent;
    const content = classifyKey(key, fields, isInSecretList(parent));
    if (!content) continue;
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

/** How many characters to inspect on each side of a key. The limit keeps minified JSON fast. */
const REACH = 500;

/** The fields next to a key in the middle of a line, without those of the objects inside it. */
function fieldsAround({ code, fields }: OutlineLine, at: number): Fields {
  const flat = (text: string): string => text.replace(/\{[^{}]*\}/g, '');
  const [before, after] = [flat(code.slice(Math.max(0, at - REACH), at)), flat(code.slice(at, at + REACH))];
  const start = before.lastIndexOf('{');
  const inlineFields = fieldsIn(before.slice(start + 1) + after.replace(/\}.*/, ''));
  return start < 0 && at <= REACH ? new Map([...inlineFields, ...fields]) : inlineFields;
}

/** Yields the offsets of likely passwords within a line. */
function* suspectsIn(line: OutlineLine): Generator<number> {
  const { code } = line;
  // Search the whole line for the `kind`, because it may be more than `REACH` characters away.
  const isInSecrets = isInSecretList(line) || /\bkind["']? *: *["']?Secret/.test(code);
  for (const { 0: all, 1: name = '', 2: sign, index } of code.matchAll(ASSIGNMENT)) {
    const value = code.slice(index + all.length, index + all.length + REACH);
    if (NO_VALUE.test(value)) continue;
    // In a program, only a string can be a password.
    const isProgram = sign !== '=' || /^(?:const|let|var) | = .*;$/.test(code);
    const key = line.key?.endsWith(name) ? line.key : name;
    const isSuspect =
      sign === ':'
        ? isSuspectField(key, value, () => fieldsAround(line, index), isInSecrets)
        : isSecretName(name) && (!isProgram || /^["'`]/.test(value));
    if (isSuspect) yield index;
  }
  yield* PATTERNS.map((pattern) => code.search(pattern)).filter((at) => at >= 0);
}

function isSuspectField(key: string, value: string, around: () => Fields, isInSecrets: boolean): boolean {
  const content = classifyKey(key, /^(?:data|value)$/.test(key) ? around() : new Map(), isInSecrets);
  if (!content) return false;
  if (!/^[[{]/.test(value)) return true;
  return !/^(?:\[\s*\]|\{\s*\})/.test(value) && (content === 'values' || hasValues(value));
}
