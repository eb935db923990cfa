/** Chooses which of a file's exports to serve. */
import type { ProgramRun } from '../program.ts';
import { log } from './log.ts';

/** All exports that fit. The one called `name` replaces others with its plugin's or hook's name, such as its drafts. */
export function exported<T extends { readonly name: string }>(
  { exports }: ProgramRun,
  name: 'plugin' | 'webhook',
  fits: (value: unknown) => value is T,
): T[] {
  const among = (values: unknown[]): T[] => [...new Set(values.flat())].filter(fits);
  const named = among([exports[name]]);
  const served = among(Object.values(exports)).filter(
    (each) => named.includes(each) || !named.some((other) => other.name === each.name),
  );
  if (named.length > 0 && served.length > named.length)
    log('warn', `Every exported ${name} is served, although the book only runs the export "${name}".`);
  return served;
}
