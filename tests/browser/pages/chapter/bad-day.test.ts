/** Mixes edits, commands, scrolling, slow runs and failed downloads in chapter 3, and checks each state of the page. */

import { expect, test, vi } from 'vitest';
import { CHAPTER_CARD, ChapterCard } from '../../../../src/browser/pages/chapter/chapter-card.ts';
import { createChapterJudge } from '../../../../src/browser/pages/chapter/chapter-judge.ts';
import { describeRun } from '../../../../src/browser/pages/chapter/chapter-picture.tsx';
import { ChapterPlayback } from '../../../../src/browser/pages/chapter/chapter-playback.ts';
import { startRuns } from '../../../../src/browser/pages/chapter/chapter-runs.ts';
import { cutToPicture } from '../../../../src/browser/pages/chapter/chapter-terminal.tsx';
import { PageModel } from '../../../../src/browser/pages/chapter/page-model.ts';
import { TextCommands } from '../../../../src/browser/pages/chapter/text-commands.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { runCell, warmCell } from '../../../../src/browser/widgets/cell/run-cell.ts';
import { buildCardProgram } from '../../../../src/browser/widgets/cell/source.ts';
import { readLogOrError } from '../../../../src/browser/widgets/cluster/log-or-error.ts';
import type { StoreLog } from '../../../../src/compact/driver/store-log.ts';
import { applyEdits, type ChapterFiles, filesIn, withFiles } from '../../../../src/explain/chapters/files.ts';
import { chapterTaskKey } from '../../../../src/explain/progress-keys.ts';
import { prerenderChapter } from '../../../../src/generator/programs/chapter-card.ts';
import { chapterNumbered, readBookFiles } from '../../../explain/chapters/run-edit.ts';
import { BadDay, checkCardViews, SEEDS } from '../../state/run/bad-day.ts';
import { builtSandbox, resultOf } from '../../state/run/built-sandbox.ts';
import { openBrowser } from '../../state/saved-work/fake-browser.ts';
import { SECTIONS, scrollTo } from './open-page.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

const [chapter, book] = [chapterNumbered(3), readBookFiles(3)];
const scheduler = book['scheduler.ts'] ?? '';
const [SOLVED, HALF_TYPED] = [applyEdits(scheduler, chapter.warmUp.edits), `${scheduler}\nconst = ;`];
/** Makes `mutate` ask for a disk, which only the full cluster's scheduler respects. */
const selectDisk = (disk: string): ChapterFiles => ({
  'admission.ts': (book['admission.ts'] ?? '').replace(
    /function mutate.*/,
    `$&\n  if (pod.metadata.name === 'redis') pod.spec.nodeSelector = { disk: '${disk}' };`,
  ),
});
const nodeWithDisk = (files: ChapterFiles | undefined): string | undefined =>
  ({ ssd: 'node-2', hdd: 'node-3' })[/disk: '(\w+)'/.exec(files?.['admission.ts'] ?? '')?.[1] ?? ''];
const EDITS: readonly ChapterFiles[] = [
  { 'scheduler.ts': scheduler },
  { 'scheduler.ts': SOLVED },
  { 'scheduler.ts': HALF_TYPED },
  { 'scheduler.ts': scheduler.replace('10 * node.room', '-node.room') },
  { 'admission.ts': `${book['admission.ts']}\n// Mine.` },
  selectDisk('ssd'),
  selectDisk('hdd'),
];

const eventsOf = (log: StoreLog | undefined): unknown =>
  log?.commands.map(({ line, printed, rows }) => [line, printed, rows.map(({ words }) => words)]);

