/** Chooses which of a file's exports to serve. */
import type { ProgramRun } from '../program.ts';
import { log } from './log.ts';

/** As in the book, the export called `name` is the only one that counts. Without it, all exports that fit do. */
export function exported<T>(
  { exports }: ProgramRun,
  name: 'plugin' | 'webhook',
  fits: (value: unknown) => value is T,
): T[] {
  const among = (values: unknown[]): T[] => [...new Set(values.flat())].filter(fits);
  const all = among(Object.values(exports));
  const named = among([exports[name]]);
  if (named.length === 0) return all;
  if (all.length > named.length)
    log('warn', `Only the export "${name}" is served. To serve the others too, rename it.`);
  return named;
}
