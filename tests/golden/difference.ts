/** Where two JSON values differ first, in words a person can act on. */

export interface Difference {
  readonly path: string;
  readonly expected: unknown;
  readonly actual: unknown;
}

/** The first difference in document order, or undefined when both are equal. Key order does not count. */
export function firstDifference(expected: unknown, actual: unknown, path = ''): Difference | undefined {
  if (Object.is(expected, actual)) return undefined;
  if (!isContainer(expected) || !isContainer(actual) || Array.isArray(expected) !== Array.isArray(actual)) {
    return { path, expected, actual };
  }
  const keys = new Set([...Object.keys(expected), ...Object.keys(actual)]);
  for (const key of keys) {
    const below = Array.isArray(expected) ? `${path}[${key}]` : path ? `${path}.${key}` : key;
    const found = firstDifference(expected[key], actual[key], below);
    if (found) return found;
  }
  return undefined;
}

function isContainer(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

const SHOWN = 600;

export function printDifference({ path, expected, actual }: Difference, source = 'engine'): string {
  const [recorded = '', own = ''] = [expected, actual].map((value) => JSON.stringify(value) ?? '(absent)');
  let same = 0;
  while (same < recorded.length && recorded[same] === own[same]) same++;
  // Long texts are shown from shortly before their first difference.
  const from = same < SHOWN / 2 ? 0 : same - SHOWN / 6;
  const shorten = (text: string): string =>
    (from > 0 ? '…' : '') + text.slice(from, from + SHOWN) + (text.length > from + SHOWN ? '…' : '');
  return `    at ${path || '(the whole)'}\n      recorded: ${shorten(recorded)}\n      ${`${source}:`.padEnd(10)}${shorten(own)}`;
}
