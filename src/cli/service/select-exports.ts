/** Chooses which of a file's exports to serve. */
import type { ProgramRun } from '../program.ts';
import { log } from './log.ts';

/**
 * Returns all exports that pass `fits`. If the export called `name` has the same `.name` as another one, such
 * as an earlier draft, the other one is left out.
 */
export function selectExports<T extends { readonly name: string }>(
  { exports }: ProgramRun,
  name: 'plugin' | 'webhook',
  fits: (value: unknown) => value is T,
): T[] {
  const filterFitting = (values: unknown[]): T[] => [...new Set(values.flat())].filter(fits);
  const named = filterFitting([exports[name]]);
  const served = filterFitting(Object.values(exports)).filter(
    (each) => named.includes(each) || !named.some((other) => other.name === each.name),
  );
  if (named.length > 0 && served.length > named.length)
    log('warn', `Every exported ${name} is served, although the book only runs the export "${name}".`);
  return served;
}
