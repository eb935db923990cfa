import { expect, test } from 'vitest';
import { Runtime } from '../../src/compact/cluster/runtime.ts';
import { chapterOfFile, clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { readChapterText } from '../../src/generator/content/chapter-text.ts';
import { chapterFile } from '../../src/generator/content/chapters.ts';
import { glossary } from '../../src/generator/content/glossary.ts';
import { readText } from '../../src/generator/content/read-text.ts';

test.each(clusterChapters)(
  'chapter $number has a short recap, whose bold terms are in the glossary',
  ({ slug }) => {
    const [recap = ''] = /^Here's what you've built\..*/m.exec(readText(chapterFile(slug))) ?? [];
    expect(recap.replaceAll(/<.*?>/g, '').split(' ').length).toBeLessThanOrEqual(80);
    const terms = [...recap.matchAll(/\*\*(.*?)\*\*/g)].map(([, term]) => term?.toLowerCase());
    expect(terms).not.toEqual([]);
    const known = glossary().flatMap(({ word, forms }) => [word, ...forms].map((each) => each.toLowerCase()));
    expect(known).toEqual(expect.arrayContaining(terms));
  },
);

test('chapter 4’s first task lists all of the runtime’s methods', () => {
  const { text = '' } = readChapterText(chapterOfFile('sync.ts')).tasks[0] ?? {};
  const listed = [...text.matchAll(/`([a-z]+[A-Z]\w+)`/g)].map(([, name]) => name);
  const methods = Object.getOwnPropertyNames(Runtime.prototype).filter((name) => name !== 'constructor');
  expect(listed.sort()).toEqual(methods.sort());
});
