/**
 * Mixes typing, a second tab, imports, files that don't parse, slow runs and failed downloads on a step and on a
 * puzzle, and checks each state of the page.
 */
import { describe, expect, test, vi } from 'vitest';
import type { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { Terminal } from '../../../../src/browser/state/terminal/terminal.ts';
import { buildCardProgram } from '../../../../src/browser/widgets/cell/source.ts';
import { readOpeningCommands } from '../../../../src/explain/first-day/opening-commands.ts';
import { readProgress } from '../../../../src/explain/first-day/progress.ts';
import { bookTextAfter } from '../../../../src/explain/first-day/repairs.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { BadDay, checkCardViews, SEEDS } from '../../state/run/bad-day.ts';
import { builtSandbox, resultOf } from '../../state/run/built-sandbox.ts';
import { shareFakeWork } from '../../state/saved-work/fake-browser.ts';
import { openPuzzle, openStep, type TaskCard } from './task-cards.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

interface Page extends TaskCard {
  /** Changes to the card's text. Some of them break a file. */
  readonly edits: readonly ((text: string) => string)[];
  /** Presses a button that only this kind of page has. */
  press(): Promise<void>;
  /** Checks what only this kind of page shows. */
  check(): unknown;
  /** Whether a text does the card's task. */
  isSolved(text: string): boolean;
}

const breakFile = (file: string | undefined, line: string) => (text: string) =>
  withFile(text, file, `${fileIn(text, file)}\n${line}`);

async function step(store: PageStore): Promise<Page> {
  const { runs, ...card } = await openStep(store);
  const { cell } = card;
  return {
    ...card,
    edits: [() => card.solved, () => cell.source.original, breakFile(undefined, 'const = ;')],
    isSolved: (text) => text.includes('app=shop') && !text.includes('const = ;'),
    press: () => runs.card.set({ image: 'redis' }),
    check() {
      const { program, isPending, isOld, label } = runs.card;
      if (!isPending.value && !isOld.value && !label.value) expect(program.value).toBe(cell.text.value);
    },
  };
}

/** Opens a puzzle with its terminal. `preview` returns what that terminal shows. */
async function openPuzzlePage(store: PageStore, index: number) {
  const card = await openPuzzle(store, index);
  const { log } = new Terminal(store, { followsCard: true });
  card.state.showPreview(log);
  const preview = (): string[] =>
    log.entries.value.map((entry) => (entry.kind === 'note' ? entry.text : entry.printed.value.text));
  return { ...card, log, preview };
}

async function puzzle(store: PageStore): Promise<Page> {
  const { state, preview, ...card } = await openPuzzlePage(store, 1);
  const { cell } = card;
  const progresses = new Map<string, number>();
  return {
    ...card,
    edits: [
      ...[0, 1, 2].map((count) => () => bookTextAfter(cell.source.original, count)),
      breakFile('webhook.ts', 'const = ;'),
      breakFile('pod.yaml', '  - ['),
    ],
    press: () => state.catchUp(),
    isSolved: (text) => (progresses.get(text) ?? 0) > 1,
    async check() {
      const runAlone = async (text: string) => {
        const { trace, outputs } = await resultOf(buildCardProgram(cell.source, text));
        return { events: trace, untraced: [], outputs };
      };
      const [judged, inTerminal] = [cell.state.tasks.value.code, store.run.value?.cell?.code];
      if (judged) progresses.set(judged, readProgress(await runAlone(judged)).passed);
      const commands = inTerminal ? readOpeningCommands(await runAlone(inTerminal)) : [];
      expect(preview()).toEqual(commands.map(({ output }) => output.trimEnd()));
      const run = store.latest.value;
      if (!state.progress.value || cell.runs.isBusy.value) return;
      expect(run?.cell?.code).toBe(cell.text.value);
      expect(state.progress.value).toEqual(run && readProgress(run));
      if (!state.progress.value.mistake) expect(inTerminal).toBe(cell.text.value);
    },
  };
}

test('if a puzzle’s saved repair arrives late, the terminal’s preview follows it, until the reader types there', {
  tags: ['slow'],
}, async () => {
  const day = Object.assign(new BadDay(1, builtSandbox), { isBusy: false });
  const { otherTab } = shareFakeWork();
  const { cell, solved, state, log, preview } = await openPuzzlePage(day.store, 0);
  const saved = new Draft(cell.source);
  await Promise.all([
    cell.run({ purpose: 'page' }),
    saved.open(otherTab),
    cell.whenOpen().then(() => day.pass(500, () => {})),
  ]);
  expect(preview()).toEqual([expect.stringContaining('x509')]);
  saved.write(solved);
  await day.pass(2_000, () => {});
  expect([state.isSolved.value, preview()]).toEqual([true, [expect.stringContaining('Forbidden')]]);

  log.addCommand('$', 'ls', { text: 'pod.yaml', exitCode: 0 });
  saved.write(cell.source.original);
  await day.pass(2_000, () => {});
  expect(preview().slice(1)).toEqual(['pod.yaml', expect.stringContaining('from an earlier run')]);
});

describe.each([step, puzzle].map((open) => [open.name, open] as const))(
  'on a %s',
  { tags: ['slow'] },
  (_, open) => {
    test.each(SEEDS)(
      'seed %i: a result is current or says that it isn’t, and every request ends',
      async (seed) => {
        const day = new BadDay(seed, builtSandbox);
        const { pick, store } = day;
        const { otherTab, importText } = shareFakeWork();
        vi.spyOn(console, 'warn').mockImplementation(() => {});
        const page = await open(store);
        const { cell, key, edits } = page;
        const other = new Draft(cell.source);
        await Promise.all([cell.whenOpen(), other.open(otherTab)]);

        async function check(): Promise<void> {
          await page.check();
          checkCardViews(cell, key, page.isSolved);
        }

        let unfinished = 0;
        const track = (request: Promise<unknown>): void => {
          unfinished++;
          void request.finally(() => unfinished--);
        };
        const actions: readonly (() => unknown)[] = [
          () => cell.write(pick(edits)(cell.text.value)),
          () => other.write(pick(edits)(other.text.value)),
          () => importText(cell.source.key, pick(edits)(cell.text.value)),
          () => track(page.press()),
          () => track(cell.run()),
          () => (day.isOffline = !day.isOffline),
        ];
        for (let turn = 0; turn < 30; turn++) {
          pick(actions)();
          await day.pass(pick([10, 100, 700, 3_000]), check);
        }

        [day.isOffline, day.isBusy] = [false, false];
        track(cell.run());
        await day.pass(10_000, check);
        other.write(page.solved);
        // If an import has brought this text, it waits until the reader presses Run in either tab.
        other.allowRuns();
        await day.pass(10_000, check);
        expect([unfinished, cell.runs.isBusy.value, cell.state.result.value?.code]).toEqual([
          0,
          false,
          page.solved,
        ]);
        expect(cell.tasks.statusOf(key)?.state).toBe('done');
      },
    );
  },
);
