import { expect, test } from 'vitest';
import { parseShortPath, shortPath } from '../../../src/generator/content/short-path.ts';

test('each page of the short path lists the steps that were skipped before it', () => {
  const gaps = shortPath().filter(({ skipped }) => skipped.length > 0);
  expect(gaps.map(({ step, skipped }) => [step?.number, skipped.map(({ number }) => number)])).toEqual([
    [7, [1, 2, 3, 4, 5, 6]],
    [13, [8, 9, 10, 11, 12]],
    [17, [15, 16]],
    [19, [18]],
    [21, [20]],
    [undefined, [29]],
  ]);
});

test('the short path sums up each gap in one or two sentences', () => {
  const segmenter = new Intl.Segmenter('en', { granularity: 'sentence' });
  for (const { meanwhile = '' } of shortPath())
    expect([...segmenter.segment(meanwhile)].length, meanwhile).toBeLessThanOrEqual(2);
});

test.each([
  ['{ name: scoring }', "there's no step scoring"],
  ['{ name: score }', 'give 3-handoff/score/ a "meanwhile"'],
  ['{ name: command-line, meanwhile: Nothing. }', 'give 1-client/command-line/ a "meanwhile"'],
])('parseShortPath rejects the first step %s', (step, message) => {
  expect(() => parseShortPath(`steps: [${step}]\nepilogue: { meanwhile: A lot. }`)).toThrow(message);
});
