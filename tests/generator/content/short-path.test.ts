import { expect, test } from 'vitest';
import { parseShortPath, shortPath, shortPathNeighbors } from '../../../src/generator/content/short-path.ts';

test('each page of the short path lists the steps that were skipped before it', () => {
  const gaps = shortPath().filter(({ skipped }) => skipped.length > 0);
  expect(gaps.map(({ step, skipped }) => [step.number, skipped.map(({ number }) => number)])).toEqual([
    [2, [1]],
    [5, [4]],
    [10, [8, 9]],
    [13, [11, 12]],
    [17, [15, 16]],
    [21, [20]],
  ]);
});

test.each([
  [2, undefined, 3],
  [7, 6, 10],
  [23, 22, undefined],
  // Skipped steps lead back to the short path.
  [1, undefined, 2],
  [8, 7, 10],
])('on the short path, step %d is between the steps %s and %s', (number, before, after) => {
  const around = shortPathNeighbors(number);
  expect([around.before?.step.number, around.after?.step.number]).toEqual([before, after]);
});

test('the short path sums up each gap in one or two sentences', () => {
  const segmenter = new Intl.Segmenter('en', { granularity: 'sentence' });
  for (const { meanwhile = '' } of shortPath())
    expect([...segmenter.segment(meanwhile)].length, meanwhile).toBeLessThanOrEqual(2);
});

test.each([
  ['{ name: scoring }', "there's no step scoring"],
  ['{ name: rollout }', "there's no step rollout in Part 2"],
  ['{ name: score }', 'give 3-handoff/score/ a "meanwhile"'],
  ['{ name: command-line, meanwhile: Nothing. }', 'give 1-client/command-line/ a "meanwhile"'],
])('parseShortPath rejects the first step %s', (step, message) => {
  expect(() => parseShortPath(`steps: [${step}]`)).toThrow(message);
});
