/** Mixes edits, commands, scrolling, slow runs and failed downloads in chapter 3, and checks each state of the page. */
import { expect, test, vi } from 'vitest';
import { ChapterCard } from '../../../../src/browser/pages/chapter/chapter-card.ts';
import { describeRun } from '../../../../src/browser/pages/chapter/chapter-picture.tsx';
import { startRuns } from '../../../../src/browser/pages/chapter/chapter-runs.ts';
import { PageModel } from '../../../../src/browser/pages/chapter/page-model.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { runCell } from '../../../../src/browser/widgets/cell/run-cell.ts';
import { buildCardProgram } from '../../../../src/browser/widgets/cell/source.ts';
import { readLogOrError } from '../../../../src/browser/widgets/cluster/run-in-background.ts';
import type { StoreLog } from '../../../../src/compact/driver/store-log.ts';
import { applyEdits, type ChapterFiles, withFiles } from '../../../../src/explain/chapters/files.ts';
import { prerenderChapter } from '../../../../src/generator/programs/chapter-card.ts';
import { runAtBuild } from '../../../../src/generator/programs/prerender.ts';
import type { CellRuntime, Output, Program } from '../../../../src/runtime/protocol.ts';
import { createRunState } from '../../../../src/runtime/run/run-state.ts';
import { chapterNumbered, readBookFiles } from '../../../explain/chapters/run-edit.ts';
import { BadDay, SEEDS } from '../../state/run/bad-day.ts';
import { SECTIONS, scrollTo } from './open-page.ts';

const [chapter, book] = [chapterNumbered(3), readBookFiles(3)];
const scheduler = book['scheduler.ts'] ?? '';
const [SOLVED, HALF_TYPED] = [applyEdits(scheduler, chapter.warmUp.edits), `${scheduler}\nconst = ;`];
const EDITS: readonly ChapterFiles[] = [
  { 'scheduler.ts': scheduler },
  { 'scheduler.ts': SOLVED },
  { 'scheduler.ts': HALF_TYPED },
  { 'scheduler.ts': scheduler.replace('10 * node.room', '-node.room') },
  { 'admission.ts': `${book['admission.ts']}\n// Mine.` },
];

const results: Record<string, Promise<readonly Output[]>> = {};
const outputsOf = (program: Program): Promise<readonly Output[]> =>
  (results[JSON.stringify(program)] ??= runAtBuild(program.entry, { program }).then(
    ({ outputs }) => outputs,
    ({ message }: Error) => [
      { kind: 'error', error: { name: 'SyntaxError', message, file: 'scheduler.ts' } },
    ],
  ));

const sandbox: CellRuntime = {
  kind: 'sandbox',
  async boot() {},
  dispose() {},
  run(program, options) {
    const state = createRunState(program, options, {
      command: (id) => state.message({ type: 'answer', id, answer: { events: [] } }),
      stop() {},
      end() {},
    });
    void outputsOf(program).then((outputs) => {
      for (const output of outputs) state.message({ type: 'output', output });
      state.message({ type: 'ended', exitCode: outputs.some(({ kind }) => kind === 'error') ? 1 : 0 });
    });
    return state.run;
  },
};

const eventsOf = (log: StoreLog | undefined): unknown =>
  log?.commands.map(({ line, printed, rows }) => [line, printed, rows.map(({ words }) => words)]);

test.each(SEEDS)(
  'seed %i: the page shows one run, never blames the reader for our failure, and recovers',
  { tags: ['slow'] },
  async (seed) => {
    const { source, log, without } = await prerenderChapter(chapter);
    const day = new BadDay(seed, sandbox);
    const { pick, store } = day;
    const cell = new Cell(source, store, runCell);
    const card = new ChapterCard(cell, chapter);
    const sections = Object.values(SECTIONS);
    const outcomes = { [chapter.warmUp.id]: 'Solved' };
    const model = new PageModel({ chapter, files: book, log, without, outcomes, sections });
    const { cardRun } = startRuns(model, card);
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
      if (shown.kind === 'card' && shown.code && !shown.isOld) {
        const { log: expected } = readLogOrError(await outputsOf(buildCardProgram(source, shown.code)));
        expect(eventsOf(shown.log)).toEqual(eventsOf(expected));
        expect(withFiles(shown.code, shown.files ?? {})).toBe(shown.code);
      }
      if (verdict && !verdict.isOld && shown.kind === 'card') {
        expect(atCard.code).toBe(own.code);
        if (verdict.text === 'Solved') expect(shown.files?.['scheduler.ts']).toBe(SOLVED);
      }
      // A page that's waiting has something to wait for.
      if (shown.isStarting && !isHalfTyped) expect(vi.getTimerCount()).toBeGreaterThan(0);
    }

    const actions: readonly (() => unknown)[] = [
      () => cell.write(withFiles(cell.text.value, pick(EDITS)), 'typed'),
      () => cell.write(withFiles(cell.text.value, pick(EDITS)), 'typed'),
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
    await cell.loadSavedDraft();
    for (let turn = 0; turn < 40; turn++) {
      await pick(actions)();
      await day.pass(pick([10, 100, 700, 3_000]), check);
    }

    [day.isOffline, day.isBusy] = [true, false];
    await cell.write(withFiles(cell.text.value, { 'scheduler.ts': SOLVED }), 'typed');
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
