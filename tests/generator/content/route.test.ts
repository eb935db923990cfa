import { expect, test } from 'vitest';
import { loadChapterQuestions } from '../../../src/generator/content/chapter-questions.ts';
import { neighbors } from '../../../src/generator/content/neighbors.ts';
import type { Chapter } from '../../../src/generator/content/outline.ts';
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

test('Next and Back visit every step in order, with each puzzle in its place', () => {
  const route = [
    ['5-first-breath/', '0-prologue/'],
    [1, 2, 3, 'connect', 4, 5, 6, 'forbidden', 7, 8, 9, 'denied', 10, 11, 12, 13, 'pending'],
    [14, 15, 16, 'waiting', 17, 18, 19, 'image', 20, 21, 22, 23, 'crash'],
    ['7-life/', 24, 25, 26, 27, 28, 29, '7-life/night/'],
  ]
    .flat()
    .map(pathOf);
  expect(route.slice(0, -1).map((path) => neighbors(chapters, path).after?.path)).toEqual(route.slice(1));
  expect(route.slice(1).map((path) => neighbors(chapters, path).before?.path)).toEqual(route.slice(0, -1));
  expect(neighbors(chapters, '7-life/night/').after).toBeUndefined();
});

test.each([
  ['1-client/questions/', 4, 5],
  ['2-gate/questions/', 11, 12],
  ['3-handoff/questions/', 15, 16],
  ['4-node/questions/', 20, 21],
  ['5-first-breath/questions/', 23, 'crash'],
  ['7-life/questions/', 29, '7-life/night/'],
])('from %s, Back leads to %s, and Next to %s', (page, before, after) => {
  const around = neighbors(chapters, pathOf(page));
  expect([around.before?.path, around.after?.path]).toEqual([before, after].map(pathOf));
});
