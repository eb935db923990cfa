// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ASIDE_LABEL } from '../../../../src/generator/content/chapter-text.ts';
import {
  AGENDA_IDS,
  bookCatalog,
  loadBookAgenda,
} from '../../../../src/generator/content/workshop/catalog.ts';
import { totalMinutes } from '../../../../src/workshop/agenda/agenda.ts';
import { parseAgenda } from '../../../../src/workshop/agenda/parse.ts';
import { listSlideKeys } from '../../../../src/workshop/agenda/row-keys.ts';
import { buildSlides } from '../../../../src/workshop/agenda/slides.ts';
import { listPartIds, listSubjects } from '../../../../src/workshop/agenda/subjects.ts';
import { collectNotes } from '../../../../src/workshop/presenter/slide-note.ts';
import { escapeText } from '../../../../src/workshop/server/csv.ts';
import { withRows } from '../../../workshop/agenda/agenda-text.ts';

test('the book’s agendas are valid, and add up to the expected minutes', async () => {
  const totals = await Promise.all(
    AGENDA_IDS.map(async (id) => [id, totalMinutes(await loadBookAgenda(id))]),
  );
  expect(Object.fromEntries(totals)).toEqual({
    'five-chapters': 90,
    'hands-on': 90,
    'your-rules': 90,
    '90-minutes': 90,
    'build-your-own': 90,
    'a-day': 480,
    'part-two': 235,
  });
  expect(readdirSync('content/workshop/agendas').sort()).toEqual(AGENDA_IDS.map((id) => `${id}.yaml`).sort());
});

