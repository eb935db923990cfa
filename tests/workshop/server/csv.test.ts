/** Tests the CSV of a class's results: its `stuck` column, and its escaping of spreadsheet formulas. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CONTEST_CELL } from '../../../src/workshop/protocol/contest-entries.ts';
import { NO_RANKINGS } from '../../../src/workshop/protocol/saved-ranking.ts';
import { buildResultsCsv } from '../../../src/workshop/server/csv.ts';
import { contents } from './small-book.ts';

const choice = { hiddenSteps: [], hiddenMysteries: [] };
const plan = { ...contents, choice, own: [], customVotes: [], assigned: {}, problems: [] };
const ada = { number: 1, name: 'Ada', joined: 0, solved: [], usedSolutions: [] };
const lineOf = (name: string): string =>
  buildResultsCsv([{ ...ada, name }], plan, [], NO_RANKINGS, () => new Map()).split('\r\n')[1] ?? '';

test('the CSV’s `stuck` column is filled for each unsolved task with a submission, except the contest', () => {
  const sent = [
    ['card-0.ts', 'goals/kubeconfig/1', 'It was close.'],
    ['card-1.ts', 'client/robot.ts', '=1+1'],
    ['card-2.ts', 'client/other.ts', ''],
    ['card-3.ts', '', 'The program runs without an error.'],
    [CONTEST_CELL, 'goals/score/2', 'It pays no fines.'],
  ].map(([cell = '', task = '', verdict = ''], id) => ({
    id,
    cell,
    task,
    verdict,
    participant: 1,
    name: '',
    at: 0,
  }));
  const people = [
    { ...ada, solved: [{ cell: 'goals/kubeconfig/1', at: 0 }] },
    { ...ada, number: 2 },
  ];
  const lines = buildResultsCsv(people, plan, sent, NO_RANKINGS, () => new Map())
    .trim()
    .split('\r\n');
  expect(lines.slice(1).map((line) => line.replaceAll('1970-01-01T00:00:00.000Z', 'TIME'))).toEqual([
    '1,Ada,TIME,goals/kubeconfig/1,TIME,no,Reach prod.,goal,,,,,,,It pays no fines.,,',
    `1,Ada,TIME,client/robot.ts,,no,A robot,exercise,,,,,,,It pays no fines.,,"'=1+1"`,
    '1,Ada,TIME,client/other.ts,,no,,,,,,,,,It pays no fines.,,The code doesn’t solve it yet.',
    '2,Ada,TIME,,,,,,,,,,,,,,',
  ]);
});

test.each([',', ';', '\t', ' ', '|', ':'])(
  'no cell starts a formula if lines are split at %j',
  async (separator) => {
    const names = fc.string({ unit: fc.constantFrom(...'a1=+-@,;\t |:"\'') });
    const property = fc.property(names, (name) => {
      const cells = lineOf(name).split(separator);
      // When splitting at spaces, ignore one-character cells, because a lone `+` or `-` isn't a formula.
      for (const cell of separator === ' ' ? cells.filter(({ length }) => length > 1) : cells)
        expect(cell).not.toMatch(/^["\s]*[=+\-@]/);
    });
    await fc.assert(property, { seed: 1, numRuns: 2_000 });
  },
);

test.each([
  ['Anne-Marie', 'Anne-Marie'],
  ['ada@example.org', 'ada@example.org'],
  ['Ada + Bo', 'Ada + Bo'],
  ['Ada B. - Bo @ Acme', 'Ada B. - Bo @ Acme'],
  ['Team C++', 'Team C++'],
  ['+ Bo', `"'+ Bo"`],
  ['Ada +Bo', `"Ada '+Bo"`],
  ['Ada; + Bo', `"Ada; '+ Bo"`],
  ['=1 + 1', `"'=1 + 1"`],
  ['a;=1+1;', `"a;'=1+1;"`],
  ['007', `"'007"`],
  ['True', `"'True"`],
])('the name %s is written to the CSV as %s', (name, written) => {
  expect(lineOf(name)).toBe(`1,${written},1970-01-01T00:00:00.000Z,,,,,,`);
});
