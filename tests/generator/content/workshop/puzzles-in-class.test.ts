// @module-tag slow
import { expect, test } from 'vitest';
import {
  FIRST_DAY_KEY,
  puzzleKey,
  puzzles,
  puzzleTaskId,
} from '../../../../src/explain/first-day/puzzles.ts';
import { bookCatalog, loadBookAgenda } from '../../../../src/generator/content/workshop/catalog.ts';
import {
  buildPuzzleTask,
  puzzlesInClass,
  readPuzzleTexts,
} from '../../../../src/generator/content/workshop/puzzles-in-class.ts';
import { buildSlidePictures } from '../../../../src/generator/content/workshop/slide-parts.ts';
import { totalMinutes } from '../../../../src/workshop/agenda/agenda.ts';
import { paginateAnswer } from '../../../../src/workshop/agenda/answer-pages.ts';
import { parseAgenda } from '../../../../src/workshop/agenda/parse.ts';
import { listSlideKeys } from '../../../../src/workshop/agenda/row-keys.ts';
import { buildSlides } from '../../../../src/workshop/agenda/slides.ts';
import { collectNotes } from '../../../../src/workshop/presenter/slide-note.ts';
import { classKeyOf, draftKeyOf } from '../../../../src/workshop/protocol/chapter-cards.ts';
import { judge } from '../../../explain/first-day/card.ts';
import { withRows } from '../../../workshop/agenda/agenda-text.ts';

/** For each puzzle: a part of its symptom, what earlier slides have to show, and a part of its repair. */
const expected: Readonly<Record<string, readonly [symptom: string, needs: string[], repair: string]>> = {
  connect: ['x509', ['config view --minify', 'apply -f'], 'name: company'],
  forbidden: [
    'Forbidden',
    ['auth whoami', 'auth can-i', 'get rolebindings -A', 'namespace:'],
    'namespace: web',
  ],
  denied: [
    'denied request',
    ['get validatingadmissionpolicy', 'describe namespace', 'runAsUser'],
    'runAsUser: 101',
  ],
  pending: ['Pending', ['describe pod', 'describe node', 'nodeSelector', 'cpu:'], 'cpu: 500m'],
  waiting: ['ContainerCreating', ['get configmaps', 'configMap:'], 'company-certs-v2'],
  image: [
    'ImagePullBackOff',
    ['get secrets', 'get pod NAME -o yaml', 'imagePullSecrets'],
    'company-registry',
  ],
  crash: ['CrashLoopBackOff', ['kubectl logs', 'emptyDir', 'volumeMounts'], '/var/cache/nginx'],
};

test.for(puzzles)(
  'the task for $id has its symptom, two hints, and its repair on one slide',
  async (puzzle) => {
    const [symptom = '', , repair = ''] = expected[puzzle.id] ?? [];
    const task = await buildPuzzleTask(puzzle);
    expect(task.symptom).toContain(symptom);
    expect(task.hints.map(({ text }) => text !== '')).toEqual([true, true]);
    expect(JSON.stringify([task.text, task.symptom, task.hints[0]])).not.toContain(repair);
    const pages = paginateAnswer(task.answer);
    expect(pages).toHaveLength(1);
    expect(pages[0]?.lines.flatMap(({ text, isChanged }) => (isChanged ? text : [])).join()).toContain(
      repair,
    );
  },
);

test.for(puzzles)(
  'the class’s card for $id starts at that puzzle, and its answer solves it',
  async (puzzle) => {
    const index = puzzles.indexOf(puzzle);
    const cell = classKeyOf({ key: FIRST_DAY_KEY, stage: puzzle.id });
    expect(puzzlesInClass().cards[index]).toMatchObject({ cell, task: puzzleKey(puzzle) });
    expect(puzzlesInClass().cards[index]?.hiddenFiles).toEqual([
      'intranet.ts',
      ...(index < 4 ? ['webhook.ts'] : []),
    ]);
    expect(draftKeyOf(cell)).toBe(FIRST_DAY_KEY);
    const { start = '', solved = '' } = readPuzzleTexts(cell) ?? {};
    expect([(await judge(start)).passed, (await judge(solved)).passed]).toEqual([index, index + 1]);
  },
);

