import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const files = globSync(['src/**/*.{css,astro}', 'components/**/*.astro']);

function findFilesWith(selector: RegExp): string[] {
  expect(files).not.toEqual([]);
  return files.filter((file) => selector.test(readFileSync(file, 'utf8')));
}

// Chromium would flag each element that it tries for such a rule, and restyle them all after each key in an editor.
test('no style rule applies :has() to every element, as in `.list > :has(p)`', () => {
  expect(findFilesWith(/[^,\s]\s+\*?:has\(/)).toEqual([]);
});

// With one such rule on a page, Chromium restyles all lines of an editor whenever one of them is replaced.
test('no style rule selects whatever follows a tag or any element, as in `h3 + *` or `* + *`', () => {
  expect(findFilesWith(/[\s(](?:\*|[a-z]\w*) \+ \*\)?(?:,| \{)/)).toEqual([]);
});