test.each(SEEDS)(
  'seed %i: the page shows one run, never blames the reader for our failure, and recovers',
  { tags: ['slow'] },
  async (seed) => {
    const { source, log, without } = await prerenderChapter(chapter);
    const day = new BadDay(seed, builtSandbox);
    const { pick, store } = day;
    openBrowser();
    const cell = new Cell(source, store, runCell, { kind: CHAPTER_CARD });
    const card = new ChapterCard(cell, chapter);
    const sections = Object.values(SECTIONS);
    const outcomes = { [chapter.warmUp.id]: 'Solved' };
    const model = new PageModel({ chapter, files: book, log, without, outcomes, sections });
    const { cardRun } = startRuns(model, card);
    cell.tasks.judgeWith(createChapterJudge(model, card, cardRun));
    model.dispatch({ type: 'uncovered the guess' });

    async function check(): Promise<void> {
      const { shown, verdict, runs, atCard } = model.state.value;
      const { own } = runs.card;
      const isHalfTyped = [own.files, card.files.value, shown.files].some(
        (files) => files?.['scheduler.ts'] === HALF_TYPED,
      );
      if (!isHalfTyped) expect(describeRun(shown)).not.toMatch(/don’t run|has an error/);
      expect(cardRun.brokenFile.value, 'no earlier file has a mistake').toBeUndefined();
      expect(verdict?.text ?? '').not.toMatch(/don’t finish/);

      // The picture and the log come from the files that the page says they do.
      if (shown.full) {
        expect(shown.full.caption).toContain(nodeWithDisk(shown.files) ?? 'no disagreement');
        if (!shown.isOld && !runs.card.isComparing) expect(shown.code).toBe(own.code);
      } else if (shown.kind === 'card' && shown.code && !shown.isOld) {
        // The compact run never passes for the answer while Kubernetes would do something else.
        if (nodeWithDisk(shown.files) === 'node-3') expect(describeRun(shown)).toMatch(/may differ/);
        const { log: expected } = readLogOrError(await resultOf(buildCardProgram(source, shown.code)));
        expect(eventsOf(shown.log)).toEqual(eventsOf(expected));
        expect(withFiles(shown.code, shown.files ?? {})).toBe(shown.code);
      }
      if (verdict && !verdict.isOld && shown.kind === 'card') {
        expect(atCard.code).toBe(own.code);
        if (verdict.text === 'Solved') expect(shown.files?.['scheduler.ts']).toBe(SOLVED);
      }
      const isSolved = (text: string): boolean => filesIn(text, 3)['scheduler.ts'] === SOLVED;
      checkCardViews(cell, chapterTaskKey(chapter.warmUp.id), isSolved);
      if (card.files.value['scheduler.ts'] === scheduler) expect(runs.tasks?.marked).toEqual([]);
      // A page that's waiting has something to wait for.
      if (shown.isStarting && !isHalfTyped) expect(vi.getTimerCount()).toBeGreaterThan(0);
    }

    const actions: readonly (() => unknown)[] = [
      () => cell.write(withFiles(cell.text.value, pick(EDITS))),
      () => cell.write(withFiles(cell.text.value, pick(EDITS))),
      () => {
        model.dispatch({ type: 'typed' });
        void card.changeCommands(() => pick([[], ['kubectl get pods']]));
      },
      () => model.dispatch(scrollTo(pick(sections))),
      () => model.dispatch({ type: 'moved the slider', position: pick([0, 9]) }),
      () => model.dispatch({ type: 'left the experiment' }),
      () => void cell.run(),
      () => (day.isOffline = !day.isOffline),
    ];
    await cell.whenOpen();
    for (let turn = 0; turn < 40; turn++) {
      await pick(actions)();
      await day.pass(pick([10, 100, 700, 3_000]), check);
    }

    [day.isOffline, day.isBusy] = [true, false];
    cell.write(withFiles(cell.text.value, { ...book, 'scheduler.ts': SOLVED }));
    store.service.retry();
    for (const section of sections.toReversed()) {
      day.isOffline = true;
      model.dispatch(scrollTo(section));
      await day.pass(3_000, check);
      day.isOffline = false;
      await day.pass(7_000, check);
      const { shown, runs } = model.state.value;
      expect([shown.isOld, shown.isStarting, shown.error, runs.failure].filter(Boolean)).toEqual([]);
      expect(runs.card.own.code).toBe(cell.text.value);
    }
    model.dispatch(scrollTo(SECTIONS.card));
    expect(model.state.value.verdict).toMatchObject({ text: 'Solved', isOld: false });
  },
);

async function openChapter(number: number) {
  const [chapter, files] = [chapterNumbered(number), readBookFiles(number)];
  const { source, log, without } = await prerenderChapter(chapter);
  const day = Object.assign(new BadDay(1, builtSandbox), { isBusy: false });
  openBrowser();
  const card = new ChapterCard(new Cell(source, day.store, runCell, { kind: CHAPTER_CARD }), chapter);
  const model = new PageModel({
    chapter,
    files,
    log,
    without,
    outcomes: {},
    sections: Object.values(SECTIONS),
  });
  card.cell.tasks.judgeWith(createChapterJudge(model, card, startRuns(model, card).cardRun));
  await Promise.all([card.cell.whenOpen(), warmCell(card.cell)]);
  const wait = (ms = 2_000): Promise<void> => day.pass(ms, () => {});
  const type = (line: string): Promise<void> => {
    model.dispatch({ type: 'typed' });
    void card.changeCommands((typed) => [...typed, line]);
    return wait();
  };
  return { day, card, model, wait, type };
}

