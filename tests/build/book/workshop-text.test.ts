import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { placedThings } from '../../../src/build/book/placed-things.ts';
import { mistakesInWorkshop } from '../../../src/build/book/workshop-text.ts';
import { stepTitles } from '../../../src/explain/step-titles.ts';

const things = placedThings();

test('the agendas add up, and all that the instructor’s pages name is in the book', () => {
  const read = (name: string) => readFileSync(`content/workshop/${name}.mdx`, 'utf8');
  for (const name of ['agenda', 'steps', 'questions', 'network'])
    expect(mistakesInWorkshop(`${name}.mdx`, read(name), things)).toEqual([]);
  expect([...read('agenda').matchAll(/<Agenda minutes=\{(\d+)\}/g)].map(([, minutes]) => minutes)).toEqual([
    '90',
    '90',
    '90',
    '480',
    '235',
  ]);
});

test('what does not add up or is not there is told with its line', () => {
  const text = [
    '<Agenda minutes={30}>',
    '<Slot at="0:00" minutes={10}>',
    '<Slot at="0:15" minutes={10}>',
    '</Agenda>',
    '<Show cell="handoff/nowhere.ts" /> <See belief="c99">',
    '<See claim="score/nothing"> <Points step={999}>',
  ].join('\n');
  expect(mistakesInWorkshop('a.mdx', text, things)).toEqual([
    'a.mdx:3: this begins at 0:10, when what is above it has ended, not at 0:15',
    'a.mdx:4: the parts take 20 minutes, the agenda has 30',
    'a.mdx:5: no chapter has the cell handoff/nowhere.ts',
    'a.mdx:5: no chapter has the belief c99',
    'a.mdx:6: no chapter has the claim score/nothing',
    `a.mdx:6: there is no step 999; the steps are 1 to ${stepTitles.length}`,
  ]);
});