test('the hands-on agenda has 35 minutes of tasks, and each slide has enough time and its own notes', async () => {
  const agenda = await loadBookAgenda('hands-on');
  const slides = buildSlides(agenda);
  const tasks = agenda.rows.filter(({ kind }) => kind === 'task');
  expect(tasks.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(35);
  for (const [index, { title, minutes, slideNotes = [] }] of agenda.rows.entries()) {
    const count = slides.filter(({ row }) => row === index).length;
    expect((60 * minutes) / count, title).toBeGreaterThanOrEqual(40);
    expect(slideNotes.length, title).toBeLessThanOrEqual(count);
  }
  const notes = slides.map((slide) => collectNotes(agenda, slide));
  expect(notes.filter((text, index) => !text || notes.indexOf(text) !== index)).toEqual([]);
});

test.for(AGENDA_IDS)('the notes of the agenda %s only name steps that it shows', async (id) => {
  const agenda = await loadBookAgenda(id);
  const shown = agenda.rows.flatMap((row) => (row.kind === 'step' ? row.step.number : []));
  const named = buildSlides(agenda).flatMap(
    (slide) => collectNotes(agenda, slide).match(/(?<=step )\d+/gi) ?? [],
  );
  expect(named.filter((number) => !shown.includes(Number(number)))).toEqual([]);
});

test.for(['five-chapters', 'hands-on'])(
  'each task of the agenda %s has a hint with code, and a row with its answer',
  async (id) => {
    const { rows } = await loadBookAgenda(id);
    const tasks = rows.flatMap((row) => (row.kind === 'task' ? row.task : []));
    expect(tasks.filter(({ hints }) => !hints.some(({ code }) => code))).toEqual([]);
    expect(rows.flatMap((row) => (row.kind === 'task-answer' ? row.task : []))).toEqual(tasks);
  },
);

test('five-chapters has a vote and a task for each chapter, and notes for each slide', async () => {
  const agenda = await loadBookAgenda('five-chapters');
  const slides = buildSlides(agenda);
  const ids = [1, 2, 3, 4, 5].map((number) => `chapter-${number}`);
  expect(slides.flatMap((slide) => (slide.kind === 'votes' ? slide.question.id : []))).toEqual(ids);
  expect(slides.flatMap((slide) => (slide.kind === 'task' ? slide.task.id : []))).toEqual(ids);
  expect(slides.filter((slide) => !collectNotes(agenda, slide))).toEqual([]);
  // A chapter's last note is about its whole file, so it has to move if the chapter gains a passage.
  for (const { row, part } of slides.filter(({ kind }) => kind === 'card'))
    expect(agenda.rows[row]?.slideNotes).toHaveLength(part + 1);
  // Asides go into the notes of passages, answers and tasks, but never into the text that a slide shows.
  const withAside = slides.filter((slide) => collectNotes(agenda, slide).includes(ASIDE_LABEL));
  expect(new Set(withAside.map(({ kind }) => kind))).toEqual(new Set(['passage', 'answer', 'task']));
  for (const slide of withAside) {
    const shown = slide.kind === 'passage' ? slide.passage.notes.split('\n\n')[0] : slide;
    expect(JSON.stringify(shown, (key, value) => (key === 'notes' ? undefined : value))).not.toContain(
      ASIDE_LABEL,
    );
  }
});

test.for([
  ['stops: [try-it, the-scores], whatIfs: []', ['passage the-scores', 'card']],
  ['stops: [without]', ['passage without', 'question', 'votes', 'answer']],
])('a chapter’s row with “%s” only has those slides', async ([fields, keys]) => {
  const parsed = parseAgenda(withRows(`{ show: chapter-3, ${fields}, minutes: 5 }`), await bookCatalog());
  expect('agenda' in parsed && listSlideKeys(buildSlides(parsed.agenda)).slice(1, -1)).toEqual(keys);
});

const namedIds = async (): Promise<string[]> =>
  listSubjects(await bookCatalog()).flatMap(({ verb, id, subject }) => [
    `${verb}: ${id}`,
    ...Object.entries(listPartIds(subject)).flatMap(([field, parts]) =>
      parts.map((part) => `${verb}: ${id}, ${field}: ${part}`),
    ),
  ]);

test('every ID in the catalog is unique', async () => {
  const ids = await namedIds();
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test('an instructor’s agenda can still name every released ID', async () => {
  const released = readFileSync('tests/released/agenda-ids.list', 'utf8').trim().split(/\r?\n/);
  expect((await namedIds()).sort(), 'add a line for a new ID, but never change one').toEqual(released.sort());
});

test('each story scene, animation stop and what-if has its own speaker note', async () => {
  const { scenes, steps } = await bookCatalog();
  for (const parts of [scenes, ...steps.map(({ stops }) => stops)])
    expect(new Set(parts.flatMap(({ notes }) => notes || [])).size).toBe(parts.length);
  expect(steps.flatMap(({ whatIfs }) => whatIfs).filter(({ answer }) => !answer)).toEqual([]);
  expect(steps.find(({ id }) => id === 'created')?.whatIfs[0]?.answer).toMatch(
    /^Yes\. kubectl still says `created`\..* ready: `.*kubectl wait.*`$/,
  );
});

test('in the workshop catalog, each step has animation stops, and each task has instructions', async () => {
  const { steps, tasks } = await bookCatalog();
  expect(steps.filter(({ stops }) => stops.length === 0)).toEqual([]);
  expect(tasks.filter(({ text }) => text === '')).toEqual([]);
  expect(tasks.find(({ id }) => id === 'workbench/mutate')).toMatchObject({
    key: 'goals/mutating-admission/2',
    path: 'workbench/mutate/',
    answer: [{ file: 'webhook.ts' }],
  });
});

test('the CSV’s guard against formulas leaves the titles of the book’s questions and tasks unchanged', async () => {
  const { questions, tasks } = await bookCatalog();
  const rows = (await Promise.all(AGENDA_IDS.map((id) => loadBookAgenda(id)))).flatMap(({ rows }) => rows);
  const asked = rows.flatMap((row) => (row.kind === 'question' ? row.question : []));
  const titles = [...questions, ...asked, ...tasks].map(({ title }) => title);
  expect(titles.filter((title) => escapeText(title) !== title)).toEqual([]);
});
