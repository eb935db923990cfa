import { expect, test } from 'vitest';
import { isLinkOpen } from '../../../src/workshop/participant/is-link-open.ts';

test.each([
  ['workbench/mutate/', 'workbench/mutate/#main', true],
  ['workbench/score/#contest', 'workbench/score/#contest', true],
  ['workbench/score/#contest', 'workbench/score/', true],
  ['workbench/score/#contest', 'workbench/mutate/', false],
  ['mysteries/play/#refused/1', 'mysteries/play/#refused/1', true],
  ['mysteries/play/#refused/1', 'mysteries/play/#refused', true],
  ['mysteries/play/#refused/1', 'mysteries/play/#refused/2', false],
  ['mysteries/play/#refused/1', 'mysteries/play/#stuck-pending/1', false],
  ['3-handoff/score/#try-it', '3-handoff/score/#try-it', false],
])('the class’s link to %s counts as open at %s: %s', (link, page, isOpen) => {
  const book = 'http://localhost/book/';
  expect(isLinkOpen(new URL(link, book), new URL(page, book))).toBe(isOpen);
});
