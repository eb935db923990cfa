/** Checks how Part 2's steps read as one trip between the puzzles. */
import { expect, test } from 'vitest';
import { puzzles } from '../../src/explain/first-day/puzzles.ts';
import { measureAboveNext } from '../../src/generator/content/above-next.ts';
import { sentencesIn } from '../../src/generator/content/checks/prose.ts';
import { type BookStep, partTwoSteps } from '../../src/generator/content/steps.ts';

/** The first and last step before each puzzle. */
const STRETCHES = [
  [1, 3],
  [4, 6],
  [7, 9],
  [10, 13],
  [14, 16],
  [17, 19],
  [20, 23],
] as const;
/** Each short step, and how many words it may have above Next. */
const SHORT_STEPS = [
  [1, 180],
  [4, 260],
  [11, 180],
  [12, 260],
  [15, 260],
  [18, 180],
  [20, 260],
] as const;

const measure = (number: number) => measureAboveNext(partTwoSteps()[number - 1] as BookStep);

test.each(STRETCHES)('steps %i to %i have at most 1,150 words above Next', (first, last) => {
  const steps = partTwoSteps().slice(first - 1, last);
  expect(steps.reduce((sum, step) => sum + measureAboveNext(step).words, 0)).toBeLessThanOrEqual(1150);
});

test.each(SHORT_STEPS)('step %i has at most %i words above Next, and no program', (number, limit) => {
  expect(measure(number).words).toBeLessThanOrEqual(limit);
  expect(measure(number).hasProgram).toBe(false);
});

test.each([7, 9, 13, 14])('step %i has its hook or plugin above Next', (number) => {
  expect(measure(number).hasProgram).toBe(true);
});

test('a step’s sentence about intranet is only for readers of the puzzle before it', () => {
  const openers = partTwoSteps().flatMap(({ number, text }) => {
    const puzzle = /<AfterPuzzle id="(.+)">\n.*intranet.*\n<\/AfterPuzzle>/.exec(text)?.[1];
    return puzzle ? [[puzzle, number]] : [];
  });
  expect(openers).toEqual(puzzles.slice(1).map(({ steps }, before) => [puzzles[before]?.id, steps[0]]));
});

test('only the first sentence after each puzzle mentions intranet', () => {
  const mentions = partTwoSteps().flatMap(({ number, text }) =>
    sentencesIn(text).flatMap((sentence, index) =>
      sentence.text.includes('intranet') ? [[number, index]] : [],
    ),
  );
  expect(mentions).toEqual(STRETCHES.slice(1).map(([first]) => [first, 0]));
});
