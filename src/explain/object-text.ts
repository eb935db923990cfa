/** Formats objects as kubectl-style YAML, and diffs two texts. */
import { type DiffLine, diffLines } from '@one-pod/simulator/display/display.ts';

export type Line = DiffLine;

/** Diffs two texts, and marks each line as unchanged, removed or added. */
export function lineDiff(before: string, after: string): Line[] {
  return diffLines(before.split('\n'), after.split('\n'));
}

/** Formats a JSON value as YAML, preserving the order of its keys. */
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
  if (typeof value === 'string' && value.includes('\n')) {
    return [
      `${head} |`,
      ...value
        .replace(/\n$/, '')
        .split('\n')
        .map((line) => `${indent}  ${line}`),
    ];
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

/** Formats a scalar, and quotes strings that YAML would otherwise misread. */
function formatScalar(value: unknown): string {
  if (typeof value !== 'string') return String(value);
  const plain = /^[A-Za-z_./][\w./+:@ -]*$/.test(value) && !/[:\s]$|: | #/.test(value);
  const reserved = /^(true|false|null|yes|no|on|off|y|n|~)$/i.test(value);
  return plain && !reserved ? value : JSON.stringify(value);
}
