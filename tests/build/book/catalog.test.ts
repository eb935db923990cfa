// @module-tag slow
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { AGENDA_IDS, bookCatalog, loadBookAgenda } from '../../../src/build/book/catalog.ts';
import { totalMinutes } from '../../../src/workshop/agenda/agenda.ts';
import { listSubjects } from '../../../src/workshop/agenda/subjects.ts';

test('the book’s agendas are valid, and have their totals', async () => {
  const totals = await Promise.all(
    AGENDA_IDS.map(async (id) => [id, totalMinutes(await loadBookAgenda(id))]),
  );
  expect(Object.fromEntries(totals)).toEqual({
    'hands-on': 90,
    'your-rules': 90,
    '90-minutes': 90,
    'build-your-own': 90,
    'a-day': 480,
    'part-two': 235,
  });
  expect(readdirSync('content/workshop/agendas').sort()).toEqual(AGENDA_IDS.map((id) => `${id}.yaml`).sort());
});

const namedIds = async (): Promise<string[]> =>
  listSubjects(await bookCatalog()).map(({ verb, id }) => `${verb}: ${id}`);

test('no two things have the same ID', async () => {
  const ids = await namedIds();
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

test('an instructor’s agenda can still name every released ID', async () => {
  const released = readFileSync('tests/released/agenda-ids.list', 'utf8').trim().split(/\r?\n/);
  expect((await namedIds()).sort(), 'add a line for a new ID, but never change one').toEqual(released.sort());
});

test('each scene and each what-if has its own note', async () => {
  const { scenes, sceneNotes, steps } = await bookCatalog();
  expect(new Set(sceneNotes).size).toBe(scenes.length);
  expect(steps.flatMap(({ whatIfs }) => whatIfs).filter(({ answer }) => !answer)).toEqual([]);
  expect(steps.find(({ id }) => id === 'created')?.whatIfs[0]?.answer).toMatch(
    /^Yes\. kubectl still says `created`\..* ready: `.*kubectl wait.*`$/,
  );
});

test('the notes leave out what only the page of talking points shows', async () => {
  const { steps } = await bookCatalog();
  expect(steps.filter(({ notes }) => /Press |workbench|this program|on the left/.test(notes))).toEqual([]);
});

test('each step has stops and notes, and each task says what to do', async () => {
  const { steps, tasks } = await bookCatalog();
  expect(steps.filter(({ stops, notes }) => stops.length === 0 || notes === '')).toEqual([]);
  expect(tasks.filter(({ text }) => text === '')).toEqual([]);
  expect(tasks.find(({ id }) => id === 'workbench/mutate')).toMatchObject({
    key: 'goals/mutating-admission/2',
    path: 'workbench/mutate/',
    answer: [{ file: 'webhook.ts' }],
  });
});
