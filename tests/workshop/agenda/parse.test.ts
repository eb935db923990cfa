import { expect, test } from 'vitest';
import { parseAgenda } from '../../../src/workshop/agenda/parse.ts';
import { SMALL_AGENDA, smallCatalog } from './small-catalog.ts';

const withRows = (...rows: string[]): string =>
  `format: 1\ntitle: Mine\nrows:\n${rows.map((row) => `  - ${row}\n`).join('')}`;

function rowsOf(input: string | Uint8Array) {
  const parsed = parseAgenda(input, smallCatalog);
  if ('problems' in parsed) throw new Error(parsed.problems[0]?.message);
  return parsed.agenda.rows;
}

function problemsOf(input: string | Uint8Array): string[] {
  const parsed = parseAgenda(input, smallCatalog);
  return 'problems' in parsed ? parsed.problems.map(({ line, message }) => `${line}: ${message}`) : [];
}

test('rows get their starts, titles and notes, between joining and the end', () => {
  const rows = rowsOf(
    withRows(
      '{ show: 14, minutes: 5 }',
      '{ show: score, minutes: 2, title: Again, notes: Mine., optional: true }',
      '{ ask: created, minutes: 3 }',
      '{ say: <b>Coffee</b>, minutes: 15 }',
    ),
  );
  expect(rows.map(({ kind, start, title }) => [kind, start, title])).toEqual([
    ['join', 0, 'Join'],
    ['step', 0, 'Why node-1?'],
    ['step', 5, 'Again'],
    ['question', 7, 'Why “created”?'],
    ['say', 10, '<b>Coffee</b>'],
    ['end', 25, 'Take it home'],
  ]);
  expect(rows.slice(1, 3)).toMatchObject([
    { notes: 'A score is only a vote.', isOptional: false },
    { notes: 'Mine.', isOptional: true },
  ]);
});

test.each([
  ['{ show: scroe, minutes: 5 }', '“show” doesn’t know “scroe”. Did you mean “score”?'],
  ['{ task: mutate, minutes: 5 }', '“task” doesn’t know “mutate”. Did you mean “workbench/mutate”?'],
  ['{ show: created, minutes: 5 }', '“show” doesn’t know “created”. Did you mean “ask: created”?'],
  ['{ ask: why-not, minutes: 5 }', '“ask” doesn’t know “why-not”. The closest ID is “created”.'],
  [
    '{ show: "https://example.com/3-handoff/score/", minutes: 5 }',
    'A row takes one of the book’s IDs, and never an address. Did you mean “score”?',
  ],
  ['{ show: score, minutes: 5, optinal: true }', 'There’s no field “optinal”. Did you mean “optional”?'],
  ['{ show: score, minutes: 5 min }', '“minutes” should be a whole number, such as 10.'],
  ['{ show: score }', '“minutes” is missing.'],
  ['score', 'Item 2 of “rows” should look like “{ show: score, minutes: 5 }”.'],
  ['{ minutes: 5 }', 'This row needs one of the fields “show”, “ask”, “task” and “say”.'],
  [
    '{ show: score, ask: created, minutes: 5 }',
    'This row has both “show” and “ask”. Start a new row with a dash.',
  ],
  ['{ show: join, minutes: 5 }', 'Only the first row can be “join”. To show that slide again, press J.'],
])('%s gets its line and a suggestion', (row, message) => {
  expect(problemsOf(withRows('{ say: Hello, minutes: 1 }', row))).toEqual([`5: ${message}`]);
});

test('an agenda has up to 200 rows and 100 kB', () => {
  const many = (count: number): string =>
    withRows(...Array(count).fill('{ show: score, minutes: 1, title: A, notes: B, optional: true }'));
  expect(rowsOf(many(200))).toHaveLength(202);
  expect(problemsOf(many(201))).toEqual(['3: “rows” can have at most 200 items.']);
  expect(problemsOf(`${SMALL_AGENDA}# ${'x'.repeat(100_000)}`)).toEqual([
    '1: This file is too large. An agenda can have 100 kB.',
  ]);
});

test('a BOM, Windows line endings, UTF-16 and empty documents change nothing', () => {
  const windows = `\uFEFF${SMALL_AGENDA.replaceAll('\n', '\r\n')}`;
  for (const input of [windows, Buffer.from(windows, 'utf16le'), `---\n---\n${SMALL_AGENDA}---\n`])
    expect(rowsOf(input)).toEqual(rowsOf(SMALL_AGENDA));
  expect(problemsOf('')).toEqual(['1: This file is empty. An agenda starts with “format: 1”.']);
  expect(problemsOf(Buffer.from('title: Café', 'latin1'))).toEqual([
    '1: This file isn’t text. Save it as UTF-8.',
  ]);
});
