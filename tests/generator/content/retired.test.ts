import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { chapterSlugs } from '../../../src/generator/content/chapters.ts';
import { sectionOf } from '../../../src/generator/content/mdx/claim-paragraphs.ts';
import { retiredPrograms, retiredTable, withOldAnchors } from '../../../src/generator/content/retired.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';

const html = '<h2 id="more">More</h2><details id="fold"><summary>Fold</summary>Text</details>';
const span = (id: string): string => `<span class="old-anchor" id="${id}"></span>`;

test('retired.yaml names only existing chapters and steps, and lists each retired program once', () => {
  const chapters = chapterSlugs().map(sectionOf);
  const steps = Object.keys(retiredTable()).filter((name) => !chapters.includes(name));
  expect(bookSteps().map(({ name }) => name)).toEqual(expect.arrayContaining(steps));
  const files = steps.flatMap(retiredPrograms).map(({ file }) => basename(file));
  expect(files.sort()).toEqual(globSync('*.ts', { cwd: 'content/cells/retired' }).sort());
});

test('an old anchor is inserted before its heading, inside its <details>, or at the top of the text', () => {
  expect(withOldAnchors(html, [['a', 'more']])).toBe(span('a') + html);
  expect(withOldAnchors(html, [['a', 'fold']])).toContain(`</summary>${span('a')}Text`);
  expect(withOldAnchors('<p>', [['a', 'text']])).toBe(`${span('a')}<p>`);
});

test('an old anchor follows its target through a second renaming', () => {
  expect(withOldAnchors(html, Object.entries({ a: 'b', b: 'fold' }))).toContain(`${span('a')}Text`);
});

test.each([
  [{ a: 'gone' }, "a leads to gone, which its step doesn't have"],
  [{ a: 'b', b: 'a' }, "which its step doesn't have"],
  [{ fold: 'more' }, 'the step still has fold'],
])('the invalid anchor redirects %j fail the build', (anchors, message) => {
  expect(() => withOldAnchors(html, Object.entries(anchors))).toThrow(message);
});
