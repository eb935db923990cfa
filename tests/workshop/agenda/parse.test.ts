import { expect, test } from 'vitest';
import { decodeTextFile } from '../../../src/explain/yaml-file/file-text.ts';
import { agendaFormat } from '../../../src/workshop/agenda/format.ts';
import { type ParsedAgenda, parseAgenda } from '../../../src/workshop/agenda/parse.ts';
import { buildSlides } from '../../../src/workshop/agenda/slides.ts';
import { listRowWarnings } from '../../../src/workshop/agenda/warnings.ts';
import { pngNamed } from '../../browser/state/saved-work/sample-images.ts';
import { parseValid, problemsOf, withRows } from './agenda-text.ts';
import { SMALL_AGENDA, smallCatalog } from './small-catalog.ts';

const rowsOf = (input: string | Uint8Array) => parseValid(input).agenda.rows;

/** Returns the slides of these rows, without the "join" and "end" slides that every agenda gets. */
const slidesOf = (...rows: string[]) => buildSlides(parseValid(withRows(...rows)).agenda).slice(1, -1);

const questionsOf = (...rows: string[]) =>
  rowsOf(withRows(...rows)).flatMap((row) => (row.kind === 'question' ? row.question : []));

test('rows get start times, titles and notes, and “join” and “end” rows are added', () => {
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
    { notes: '', isOptional: false },
    { notes: 'Mine.', isOptional: true },
  ]);
});

test.each([
  ['{ show: scroe, minutes: 5 }', '“show” doesn’t know “scroe”. Did you mean “score”?'],
  ['{ task: mutate, minutes: 5 }', '“task” doesn’t know “mutate”. Did you mean “workbench/mutate”?'],
  ['{ show: created, minutes: 5 }', '“show” doesn’t know “created”. Did you mean “ask: created”?'],
  [
    '{ ask: why-not, minutes: 5 }',
    '“ask” doesn’t know “why-not”. To ask your own question, add its “choices”.',
  ],
  [
    '{ show: scheduler, minutes: 5 }',
    '“show” doesn’t know “scheduler”. The IDs are listed below the editor.',
  ],
  [
    '{ show: score, stops: [end], minutes: 5 }',
    '“stops” doesn’t know “end”. The IDs here are nodes, winner.',
  ],
  ['{ show: score, stops: [], whatIfs: [], minutes: 5 }', '“stops” and “whatIfs” can’t both be empty.'],
  ['{ say: Hi, stops: [nodes], minutes: 5 }', '“stops” only works in a row that shows a chapter or a step.'],
  ['{ ask: Why?, choices: [a], minutes: 5 }', '“choices” should have 2 to 6 items.'],
  ['{ ask: Why?, choices: [a, b, c, d, e, f, g], minutes: 5 }', '“choices” should have 2 to 6 items.'],
  ['{ ask: Why?, choices: [a, a], minutes: 5 }', 'Item 2 of “choices” repeats an earlier choice.'],
  [
    '{ ask: Why?, choices: [x, y], answer: 1, minutes: 5 }',
    '“answer” should be a letter from A to B, or the text of a choice.',
  ],
  ['{ show: score, break: true, minutes: 5 }', '“break” needs a sentence in “say”.'],
  [
    '{ ask: Why?, choices: [x, y], explanation: So., minutes: 5 }',
    '“explanation” needs an “answer”. For a poll, leave out both.',
  ],
  [
    '{ show: "https://example.com/3-handoff/score/", minutes: 5 }',
    'A row takes one of the book’s IDs, and never an address. Did you mean “score”?',
  ],
  ['{ show: score, minutes: 5, optinal: true }', 'There’s no field “optinal”. Did you mean “optional”?'],
  ['{ show: score, minutes: 5 min }', '“minutes” should be a whole number, such as 10.'],
  ['{ show: score }', '“minutes” is missing.'],
  ['score', 'Item 2 of “rows” should look like “{ show: score, minutes: 5 }”.'],
  ['{ minutes: 5 }', 'This row needs one of the fields “show”, “ask”, “task”, “say” and “slide”.'],
  [
    '{ show: score, ask: created, minutes: 5 }',
    'This row has both “show” and “ask”. Start a new row with a dash.',
  ],
  [
    '{ show: join, minutes: 5 }',
    'Only rows with “slide” can come before “join”. To show how to join again, press J.',
  ],
])('the invalid row %s is reported with its line number and a helpful message', (row, message) => {
  expect(problemsOf(withRows('{ say: Hello, minutes: 1 }', row))).toEqual([`5: ${message}`]);
});

test('a step can be written as “step 14”, and minutes can be in quotes', () => {
  expect(rowsOf(withRows('{ show: step 14, minutes: "5" }'))).toEqual(
    rowsOf(withRows('{ show: score, minutes: 5 }')),
  );
});

test('a Markdown slide can come before the “join” row, and takes its title from its heading', () => {
  const rows = rowsOf(
    withRows('slide: |\n  Welcome to\n  # **Our** `Pods`\nminutes: 1', '{ show: join, minutes: 2 }'),
  );
  expect(rows.map(({ title }) => title)).toEqual(['Our `Pods`', 'Join', 'Take it home']);
});

test('a row shows only the scenes, stops and what-ifs that it lists', () => {
  expect(
    slidesOf(
      '{ show: story, scenes: [report], minutes: 1 }',
      '{ show: score, stops: [Winner], whatIfs: [], minutes: 1 }',
      '{ show: score, stops: [], minutes: 1 }',
    ),
  ).toMatchObject([
    { scene: { id: 'report' } },
    { stop: 1, stops: [1] },
    { kind: 'guess' },
    { kind: 'outcome' },
  ]);
});

