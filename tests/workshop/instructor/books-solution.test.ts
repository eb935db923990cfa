import { expect, test } from 'vitest';
import { contestAnswer, scoreAnswers } from '../../../src/generator/content/workshop/scheduler-answers.ts';
import { isBooksSolution } from '../../../src/workshop/instructor/books-solution.ts';
import { classCode } from '../../released/recordings.ts';
import { booksAnswer, followHints, listsNames, original, readsPrices } from './plugins.ts';

const isMarked = (program: string): boolean => isBooksSolution(program, [contestAnswer, ...scoreAnswers]);

test.each([
  ['as it is', readsPrices],
  ...classCode
    .filter(({ kind, cell }) => kind === 'submission' && cell === 'workbench/score.ts')
    .map(({ text }): [string, string] => ['as a release sent it', text]),
  ['the answer to the goal', booksAnswer],
  ['without comments, on one line', readsPrices.replace(/\/\/.*/g, '').replace(/\s+/g, ' ')],
  ['with CRLF and other quotes', readsPrices.replaceAll('\n', '\r\n').replaceAll("'", '"')],
  [
    'with another name and other numbers',
    readsPrices.replaceAll('points', 'sum').replace('170', '165').replace('+= 80', '+= 70'),
  ],
])('a copy of the book’s solution is detected: %s', (_, program) => {
  expect(isMarked(program)).toBe(true);
});

test('a participant’s own plugin isn’t taken for a copy, even if it follows every hint or quotes the solution', () => {
  const own = [original, listsNames, ...followHints, `${original}\n/*\n${contestAnswer}\n*/`];
  expect(own.filter(isMarked)).toEqual([]);
});
