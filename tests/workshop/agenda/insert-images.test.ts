import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatImage, insertImages } from '../../../src/workshop/agenda/insert-images.ts';
import { parseValid, withRows } from './agenda-text.ts';

const IMAGE = '![A](a.png)';

function insert(text: string, cursor: number): string {
  const edit = insertImages(text, cursor, IMAGE);
  return text.slice(0, edit.from) + edit.insert + text.slice(edit.to);
}

/** Inserts the image where the text has a `^`, and returns each row's Markdown or else its kind. */
const rowsAfterInsert = (text: string): string[] =>
  parseValid(insert(text.replace('^', ''), text.indexOf('^')))
    .agenda.rows.filter(({ kind }) => kind !== 'join')
    .map((row) => (row.kind === 'markdown' ? row.markdown : (row.handout ?? row.kind)));

test('formatImage describes an image by its name', () => {
  expect(formatImage('our-cluster.png')).toBe('![Our cluster](our-cluster.png)');
});

test.each([
  ['before the first line', 'slide: |\n  ^# B\n  c\nminutes: 1', [`${IMAGE}\n\n# B\nc`]],
  ['after the cursor’s block', 'slide: |\n  # ^B\n  c\nminutes: 1', [`# B\n\n${IMAGE}\nc`]],
  ['after a code block', 'slide: |\n  ```\n  b^\n  ```\nminutes: 1', [`\`\`\`\nb\n\`\`\`\n\n${IMAGE}`]],
  ['last, from outside the Markdown', 'slide: |\n  # B\nminutes: 1^', [`# B\n\n${IMAGE}`]],
  ['into an empty block', 'minutes: 1\nslide: |\n  ^', [IMAGE]],
  ['into an empty field', 'slide:^\nminutes: 1', [IMAGE]],
  ['into a plain text', 'slide: B^\nminutes: 1', [`B\n\n${IMAGE}`]],
  ['into a text with a comment', 'slide: "B^" # c\nminutes: 1', [`B\n\n${IMAGE}`]],
  ['into a row in braces', '{ slide: B^, minutes: 1 }', [`B\n\n${IMAGE}`]],
  ['into a handout', 'say: B\nhandout: |\n  c^\nminutes: 1', [`c\n\n${IMAGE}`]],
  ['after a row that isn’t a slide', '{ say: B^, minutes: 1 } # c', ['say', IMAGE]],
  ['before the last row', '{ show: end^, minutes: 1 }', [IMAGE]],
])('insertImages puts an image %s', (_, row, expected) => {
  expect(rowsAfterInsert(withRows(row))).toEqual([...expected, 'end']);
});

test('insertImages adds a row to a list in brackets', () => {
  expect(rowsAfterInsert('format: 1\ntitle: B\nrows: [{ say: C^, minutes: 1 }]')).toEqual([
    IMAGE,
    'say',
    'end',
  ]);
});

test('insertImages adds the image to one slide and changes no other row, from any line of a built-in agenda', () => {
  const text = readFileSync('content/workshop/agendas/your-rules.yaml', 'utf8');
  const before = parse(text).rows as object[];
  for (const { index } of text.matchAll(/$/gm)) {
    const rows = parse(insert(text, index)).rows as object[];
    const others = rows.filter((row) => !JSON.stringify(row).includes(IMAGE));
    expect(rows.length - others.length).toBe(1);
    expect(before).toEqual(expect.arrayContaining(others));
    expect(rows.length).toBeGreaterThanOrEqual(before.length);
  }
});
