/** The README's counts are those of the book. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bookSteps } from '../../../src/build/book/steps.ts';

const readme = readFileSync('README.md', 'utf8');
const countsOf = (pattern: RegExp): number[] =>
  [...readme.matchAll(pattern)].map(([, count]) => Number(count));
const stepsIn = (wanted: number): number => bookSteps().filter(({ part }) => part === wanted).length;

test.each([
  ['mysteries', /(\d+) (?:mysteries|broken clusters)/g, readdirSync('content/mysteries').length],
  ['steps', /(\d+) steps/g, bookSteps().length],
  ['steps in part one', /The first (\d+)/g, stepsIn(1)],
  ['steps in part two', /(\d+) more/g, stepsIn(2)],
])('%s', (_what, pattern, count) => {
  expect([...new Set(countsOf(pattern))]).toEqual([count]);
});
