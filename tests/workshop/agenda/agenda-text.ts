/** Builds and parses small agendas for tests. */
import { type ParsedAgenda, parseAgenda } from '../../../src/workshop/agenda/parse.ts';
import { smallCatalog } from './small-catalog.ts';

/** Returns an agenda's YAML, in which the first row is on line 4. A row can have several lines. */
export const withRows = (...rows: string[]): string =>
  `format: 1\ntitle: Mine\nrows:\n${rows.map((row) => `  - ${row.replaceAll('\n', '\n    ')}\n`).join('')}`;

export function parseValid(input: string | Uint8Array): ParsedAgenda {
  const parsed = parseAgenda(input, smallCatalog);
  if ('problems' in parsed) throw new Error(parsed.problems[0]?.message);
  return parsed;
}

export function problemsOf(input: string | Uint8Array): string[] {
  const parsed = parseAgenda(input, smallCatalog);
  return 'problems' in parsed ? parsed.problems.map(({ line, message }) => `${line}: ${message}`) : [];
}