test('a puzzle’s picture has a slide for each fault and for the repair, and its answer keeps its slide', async () => {
  const rows = ['picture', 'answer'].map((name) => `{ show: ${name}/first-day-pending, minutes: 2 }`);
  const parsed = parseAgenda(withRows(...rows), await bookCatalog());
  if (!('agenda' in parsed)) throw new Error(parsed.problems[0]?.message);
  expect(parsed.agenda.rows.slice(1, -1)).toMatchObject([
    { key: 'picture first-day-pending', task: { pictureStops: ['Selector', 'CPU', 'Repaired'] } },
    { key: 'task-answer first-day-pending' },
  ]);
  expect(listSlideKeys(buildSlides(parsed.agenda)).slice(1, -1).join()).toBe(
    'puzzle-stop,puzzle-stop #2,puzzle-stop #3,task-answer',
  );
});

test('each slide of a puzzle’s picture has a drawing of its own', async () => {
  const [{ tasks }, pictures] = await Promise.all([bookCatalog(), buildSlidePictures()]);
  for (const id of puzzles.map(puzzleTaskId)) {
    const stops = pictures.puzzles[id] ?? [];
    expect(stops.map(({ name }) => name)).toEqual(tasks.find((task) => task.id === id)?.pictureStops);
    expect(stops.at(-1)?.name).toBe('Repaired');
    expect(new Set(stops.flatMap(({ scene }) => JSON.stringify(scene.facts) ?? [])).size).toBe(stops.length);
  }
});

test('before each puzzle, the agenda first-day shows the steps and the syntax that it needs, but not its repair', async () => {
  const { rows } = await loadBookAgenda('first-day');
  for (const puzzle of puzzles) {
    const [, needs = [], repair = ''] = expected[puzzle.id] ?? [];
    const at = rows.findIndex((row) => row.kind === 'task' && row.task.id === puzzleTaskId(puzzle));
    expect(rows.slice(at + 1, at + 3).map(({ key }) => key)).toEqual(
      ['picture', 'task-answer'].map((name) => `${name} ${puzzleTaskId(puzzle)}`),
    );
    const before = rows.slice(0, at);
    const steps = before.flatMap((row) => (row.kind === 'step' ? row.step.number : []));
    expect(steps.slice(-2)).toContain(puzzle.steps.at(-1));
    const { hints } = await buildPuzzleTask(puzzle);
    const named = JSON.stringify(hints).match(/(?<=step )\d+/gi) ?? [];
    expect(named.filter((number) => !steps.includes(Number(number)))).toEqual([]);
    const shown = before.flatMap((row) => (row.kind === 'markdown' ? row.markdown : [])).join();
    expect(needs.filter((each) => !shown.includes(each))).toEqual([]);
    expect(shown).not.toContain(repair);
  }
});

test('the agenda first-day has a break every hour, and each guess is a vote or asks a question', async () => {
  const agenda = await loadBookAgenda('first-day');
  const breaks = agenda.rows.filter((row) => 'isBreak' in row);
  const starts = [0, ...breaks.map(({ start, minutes }) => start + minutes)];
  const ends = [...breaks.map(({ start }) => start), totalMinutes(agenda)];
  expect(Math.max(...ends.map((end, at) => end - (starts[at] ?? 0)))).toBeLessThan(60);
  const slides = buildSlides(agenda);
  expect(slides.filter(({ kind }) => kind === 'votes')).toHaveLength(7);
  for (const slide of slides)
    if (slide.kind === 'guess') expect(slide.step.whatIfs[slide.whatIf]?.setup).toMatch(/\?$/);
});

test('each slide of the agenda first-day has notes, and at least 40 seconds', async () => {
  const agenda = await loadBookAgenda('first-day');
  const slides = buildSlides(agenda);
  expect(slides.filter((slide) => !collectNotes(agenda, slide))).toEqual([]);
  for (const [index, { title, minutes }] of agenda.rows.entries())
    expect((60 * minutes) / slides.filter(({ row }) => row === index).length, title).toBeGreaterThanOrEqual(
      40,
    );
});
