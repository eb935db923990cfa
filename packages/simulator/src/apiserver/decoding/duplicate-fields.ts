import { goQuote } from '../../api/encoding/go-quote.ts';
import { entriesOf } from '../../api/go-json/json-values.ts';

/** Returns an error for each duplicate field in a value that has no Go type. */
export function duplicateFields(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item, i) => duplicateFields(item, `${path}[${i}]`));
  if (typeof value !== 'object' || value === null) return [];
  const seen = new Set<string>();
  return entriesOf(value).flatMap(([key, item]) => {
    const at = path === '' ? key : `${path}.${key}`;
    const errors = seen.has(key) ? [`duplicate field ${goQuote(at)}`] : [];
    seen.add(key);
    return [...errors, ...duplicateFields(item, at)];
  });
}
