import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

// Chromium would flag each element that it tries for such a rule, and restyle them all after each key in an editor.
test('no style rule applies :has() to every element, as in `.list > :has(p)`', () => {
  const files = globSync(['src/**/*.{css,astro}', 'components/**/*.astro']);
  const hasSuchRule = (file: string): boolean => /[^,\s]\s+\*?:has\(/.test(readFileSync(file, 'utf8'));
  expect(files).not.toEqual([]);
  expect(files.filter(hasSuchRule)).toEqual([]);
});
