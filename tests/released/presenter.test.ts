/** Checks that the presenter resumes from what earlier releases saved in the middle of an edited agenda. */
import { readFileSync } from 'node:fs';
import { signal } from '@preact/signals';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { agendaKey, SHOW_ITEM } from '../../src/browser/state/saved-work/agendas.ts';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { bytesOf, type SavedImage } from '../../src/browser/state/saved-work/image-data.ts';
import { loadImages } from '../../src/browser/state/saved-work/images.ts';
import { bookCatalog } from '../../src/generator/content/workshop/catalog.ts';
import { readAgendaZip } from '../../src/workshop/agenda/agenda-zip.ts';
import { parseAgenda } from '../../src/workshop/agenda/parse.ts';
import { isCustomQuestion } from '../../src/workshop/agenda/row-keys.ts';
import { buildSlides, type Slide } from '../../src/workshop/agenda/slides.ts';
import { listRowWarnings } from '../../src/workshop/agenda/warnings.ts';
import { EditableAgenda } from '../../src/workshop/presenter/editable-agenda.ts';
import { slideKeysOfRow } from '../../src/workshop/presenter/position.ts';
import { loadEditedAgendas, loadShowState, saveShowState } from '../../src/workshop/presenter/saved-state.ts';
import { elapsedMs, secondsLeft } from '../../src/workshop/presenter/schedule.ts';
import { Slideshow } from '../../src/workshop/presenter/show.ts';
import { momentOf } from '../../src/workshop/presenter/slide-info.ts';
import { collectNotes } from '../../src/workshop/presenter/slide-note.ts';
import { voteIdOf } from '../../src/workshop/presenter/vote-id.ts';
import { allSaved, openBrowser, openFile, openTab } from '../browser/state/saved-work/fake-browser.ts';
import { readFixture } from './recordings.ts';

/** What release 3dcb6a8f saved during a task. */
const recorded: { workFile: string; localStorage: object } = JSON.parse(
  readFixture('3dcb6a8f/presenter.json'),
);
const agendaText: string = JSON.parse(recorded.workFile).revisions[0].text;
/** The timestamp at which the instructor moved to the task. */
const TASK_STARTED_AT = 1_798_832_800_547;

const editedAgenda = {
  title: 'Tuesday’s platform class',
  rows: [
    { kind: 'join', minutes: 2 },
    { question: { id: 'created' }, minutes: 3 },
    { question: { id: 'extra-volume' }, minutes: 3 },
    { step: { id: 'mutating-admission' }, minutes: 4, title: 'Our own webhooks' },
    { task: { id: 'workbench/mutate' }, minutes: 12, notes: expect.stringContaining('last week’s outage') },
    { title: 'Coffee', minutes: 10, isOptional: true },
    { step: { id: 'score' }, minutes: 4 },
    { task: { id: 'contest' }, minutes: 15 },
    { kind: 'finale', minutes: 5 },
    { kind: 'end', minutes: 2 },
  ],
};

/** Opens the presentation with today's catalog, and the text of its agenda from the saved work. */
async function openShow(): Promise<Slideshow> {
  const catalog = await bookCatalog();
  const state = signal(loadShowState(catalog));
  const show = new Slideshow(signal(catalog), {
    get value() {
      return state.value;
    },
    change: (changed) => saveShowState((state.value = changed(state.peek()))),
  });
  const agenda = new EditableAgenda(show, show.file);
  await agenda.draft.open(await openTab());
  agenda.syncToSlides();
  expect(agenda.problems.value).toEqual([]);
  return show;
}

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
});

test('the edited agenda’s text loads from the work file and from localStorage', async () => {
  expect(await openFile(recorded.workFile)).toEqual([]);
  const draft = new Draft({ key: agendaKey('hands-on'), original: '' });
  await draft.open(await openTab());
  expect(draft.text.value).toBe(agendaText);
  Object.assign(localStorage, recorded.localStorage);
  expect(loadEditedAgendas()).toEqual({ 'hands-on': agendaText });
});

test('importing the work file into a new browser restores every row of the edited agenda', {
  tags: ['slow'],
}, async () => {
  await openFile(recorded.workFile);
  expect((await openShow()).agenda).toMatchObject(editedAgenda);
});

