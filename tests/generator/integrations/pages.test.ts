import { expect, test } from 'vitest';
import { outputFileOf, sortByRenderOrder } from '../../../src/generator/integrations/pages.ts';

test('a page is written to index.html in its folder, except for endpoints and the 404 page', () => {
  expect(outputFileOf('/', { type: 'page' })).toBe('index.html');
  expect(outputFileOf('/3-handoff/score/', { type: 'page' })).toBe('3-handoff/score/index.html');
  expect(outputFileOf('/source/tsconfig.json', { type: 'page' })).toBe('source/tsconfig.json/index.html');
  expect(outputFileOf('/cells.json', { type: 'endpoint' })).toBe('cells.json');
  expect(outputFileOf('/404', { type: 'page' })).toBe('404.html');
});

test('the title page is built first, then the text, and the source of the engine last', () => {
  const files = ['book/', 'cards/one-pod.png', 'source/sim/', '3-handoff/score/', 'lab/', 'cells.json', ''];
  expect(sortByRenderOrder(files, (file) => (file.includes('.') ? file : `${file}index.html`))).toEqual([
    ...['', 'cells.json', '3-handoff/score/', 'lab/', 'book/', 'cards/one-pod.png', 'source/sim/'],
  ]);
});

test('the five chapters are built before the stories, the steps and the other chapters', () => {
  const chapters = ['1-client/index.html', '5-first-breath/index.html'];
  const later = ['stories/pod.json', '0-prologue/index.html', '1-client/post/index.html'];
  expect(sortByRenderOrder([...later, ...chapters], (file) => file)).toEqual([...chapters, ...later]);
});