test('the full cluster’s run is the result, unless the next key has come before it', async () => {
  const { day, card, model, wait, type } = await openChapter(3);
  const edit = (files: ChapterFiles): void => card.cell.write(withFiles(card.cell.text.value, files));
  model.dispatch(scrollTo(SECTIONS.card));
  const waitUntilAsked = async (): Promise<void> => {
    for (let tries = 0; tries < 200 && model.state.value.runs.card.full?.kind !== 'running'; tries++)
      await wait(10);
  };
  edit(selectDisk('ssd'));
  await waitUntilAsked();
  expect(model.shown.value).toMatchObject({ isOld: true, isStarting: true });
  day.isOffline = true;
  await wait();
  expect(describeRun(model.shown.value)).toMatch(/leaves out `\S*nodeSelector`, so Kubernetes may differ/);
  day.isOffline = false;
  await wait(6_000);
  expect(describeRun(model.shown.value)).toMatch(/redis.*node-2/);
  await type('kubectl get pods -o wide');
  expect(model.shown.value.log.commands.at(-1)?.printed).toMatch(/redis .* node-2/);
  model.dispatch({ type: 'chose a side', showsEdited: false });
  expect(describeRun(model.shown.value)).toMatch(/isn’t what Kubernetes does/);
  expect(model.shown.value.log.commands.at(-1)?.printed).toMatch(/redis .* node-1/);
  model.dispatch({ type: 'chose a side', showsEdited: true });

  edit(selectDisk('hdd'));
  await waitUntilAsked();
  expect(model.shown.value, 'the last map stays, and is pale').toMatchObject({ isOld: true, full: {} });
  edit({ 'admission.ts': book['admission.ts'] ?? '' });
  await day.pass(2_000, () => expect(describeRun(model.shown.value)).not.toContain('node-3'));
  expect(model.shown.value.full).toBeUndefined();
});

test('a task keeps its mark through a mistake, and loses it once its file is reset', async () => {
  const { card, model, wait } = await openChapter(3);
  const marksAfter = async (text: string): Promise<unknown> => {
    card.cell.write(withFiles(card.cell.text.value, { 'scheduler.ts': text }));
    await wait();
    return model.state.value.runs.tasks?.marked;
  };
  for (const text of [SOLVED, HALF_TYPED]) expect(await marksAfter(text)).toEqual([chapter.warmUp.id]);
  for (const text of [scheduler, HALF_TYPED]) expect(await marksAfter(text)).toEqual([]);
});

test('in the text, a command that only reads answers at the picture’s moment, and isn’t saved', async () => {
  const { day, card, model, wait } = await openChapter(4);
  const inText = new TextCommands(model, card);
  const ask = async (line: string, moment?: number): Promise<string | undefined> => {
    expect(inText.type([line], moment)).toBe(true);
    await wait(300);
    return inText.answers.value.at(-1)?.printed;
  };
  model.dispatch(scrollTo({ kind: 'passage', stop: 'The image' }));
  await wait();
  const { sceneKey } = model.state.value;
  expect(await ask('kubectl get nodes')).toMatch(/node-1.*\n.*node-2.*\n.*node-3/);
  expect(await ask('k -n default get pods')).toMatch(/^NAME.*\nnginx +Pending +0 +node-1$/);
  expect(await ask('curl nginx')).toBe('nginx has no address.');
  expect(await ask('get pods', 0)).toMatch(/^No resources/);
  expect(await ask('curl nginx', Number.POSITIVE_INFINITY)).toBe('10.244.1.2: connection refused');
  day.isOffline = true;
  expect(await ask('help')).toMatch(/^Couldn’t load/);
  day.isOffline = false;
  await wait(6_000);
  expect(inText.answers.value.at(-1)?.printed).toMatch(/^kubectl run NAME/);
  expect([model.state.value.sceneKey, card.cell.text.value]).toEqual([sceneKey, card.cell.source.original]);

  for (const line of ['kubectl run get --image nginx', 'kubectl delete pod logs', 'crash nginx', 'clear'])
    expect(inText.type([line], undefined), line).toBe(false);
  model.dispatch(scrollTo(SECTIONS.card));
  expect([inText.answers.value, inText.type(['kubectl get pods'], undefined)]).toEqual([[], false]);
});

test('while a command plays, the log only has what the picture has reached', async () => {
  const { model, type } = await openChapter(3);
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const playback = new ChapterPlayback(model);
  await type('kubectl run web --image nginx');
  const { log } = model.shown.value;
  const lastAt = (time: number) => {
    playback.clock.seek(time);
    return cutToPicture(model.shown.value, playback).commands.at(-1);
  };
  const start = log.commands.slice(0, -1).flatMap(({ rows }) => rows).length;
  expect(lastAt(start + 0.1)).toMatchObject({ line: 'kubectl run web --image nginx', printed: '', rows: [] });
  expect(lastAt(Number.POSITIVE_INFINITY)?.printed).toBe('pod/web created');
});

test('while a file has a syntax error, a command says why it didn’t run', async () => {
  const { card, model, wait, type } = await openChapter(3);
  const answer = {
    failed: true,
    printed: expect.stringMatching(/^This command didn’t run, because .* has an error/),
  };
  card.cell.write(withFiles(card.cell.text.value, { 'scheduler.ts': HALF_TYPED }));
  await wait();
  await type('kubectl get pods');
  expect(model.shown.value.log.commands.at(-1)).toMatchObject({ line: 'kubectl get pods', ...answer });
  model.dispatch(scrollTo(SECTIONS.experiment));
  model.dispatch({ type: 'typed in the experiment', commands: ['kubectl get nodes'] });
  expect(model.shown.value.log.commands.at(-1)).toMatchObject({ line: 'kubectl get nodes', ...answer });
});
