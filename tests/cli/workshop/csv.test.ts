/** Names stay text in a spreadsheet. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { csvOf } from '../../../src/cli/workshop/class/csv.ts';

const lineOf = (name: string): string =>
  csvOf([{ number: 1, name, joined: 0, solved: [], usedSolutions: [] }], new Map(), [], {
    results: {},
  }).split('\r\n')[1] ?? '';

test.each([',', ';', '\t', ' ', '|', ':'])(
  'no cell starts a formula if lines are split at %j',
  (separator) => {
    const names = fc.string({ unit: fc.constantFrom(...'a1=+-@,;\t |:"\'') });
    const property = fc.property(names, (name) => {
      for (const cell of lineOf(name).split(separator)) expect(cell).not.toMatch(/^["\s]*[=+\-@]/);
    });
    fc.assert(property, { seed: 1, numRuns: 500 });
  },
);

test.each([
  ['Anne-Marie', 'Anne-Marie'],
  ['ada@example.org', 'ada@example.org'],
  ['a;=1+1;', `"a;'=1+1;"`],
  ['007', `"'007"`],
  ['True', `"'True"`],
])('%s is written as %s', (name, written) => {
  expect(lineOf(name)).toBe(`1,${written},1970-01-01T00:00:00.000Z,,,,,,,,,,,,`);
});
