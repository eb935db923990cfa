import { expect, test } from 'vitest';
import { puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { loadChapterQuestions } from '../../../src/generator/content/chapter-questions.ts';
import { neighbors } from '../../../src/generator/content/neighbors.ts';
import type { Chapter } from '../../../src/generator/content/outline.ts';
import { minutesFor } from '../../../src/generator/content/reading-time.ts';
import {
  endsSitting,
  isSideTrip,
  phasesEndedBy,
  sittings,
  stepAfterSideTrip,
} from '../../../src/generator/content/route.ts';
import { bookSteps, stepNumbered } from '../../../src/generator/content/steps.ts';

const slugs = ['0-prologue', '1-client', '2-gate', '3-handoff', '4-node', '5-first-breath', '7-life'];
const chapters: Chapter[] = slugs.map((slug, number) => ({
  slug,
  number,
  title: slug,
  short: slug,
  summary: '',
  steps: bookSteps().filter(({ path }) => path.startsWith(`${slug}/`)),
  ending: loadChapterQuestions(slug),
}));
/** Returns the path of a step by its number, of a puzzle by its ID, or of any other page. */
const pathOf = (page: number | string): string =>
  typeof page === 'number'
    ? (stepNumbered(page)?.path ?? '')
    : page.endsWith('/')
      ? page
      : `first-day/${page}/`;

test('Next and Back follow the route from chapter 5 to Part 3', () => {
  const route = [
    ['5-first-breath/', '0-prologue/'],
    [2, 3, 'connect', 5, 6, 'forbidden', 7, 8, 9, 'denied', 10, 13, 14, 'pending'],
    [16, 'waiting', 17, 18, 19, 'image', 21, 22, 23, 'crash', '7-life/', 24],
  ]
    .flat()
    .map(pathOf);
  expect(route.slice(0, -1).map((path) => neighbors(chapters, path).after?.path)).toEqual(route.slice(1));
  expect(route.slice(1).map((path) => neighbors(chapters, path).before?.path)).toEqual(route.slice(0, -1));
});

test.each([
  [1, '0-prologue/', 2],
  [4, 3, 'connect'],
  [11, 10, 13],
  [12, 10, 13],
  [15, 14, 'pending'],
  [20, 19, 'image'],
  ['1-client/questions/', 'connect', 5],
  ['2-gate/questions/', 'pending', 16],
  ['3-handoff/questions/', 'pending', 16],
  ['4-node/questions/', 'image', 21],
  ['5-first-breath/questions/', 'crash', '7-life/'],
])('%s rejoins the route between %s and %s', (page, before, after) => {
  const around = neighbors(chapters, pathOf(page));
  expect([around.before?.path, around.after?.path]).toEqual([before, after].map(pathOf));
});

test('six steps are side trips', () => {
  expect(bookSteps().flatMap((step) => (isSideTrip(step) ? step.number : []))).toEqual([
    1, 4, 11, 12, 15, 20,
  ]);
});

test('a side trip whose Next is a puzzle also leads to the step after that puzzle', () => {
  expect(bookSteps().flatMap((step) => stepAfterSideTrip(step)?.number ?? [])).toEqual([5, 16, 21]);
});

test('the first puzzle after a phase links to its questions', () => {
  const phases = puzzles.map((puzzle) => phasesEndedBy(chapters, puzzle).map(({ number }) => number));
  expect(phases).toEqual([[1], [], [], [2, 3], [], [4], [5]]);
});

test('the sittings have each puzzle once, and take under an hour each', () => {
  expect(sittings.flat()).toEqual(puzzles);
  expect(
    puzzles
      .filter(endsSitting)
      .map(({ id }) => id)
      .join(' '),
  ).toBe('connect denied pending image crash');
  expect(sittings.map(minutesFor)).toEqual([25, 55, 30, 50, 30]);
});
