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
import { forecastEnd } from '../../../../src/workshop/presenter/schedule.ts';
import { createInitialState } from '../../../../src/workshop/presenter/show-state.ts';
import { collectNotes } from '../../../../src/workshop/presenter/slide-note.ts';
import { escapeText } from '../../../../src/workshop/server/csv.ts';
import { withRows } from '../../../workshop/agenda/agenda-text.ts';

test('the book’s agendas are valid, and add up to the expected minutes', async () => {
  const totals = await Promise.all(
    AGENDA_IDS.map(async (id) => [id, totalMinutes(await loadBookAgenda(id))]),
  );
  expect(Object.fromEntries(totals)).toEqual({
    'five-chapters': 145,
    'hands-on': 90,
    'first-day': 150,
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

test.for(AGENDA_IDS)('the notes of the agenda %s only name steps and chapters that it shows', async (id) => {
  const agenda = await loadBookAgenda(id);
  const shown = agenda.rows.flatMap((row) => (row.kind === 'step' ? row.step.number : []));
  const named = buildSlides(agenda).flatMap(
    (slide) => collectNotes(agenda, slide).match(/(?<=step )\d+/gi) ?? [],
  );
  expect(named.filter((number) => !shown.includes(Number(number)))).toEqual([]);
  if (agenda.rows.some(({ kind }) => kind === 'chapter')) return;
  const notes = buildSlides(agenda).flatMap((slide) => ('step' in slide ? collectNotes(agenda, slide) : []));
  expect(notes.filter((text) => /chapter \d/i.test(text))).toEqual([]);
});

test.for(AGENDA_IDS)('each break in the agenda %s says when to be back', async (id) => {
  const { rows } = await loadBookAgenda(id);
  const breaks = rows.filter(({ kind, title }) => kind === 'say' && /break|coffee|lunch/i.test(title));
  expect(breaks.filter((row) => !('isBreak' in row))).toEqual([]);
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
  expect(slides.flatMap((slide) => (slide.kind === 'task' ? slide.task.id : []))).toEqual(
    ids.toSpliced(3, 0, 'chapter-3-rush'),
  );
  const notes = slides.map((slide) => collectNotes(agenda, slide));
  expect(notes.filter((text) => !text || /:$/m.test(text))).toEqual([]);
  // Asides go into the notes of passages, answers and tasks, but never into the text that a slide shows.
  const withAside = slides.filter((_, at) => notes[at]?.includes(ASIDE_LABEL));
  expect(new Set(withAside.map(({ kind }) => kind))).toEqual(new Set(['passage', 'answer', 'task']));
  expect(JSON.stringify(slides, (key, value) => (key === 'notes' ? undefined : value))).not.toContain(
    ASIDE_LABEL,
  );
  for (const [at, slide] of slides.entries())
    if (slide.kind === 'passage') expect(notes[at]).not.toContain(slide.passage.text);
});

test('in five-chapters, each function has a slide, and a note that only names what that slide shows', async () => {
  const agenda = await loadBookAgenda('five-chapters');
  const cards = buildSlides(agenda).filter((slide) => slide.kind === 'card');
  expect(cards.map(({ shown }) => shown.name).join(' ')).toBe(
    'run mutate validate filter score schedule sync cleanUp start keepRunning report',
  );
  for (const { row, part, shown } of cards) {
    const note = agenda.rows[row]?.slideNotes?.[part];
    expect(note, shown.name).toBeTruthy();
    for (const name of note?.match(/(?<=`)[\w.]+(?=`)/g) ?? []) expect(shown.code).toContain(name);
  }
});

test('five-chapters takes 115 minutes without its optional rows, and gives the chapters enough time', async () => {
  const agenda = await loadBookAgenda('five-chapters');
  const { rowsToSkip } = forecastEnd(createInitialState('five-chapters'), agenda, 0);
  expect(rowsToSkip.reduce((left, { minutes }) => left - minutes, totalMinutes(agenda))).toBe(115);
  for (const [index, { kind, title, minutes }] of agenda.rows.entries()) {
    const count = buildSlides(agenda).filter(({ row }) => row === index).length;
    if (kind === 'chapter') expect((60 * minutes) / count, title).toBeGreaterThan(50);
  }
});

test('an experiment has a result for each position, and links to its heading', async () => {
  const [rush, pause] = (await bookCatalog()).experiments ?? [];
  expect(rush).toMatchObject({ path: '3-handoff/#rush-hour', results: { length: 11 } });
  // The notes of five-chapters say that it takes nine web Pods.
  expect(rush?.results.findIndex(({ caption }) => !caption.includes('redis gets the SSD'))).toBe(9);
  expect(rush?.results[10]?.caption).toContain('redis is left waiting');
  expect(pause).toMatchObject({ path: '4-node/#a-kubelet-takes-a-break', results: { length: 7 } });
  expect(pause?.results[4]?.caption).toContain('redis and docs are left behind');
  expect(pause?.changes?.[2]).toEqual({ action: 'delete', pod: 'redis' });
  expect(pause?.results[4]?.fates).toEqual(['done', 'done', 'lost', 'caught up', 'lost', 'caught up']);
});

test.for([
  ['stops: [try-it, the-scores], whatIfs: []', ['passage the-scores', 'card', 'card #2', 'card #3']],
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
  expect(steps.find(({ id }) => id === 'runc')?.whatIfs[0]?.answer).toMatch(
    /^Almost to the end\..* error: `runc create failed.*\$PATH` If you ever see it.* has it\.$/,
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