test('the presenter resumes at the saved task, with the same hints and remaining time', {
  tags: ['slow'],
}, async () => {
  await openFile(recorded.workFile);
  Object.assign(localStorage, recorded.localStorage);
  const show = await openShow();
  expect(show.agenda).toMatchObject(editedAgenda);
  expect(show.row).toMatchObject({ task: { id: 'workbench/mutate' } });
  expect(show.hintsShown).toBe(2);
  expect(show.state.joinLine).toBe('Wi-Fi: Café 3');
  const oneMinuteLater = TASK_STARTED_AT + 60_000;
  expect(elapsedMs(show.state, oneMinuteLater)).toBe(198_793);
  // The task has 12 minutes, and the instructor added 2.
  expect(secondsLeft(show.state, show.row, oneMinuteLater)).toBe(13 * 60);
});

test.each([
  { row: 2, part: 1, slide: { kind: 'votes', question: { id: 'created' } } },
  { row: 7, part: 0, slide: { kind: 'task', task: { id: 'contest' } } },
  { row: 10, part: 0, slide: { kind: 'question', question: { id: 'same-address' } } },
  { row: 11, part: 1, slide: { kind: 'ranking', isFinale: true } },
])(
  'row $row of the unedited default agenda resumes at the same slide',
  { tags: ['slow'] },
  async ({ row, part, slide }) => {
    Object.assign(localStorage, recorded.localStorage);
    const saved = JSON.parse(localStorage.getItem(SHOW_ITEM) ?? '');
    localStorage.setItem(SHOW_ITEM, JSON.stringify({ ...saved, edited: {}, row, part }));
    expect((await openShow()).slide).toMatchObject(slide);
  },
);

describe('an agenda with its own slides and questions, from release d914606e', { tags: ['slow'] }, () => {
  const saved: typeof recorded = JSON.parse(readFixture('d914606e/presenter.json'));
  const table = '## Our webhooks\n| name | owner |\n| --- | --- |\n| `limits` | Zoë |';

  test('the work file restores the slides, the quiz, the poll and the chosen parts', async () => {
    expect(await openFile(saved.workFile)).toEqual([]);
    expect((await openShow()).agenda.rows).toMatchObject([
      { markdown: '# Who changed my Pod?\nPlatform team, **Thursday**' },
      { kind: 'join' },
      { scenes: [{ id: 'send' }, { id: 'check' }] },
      { question: { id: 'created' } },
      {
        question: {
          title: 'Your webhook is down. What happens to a new Deployment’s Pods?',
          code: 'failurePolicy: Fail',
          choices: [{ isRight: false }, { isRight: true, because: 'Only `Ignore` lets them through.' }],
        },
      },
      { question: { choices: ['1.30', '1.36', 'Another'].map((says) => ({ says, isRight: false })) } },
      { sentence: 'Coffee', isOptional: true },
      { task: { id: 'contest' }, handout: 'Work **in pairs**.' },
      {
        stops: [2, 5],
        whatIfs: [1],
        slideNotes: ['Ask who has seen this volume.', 'Mention last week’s outage.'],
      },
      { markdown: table, handout: table },
      { kind: 'finale' },
      { kind: 'task-answer', task: { id: 'contest' } },
      { kind: 'end' },
    ]);
  });

  test('the presenter resumes at the saved stop, and remembers what happened in earlier rows', async () => {
    await openFile(saved.workFile);
    Object.assign(localStorage, saved.localStorage);
    const show = await openShow();
    expect(show.slide).toMatchObject({ kind: 'stop', row: 8, part: 1 });
    show.goTo({ row: 7, part: 0 });
    expect(show.hintsShown).toBe(1);
    // Back passes over the skipped break. class-9.sqlite has the votes under these two IDs.
    show.move(-1);
    expect(momentOf(show)).toMatchObject({ id: 'custom/42n0z0' });
    // The instructor reworded this question after the vote had begun.
    show.goTo({ row: 4, part: 0 });
    expect(momentOf(show)).toMatchObject({ id: 'custom/166kx8k' });
  });
});

test.each([
  { agenda: 'hands-on', row: 'question custom/1jbpg91', slide: 'votes', shown: { kind: 'votes' } },
  { agenda: 'a-day', row: 'step run-pod-sandbox', slide: 'guess 0', shown: { kind: 'guess', whatIf: 2 } },
])(
  'release 97a88263’s position in “$row” resumes at the same slide',
  { tags: ['slow'] },
  async ({ shown, ...position }) => {
    saveShowState({ ...loadShowState(await bookCatalog()), ...position });
    expect((await openShow()).slide).toMatchObject(shown);
  },
);

test('a presenter of release 8dcd4cb2 resumes the agenda that was its default', {
  tags: ['slow'],
}, async () => {
  Object.assign(localStorage, JSON.parse(readFixture('8dcd4cb2/class.json')).presenter.localStorage);
  const show = await openShow();
  expect(show.file.id).toBe('hands-on');
  expect(momentOf(show)).toEqual({ kind: 'task', id: 'workbench/mutate', hintsShown: 1 });
});