test('a quiz ends with its answer, and a poll with its votes', () => {
  const slides = slidesOf(
    '{ ask: Quiz?, choices: [x, y], answer: B, minutes: 1 }',
    '{ ask: Poll?, choices: [x, y], minutes: 1 }',
  );
  expect(slides.map(({ kind }) => kind)).toEqual(['question', 'votes', 'answer', 'question', 'votes']);
});

test.each(['b', '1.30'])(
  'choices keep their spelling, and the answer %s selects the second one',
  (answer) => {
    const [question] = questionsOf(
      `{ ask: Which?, choices: [True, 1.30], answer: ${answer}, explanation: So., minutes: 1 }`,
    );
    expect(question?.choices).toEqual([
      { says: 'True', because: '', isRight: false },
      { says: '1.30', because: 'So.', isRight: true },
    ]);
  },
);

test('a question gets a new ID if its choices change, but not if its answer changes', () => {
  const poll = '{ ask: Which?, choices: [x, y], minutes: 1 }';
  const ids = questionsOf(poll, poll.replace('x, y', 'y, x')).map(({ id }) => id);
  expect(new Set(ids).size).toBe(2);
  expect(questionsOf(poll.replace('minutes: 1', 'answer: A, notes: Wait., minutes: 2'))[0]?.id).toBe(ids[0]);
});

test('a code block in a question is separated from its title, and keeps its indentation', () => {
  const row = 'ask: |\n  Is `a` valid?\n  ```yaml\n  a:\n    b: 1\n  ```\nchoices: [x, y]\nminutes: 1';
  expect(questionsOf(row)).toMatchObject([{ title: 'Is `a` valid?', code: 'a:\n  b: 1' }]);
});

test('rowAtLine finds the row that a line belongs to', () => {
  const { rowAtLine } = parseValid(withRows('say: One\nminutes: 1', '{ say: Two, minutes: 1 }'));
  expect([1, 4, 5, 6, 7].map(rowAtLine)).toEqual([0, 1, 1, 2, 2]);
});

test('unquoted text with a # gets a warning that YAML reads the rest as a comment', () => {
  const { agenda, warnings } = parseValid(
    withRows(
      'say: What is the #1 cause?\nminutes: 1 # or two',
      'ask: created # easy\nminutes: 1',
      'say: "#1" # quoted\nminutes: 1',
    ),
  );
  expect(agenda.rows[1]?.title).toBe('What is the');
  expect(warnings).toMatchObject([{ line: 4, message: expect.stringContaining('“#1 cause?” as a comment') }]);
});

test('a missing image, an image’s URL and a Mermaid block get warnings, but a saved image and code don’t', () => {
  const text = withRows(
    'slide: |\n  ![a](img/Logo.png) `![a](c.png)`\n  - ![a](b.png)\n\n  ```mermaid\n  a\n  ```\nminutes: 1',
    '{ say: Hello, handout: "![a](https://example.com/logo.png)", minutes: 1 }',
  );
  const images = new Map([['logo.png', pngNamed('logo.png')]]);
  const { agenda, warnings } = parseAgenda(text, smallCatalog, images) as ParsedAgenda;
  expect(warnings).toMatchObject([
    { line: 6, message: expect.stringContaining('“b.png” is missing') },
    { line: 8, message: expect.stringContaining('Mermaid') },
    { line: 12, message: expect.stringContaining('from a URL') },
  ]);
  expect(agenda.rows.flatMap((row) => listRowWarnings(row, images))).toEqual(
    warnings.map(({ message }) => message),
  );
});

test('a slide’s title decodes entities, and can be an image’s description', () => {
  const rows = rowsOf(
    withRows('{ slide: "# A &rarr; B", minutes: 1 }', '{ slide: "![Our cluster](a.png)", minutes: 1 }'),
  );
  expect(rows.slice(1, 3).map(({ title }) => title)).toEqual(['A → B', 'Our cluster']);
});

test('an agenda is limited to 200 rows and 100 kB', () => {
  const many = (count: number): string =>
    withRows(...Array(count).fill('{ show: score, minutes: 1, title: A, notes: B, optional: true }'));
  expect(rowsOf(many(200))).toHaveLength(202);
  expect(problemsOf(many(201))).toEqual(['3: “rows” can have at most 200 items.']);
  expect(problemsOf(`${SMALL_AGENDA}# ${'x'.repeat(100_000)}`)).toEqual([
    '1: This file is too large. An agenda can have 100 kB.',
  ]);
});

test.each(['\r', '\r\n', '\r\r\n'])(
  'folded text with the line ending %j gets no extra line breaks',
  (ending) => {
    const text = 'title: >\n  One\n  line\n\n  Two\n';
    expect(decodeTextFile(text.replaceAll('\n', ending), agendaFormat)).toBe(text);
  },
);

test('a BOM, CRLF, UTF-16 and empty documents are accepted, but an empty or Latin-1 file isn’t', () => {
  const windows = `\uFEFF${SMALL_AGENDA.replaceAll('\n', '\r\n')}`;
  for (const input of [windows, Buffer.from(windows, 'utf16le'), `---\n---\n${SMALL_AGENDA}---\n`])
    expect(rowsOf(input)).toEqual(rowsOf(SMALL_AGENDA));
  expect(problemsOf('')).toEqual(['1: This file is empty. An agenda starts with “format: 1”.']);
  expect(problemsOf(Buffer.from('title: Café', 'latin1'))).toEqual([
    '1: Line 1 of this file isn’t UTF-8 text. Save the file as UTF-8.',
  ]);
});
