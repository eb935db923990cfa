import { expect, test } from 'vitest';
import { estimateMinutes, shortPath } from '../../../src/build/book/short-path.ts';

test('estimateMinutes counts each step and its “Your turn” exercise, but no exercise inside <More>', () => {
  const text = [
    '<Cell file="a.ts" />',
    '## Your turn: First',
    '<Exercise file="b.ts" minutes={12} />',
    '<More title="Exercise: Second">\n<Exercise file="c.ts" minutes={30} />\n</More>',
  ].join('\n\n');
  expect(estimateMinutes([{ text }, { text }, { text: 'No exercise.' }])).toEqual({
    reading: 20,
    exercises: 25,
  });
});

test('each step of the short path has a time estimate for its exercise', () => {
  expect(shortPath().map((step) => estimateMinutes([step]).exercises > 0)).toEqual(Array(6).fill(true));
});
