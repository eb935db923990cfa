/** Finds and formats the first difference between two JSON values. */

export interface Difference {
  readonly path: string;
  readonly expected: unknown;
  readonly actual: unknown;
}

/** Returns the first difference in document order, or undefined if there is none. Ignores key order. */
export function firstDifference(expected: unknown, actual: unknown, path = ''): Difference | undefined {
  if (Object.is(expected, actual)) return undefined;
  if (!isContainer(expected) || !isContainer(actual) || Array.isArray(expected) !== Array.isArray(actual)) {
    return { path, expected, actual };
  }
  const keys = new Set([...Object.keys(expected), ...Object.keys(actual)]);
  for (const key of keys) {
    const childPath = Array.isArray(expected) ? `${path}[${key}]` : path ? `${path}.${key}` : key;
    const difference = firstDifference(expected[key], actual[key], childPath);
    if (difference) return difference;
  }
  return undefined;
}

function isContainer(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

const MAX_CHARS_SHOWN = 600;

export function formatDifference({ path, expected, actual }: Difference, source = 'engine'): string {
  const [recorded = '', actualText = ''] = [expected, actual].map(
    (value) => JSON.stringify(value) ?? '(absent)',
  );
  let commonLength = 0;
  while (commonLength < recorded.length && recorded[commonLength] === actualText[commonLength])
    commonLength++;
  // Long texts are shown from shortly before their first difference.
  const from = commonLength < MAX_CHARS_SHOWN / 2 ? 0 : commonLength - MAX_CHARS_SHOWN / 6;
  const shorten = (text: string): string =>
    (from > 0 ? '…' : '') +
    text.slice(from, from + MAX_CHARS_SHOWN) +
    (text.length > from + MAX_CHARS_SHOWN ? '…' : '');
  return `    at ${path || '(the whole)'}\n      recorded: ${shorten(recorded)}\n      ${`${source}:`.padEnd(10)}${shorten(actualText)}`;
}