const nameOf = (slide: Slide): string =>
  'passage' in slide ? slide.passage.id : 'shown' in slide ? slide.shown.name : slide.kind;

describe('five-chapters, from release 00191c5a', { tags: ['slow'] }, () => {
  const { bookAgenda, ownAgenda } = JSON.parse(readFixture('00191c5a/presenter.json'));

  test.each([
    { agenda: 'the book’s', storage: bookAgenda.paused[0], chapter: 3, id: 'the-binding', ms: 124_639 },
    { agenda: 'the book’s', storage: bookAgenda.paused[1], chapter: 4, id: 'the-container', ms: 136_421 },
    { agenda: 'an edited', storage: ownAgenda.paused[0], chapter: 3, id: 'the-idle-ssd', ms: 123_782 },
    { agenda: 'an edited', storage: ownAgenda.paused[1], chapter: 4, id: 'a-deleted-pod', ms: 125_765 },
  ])(
    '$agenda agenda resumes at the passage $id, with its clock paused',
    async ({ storage, chapter, id, ms }) => {
      if (ownAgenda.paused.includes(storage)) await openFile(ownAgenda.workFile);
      Object.assign(localStorage, storage);
      const show = await openShow();
      expect(show.slide).toMatchObject({ chapter: { number: chapter }, passage: { id } });
      expect(elapsedMs(show.state, Date.now())).toBe(ms);
    },
  );

  test('a presentation that paused on any row of the book’s agenda resumes at that row', async () => {
    // The instructor's copy kept all of that release's rows.
    const released = parseAgenda(JSON.parse(ownAgenda.workFile).revisions[0].text, await bookCatalog());
    const keys = 'agenda' in released ? released.agenda.rows.map(({ key }) => key) : [];
    const saved = JSON.parse(bookAgenda.paused[0][SHOW_ITEM]);
    expect(keys.length).toBeGreaterThan(20);
    // The copy's own row for a vote isn't in the book's agenda.
    for (const row of keys.filter((key) => key !== 'question chapter-4')) {
      localStorage.setItem(SHOW_ITEM, JSON.stringify({ ...saved, row, slide: 'card' }));
      const show = await openShow();
      expect(show.row.key).toBe(row);
      if (show.row.kind === 'chapter') expect(show.slide.kind).toBe('card');
    }
  });

  test('the presenter of the recorded class resumes at chapter 4’s open vote', async () => {
    const { presenter, answers } = JSON.parse(readFixture('00191c5a/class.json'));
    Object.assign(localStorage, presenter.localStorage);
    expect(momentOf(await openShow())).toEqual(answers.moment);
  });

  test('each of an instructor’s own slideNotes is still on the slide that it was written for', async () => {
    expect(await openFile(ownAgenda.workFile)).toEqual([]);
    const { agenda } = await openShow();
    const notes = buildSlides(agenda).map((slide) => [
      `${agenda.rows[slide.row]?.key}: ${nameOf(slide)}`,
      collectNotes(agenda, slide).split('\n')[0],
    ]);
    expect(agenda.title).toBe('Friday’s five chapters');
    expect(Object.fromEntries(notes)).toMatchObject({
      'chapter-3: without': 'Nobody has a node.',
      'chapter-3: the-watch': 'Explain the watch.',
      'chapter-3: the-scores': 'Add up the scores.',
      'chapter-3: the-binding': 'Show the binding.',
      'chapter-3: the-idle-ssd': 'Point at the SSD.',
      'chapter-3: question': 'Let them guess.',
      'chapter-3: votes': 'Count the votes.',
      'chapter-3: answer': 'Explain the answer.',
      // The note about the whole file stays while Next steps through the file's functions.
      'chapter-3: filter': 'Read the file.',
      'chapter-3: score': 'Read the file.',
      'chapter-3: schedule': 'Read the file.',
      'chapter-4: without': 'Nothing runs yet.',
      'chapter-4: the-selector': 'Explain the selector.',
      'chapter-4: the-sandbox': 'Draw the sandbox.',
      'chapter-4: the-image': 'Name our registry.',
      'chapter-4: the-container': 'Show the container.',
      'chapter-4: the-report': 'Read the report.',
      'chapter-4: a-deleted-pod': 'Ask about blog.',
      'chapter-4: sync': 'Read the file.',
      'chapter-4: cleanUp': 'Read the file.',
      'chapter-4: start': 'Read the file.',
      'question chapter-4: question': 'Let them guess.',
      'question chapter-4: votes': 'Count the votes.',
      'question chapter-4: answer': 'Explain the answer.',
    });
  });
});

