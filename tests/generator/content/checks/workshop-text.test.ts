import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stepTitles } from '../../../../src/explain/step-titles.ts';
import { checkWorkshopReferences } from '../../../../src/generator/content/checks/workshop-text.ts';
import { contentIndex } from '../../../../src/generator/content/content-index.ts';

const bookIndex = contentIndex();

test('everything that the instructor’s pages refer to exists in the book', () => {
  const read = (name: string) => readFileSync(`content/workshop/${name}.mdx`, 'utf8');
  for (const name of ['agenda', 'steps', 'questions', 'network'])
    expect(checkWorkshopReferences(`${name}.mdx`, read(name), bookIndex)).toEqual([]);
});

test('a reference to something that isn’t in the book is reported with its line', () => {
  const text = [
    '<Show cell="handoff/nowhere.ts" /> <See belief="c99">',
    '<See claim="score/nothing"> <Points step={999}>',
  ].join('\n');
  expect(checkWorkshopReferences('a.mdx', text, bookIndex)).toEqual([
    'a.mdx:1: no chapter has the cell handoff/nowhere.ts',
    'a.mdx:1: no chapter has the belief c99',
    'a.mdx:2: no chapter has the claim score/nothing',
    `a.mdx:2: there is no step 999; the steps are 1 to ${stepTitles.length}`,
  ]);
});
