/** Formats objects as kubectl-style YAML. */

/**
 * Formats a JSON value as YAML that reads back the same. It keeps the order of keys, and doesn't fold lines.
 * The `yaml` package could do this, but it would put a chapter's page over its size limit.
 */
export function toYaml(value: unknown): string {
  return formatLines(value, '').join('\n');
}

function formatLines(value: unknown, indent: string): string[] {
  if (Array.isArray(value))
    return value.length === 0 ? [`${indent}[]`] : value.flatMap((item) => formatListItem(item, indent));
  if (typeof value === 'object' && value !== null) {
    const entries = Object.entries(value).filter(([, field]) => field !== undefined);
    return entries.length === 0
      ? [`${indent}{}`]
      : entries.flatMap(([key, field]) => formatMapEntry(key, field, indent));
  }
  return [`${indent}${formatScalar(value)}`];
}

function formatMapEntry(key: string, value: unknown, indent: string): string[] {
  const head = `${indent}${formatScalar(key)}:`;
  if (isEmpty(value)) return [`${head} ${Array.isArray(value) ? '[]' : '{}'}`];
  if (isNumberList(value)) return [`${head} [${value.join(', ')}]`];
  if (Array.isArray(value)) return [head, ...formatLines(value, indent)];
  if (typeof value === 'object' && value !== null) return [head, ...formatLines(value, `${indent}  `)];
  if (typeof value === 'string' && fitsBlock(value)) {
    const lines = value.replace(/\n$/, '').split('\n');
    return [`${head} |${value.endsWith('\n') ? '' : '-'}`, ...lines.map((line) => `${indent}  ${line}`)];
  }
  return [`${head} ${formatScalar(value)}`];
}

function formatListItem(item: unknown, indent: string): string[] {
  const [first = '', ...rest] = formatLines(item, `${indent}  `);
  return [`${indent}- ${first.slice(indent.length + 2)}`, ...rest];
}

/** Whether a value is a list of numbers, which is printed on one line. */
function isNumberList(value: unknown): value is number[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'number');
}

function isEmpty(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.keys(value).length === 0;
}

/** Matches the characters that YAML only allows as escapes, or reads as line breaks other than `\n`. */
const UNPRINTABLE = /[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]/gu;

/** Whether a `|` block can hold a text. Blank space at either end would need further indicators. */
const fitsBlock = (text: string): boolean =>
  text.includes('\n') && /^\S(?:.*\S)?\n?$/s.test(text) && text.replaceAll('\t', '').search(UNPRINTABLE) < 0;

/** Formats a scalar, and quotes strings that YAML would otherwise misread. */
function formatScalar(value: unknown): string {
  if (typeof value !== 'string') return String(value);
  const isPlain = /^[A-Za-z_./][\w./+:@ -]*$/.test(value) && !/[:\s]$|: | #/.test(value);
  // kubectl reads YAML 1.1, in which `yes` is a boolean. `.5` is a number, and `...` ends a document.
  const isReserved = /^(?:true|false|null|yes|no|on|off|y|n|\.inf|\.nan)$|^\.[\d_]|^\.{3}/i.test(value);
  if (isPlain && !isReserved) return value;
  const toEscape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(value).replace(UNPRINTABLE, toEscape);
}
