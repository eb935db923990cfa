/** The methods of `console` that a browser would only show in its developer tools. These print with `console.log`. */
import { formatArguments } from './format-value.ts';

export function addConsoleMethods(): void {
  const counts = new Map<string, number>();
  console.dir = (value) => console.log(value);
  console.group = console.groupCollapsed = console.trace = (...values) => console.log(...values);
  console.table = (data, columns) => console.log(Object(data) === data ? tableOf(data, columns) : data);
  console.countReset = (label = 'default') => counts.delete(label);
  console.count = (label = 'default') => {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    console.log(`${label}:`, counts.get(label));
  };
  console.assert = (isTrue, ...values) =>
    isTrue || console.error(`Assertion failed${values.length > 0 ? ':' : ''}`, ...values);
}

function tableOf(data: object, columns?: readonly string[]): string {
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
