/** Takes what the reader's code prints, for the log. */
const LEVELS = ['log', 'info', 'warn', 'error', 'debug'] as const;
const CHARS_MAX = 2_000;

/** Returns a function that puts the console back. */
export function captureConsole(take: (text: string) => void): () => void {
  const before = LEVELS.map((level) => [level, console[level]]);
  for (const level of LEVELS)
    console[level] = (...values: unknown[]) => {
      const text = values.map(textOf).join(' ');
      const isLong = text.length > CHARS_MAX;
      take(isLong ? `${text.slice(0, CHARS_MAX)}…` : text);
    };
  return () => Object.assign(console, Object.fromEntries(before));
}

function textOf(value: unknown): string {
  if (value instanceof Promise) return '[Promise: write await to see its value]';
  if (typeof value !== 'object' || value instanceof Error) return String(value);
  const isCollection = value instanceof Map || value instanceof Set;
  try {
    const json = JSON.stringify(isCollection ? [...value] : value, null, 1);
    return json.replace(/\n */g, ' ');
  } catch {
    return "[an object that can't be shown as JSON]";
  }
}
