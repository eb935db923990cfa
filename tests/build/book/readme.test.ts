/** Checks that the numbers in the README match the book, and that its example works as described. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { smallFiles } from '../../../src/build/book/small.ts';
import { bookSteps } from '../../../src/build/book/steps.ts';
import { followEdit, inWebhook } from '../../browser/state/change/follow-edit.ts';

const readme = readFileSync('README.md', 'utf8');
const countsOf = (pattern: RegExp): number[] =>
  [...readme.matchAll(pattern)].map(([, count]) => Number(count));
const stepsIn = (wanted: number): number => bookSteps().filter(({ part }) => part === wanted).length;

test.each([
  ['mysteries', /(\d+) (?:mysteries|broken clusters)/g, readdirSync('content/mysteries').length],
  ['steps', /(\d+) steps/g, bookSteps().length],
  ['steps in part one', /The first (\d+)/g, stepsIn(1)],
  ['steps in part two', /(\d+) more/g, stepsIn(2)],
])('the README has the right number of %s', (_what, pattern, count) => {
  expect([...new Set(countsOf(pattern))]).toEqual([count]);
});

test('the README has the right line count for the compact control plane', () => {
  const lines = Object.values(smallFiles()).join('\n').split('\n').length;
  expect(readme).toContain(`about ${(Math.round(lines / 100) * 100).toLocaleString('en')} lines`);
});

test('the README’s example edit affects steps 8, 13 and 21', async () => {
  const [, lines = ''] = /```ts(.*?)```/s.exec(readme) ?? [];
  const edit = await followEdit(7, inWebhook(lines));
  expect(edit?.later.map(({ step }) => step)).toEqual([8, 13, 21]);
});
