/** A program's `console`, which prints to the page and not to the browser's developer tools. */
import type { LogLevel } from '../protocol.ts';
import { formatArguments, formatValue } from './format-value.ts';
import { truncateOutput } from './limited-output.ts';

const LEVELS: readonly LogLevel[] = ['log', 'info', 'warn', 'error', 'debug'];
/** Limits the indent of `console.group`, in case a plugin never calls `groupEnd`. */
const INDENT_MAX = 40;

/**
 * Redirects the methods of the global `console` to `print`.
 * @param now returns the real time in milliseconds
 * @param print gets the text lazily, so that a dropped message isn't formatted
 */
export function replaceConsole(
  now: () => number,
  print: (level: LogLevel, format: () => string) => void,
): void {
  const counts = new Map<string, number>();
  const timers = new Map<string, number>();
  let groups = 0;
  const indented = (text: string): string =>
    groups > 0 ? text.replace(/^/gm, ' '.repeat(Math.min(2 * groups, INDENT_MAX))) : text;
  for (const level of LEVELS)
    console[level] = (...values: unknown[]) => {
      let text: string | undefined;
      print(level, () => (text ??= truncateOutput(indented(formatArguments(values)))));
    };
  console.dir = (value, options) =>
    console.log(formatValue(value, options?.depth === null ? Number.POSITIVE_INFINITY : options?.depth));
  console.trace = (...values) => console.log(...values);
  console.group = console.groupCollapsed = (...values) => {
    if (values.length > 0) console.log(...values);
    groups++;
  };
  console.groupEnd = () => void (groups &&= groups - 1);
  console.time = (label = 'default') => void timers.set(label, now());
  console.timeLog = (label = 'default', ...values) => {
    const start = timers.get(label);
    if (start === undefined) console.warn(`There's no timer called '${label}'.`);
    else console.log('%s: %dms', label, (now() - start).toFixed(3), ...values);
  };
  console.timeEnd = (label = 'default') => {
    console.timeLog(label);
    timers.delete(label);
  };
  console.table = (data, columns) => console.log(Object(data) === data ? formatTable(data, columns) : data);
  console.countReset = (label = 'default') => counts.delete(label);
  console.count = (label = 'default') => {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    console.log('%s:', label, counts.get(label));
  };
  console.assert = (isTrue, ...values) =>
    isTrue || console.error(`Assertion failed${values.length > 0 ? `: ${formatArguments(values)}` : ''}`);
}

function formatTable(data: object, columns?: readonly string[]): string {
  const entries = data instanceof Map ? [...data] : Object.entries(data instanceof Set ? [...data] : data);
  const rows = entries.map(([, value]) => (Object(value) === value ? value : { Values: value }));
  const names = columns ?? [...new Set(rows.flatMap(Object.keys))];
  const lines = [
    ['(index)', ...names],
    ...rows.map((row, at) => [entries[at]?.[0], ...names.map((name) => (name in row ? row[name] : ''))]),
  ].map((line) => line.map((value) => formatArguments([value]).replace(/\n */g, ' ')));
  const widths: number[] = [];
  for (const line of lines)
    for (const [at, text] of line.entries()) widths[at] = Math.max(widths[at] ?? 0, text.length);
  return lines
    .map((line) =>
      line
        .map((text, at) => text.padEnd(widths[at] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