describe('an agenda with a PNG and an SVG, from release 97a88263', () => {
  const workFile = readFixture('97a88263/agenda-work.json');
  const saved: { revisions: { text: string }[]; images: SavedImage[] } = JSON.parse(workFile);

  test('the work file restores the slide with both images', { tags: ['slow'] }, async () => {
    expect(await openFile(workFile)).toEqual([]);
    const images = await loadImages();
    expect(images).toEqual(saved.images);
    const show = await openShow();
    expect(show.agenda.rows).toMatchObject([
      { kind: 'join' },
      { markdown: '![Logo](logo.png)\n\n# Our cluster\n\n![Two nodes](übersicht.svg)' },
      { task: { id: 'workbench/mutate' } },
      { kind: 'end' },
    ]);
    show.goTo({ row: 1, part: 0 });
    expect(listRowWarnings(show.row, new Map())).toHaveLength(2);
    expect(listRowWarnings(show.row, new Map(images.map((image) => [image.name, image])))).toEqual([]);
  });

  test('the downloaded zip opens with the same text and images', async () => {
    const zip = readFileSync(new URL('97a88263/agenda.zip', import.meta.url));
    const { text, files } = await readAgendaZip(new File([zip], 'agenda.zip'));
    expect(text).toBe(saved.revisions.at(-1)?.text);
    expect(await Promise.all(files.map(async (file) => [file.name, await file.bytes()]))).toEqual(
      saved.images.map((image) => [image.name, bytesOf(image)]),
    );
  });
});

describe('five-chapters, from release b1d8e353', { tags: ['slow'] }, () => {
  const { paused, positions, workFile } = JSON.parse(readFixture('b1d8e353/presenter.json'));

  test('a paused presentation resumes at its function, with its clock paused', async () => {
    Object.assign(localStorage, paused);
    const show = await openShow();
    expect(show.slide).toMatchObject({ chapter: { number: 4 }, shown: { name: 'cleanUp' } });
    expect(elapsedMs(show.state, Date.now())).toBe(125922);
  });

  test('a presentation that paused on any slide resumes at that slide', async () => {
    const saved = JSON.parse(paused[SHOW_ITEM]);
    for (const position of positions) {
      localStorage.setItem(SHOW_ITEM, JSON.stringify({ ...saved, ...position }));
      const { agenda, row, slide } = await openShow();
      expect({ row: row.key, slide: slideKeysOfRow(agenda, row.key)[slide.part] }).toEqual(position);
    }
  });

  test('the presenter of the recorded class resumes at chapter 2’s task', async () => {
    const { presenter, answers } = JSON.parse(readFixture('b1d8e353/class.json'));
    Object.assign(localStorage, presenter.localStorage);
    expect(momentOf(await openShow())).toMatchObject(answers.moment);
  });

  test('an instructor’s own note on each slide of the chapters is still on that slide', async () => {
    expect(await openFile(workFile)).toEqual([]);
    const { agenda } = await openShow();
    const slides = buildSlides(agenda).filter(({ row }) => agenda.rows[row]?.kind === 'chapter');
    expect(agenda.title).toBe('Monday’s five chapters');
    expect(slides.map((slide) => collectNotes(agenda, slide).split('\n')[0])).toEqual(
      slides.map((slide) => `My note for ${nameOf(slide)}.`),
    );
  });
});

describe('five-chapters, from release 3b0f4c513', { tags: ['slow'] }, () => {
  test('a paused presentation resumes at the break, with its hint, and still skips the optional rows', async () => {
    Object.assign(localStorage, JSON.parse(readFixture('3b0f4c513/presenter.json')).paused);
    const show = await openShow();
    expect(show.row.title).toBe('Ten-minute break');
    expect(elapsedMs(show.state, Date.now())).toBe(2284553);
    show.move(-1);
    expect(show.row.key).toBe('task chapter-3');
    show.goTo({ row: show.agenda.rows.findIndex(({ key }) => key === 'task chapter-2'), part: 0 });
    expect(show.hintsShown).toBe(1);
  });

  test('the presenter of the recorded class resumes at its task, and finds its edited poll’s votes', async () => {
    const { presenter, answers } = JSON.parse(readFixture('3b0f4c513/class.json'));
    const saved = JSON.parse(presenter.localStorage[SHOW_ITEM]);
    const show = new Slideshow(signal(await bookCatalog()), { value: saved, change: () => {} });
    expect(momentOf(show)).toEqual(answers.moment);
    const poll = show.agenda.rows.find(isCustomQuestion)?.key ?? '';
    expect(`questions/${voteIdOf(saved, poll)}`).toBe(answers.plan.customVotes[0].cell);
  });
});
