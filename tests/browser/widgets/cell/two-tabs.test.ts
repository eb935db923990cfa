/**
 * Mixes typing, a second tab, imports, files that don't parse, slow runs and failed downloads on a step and on a
 * puzzle, and checks each state of the page.
 */
import { describe, expect, test, vi } from 'vitest';
import type { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { isCurrent } from '../../../../src/browser/state/run/run.ts';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { readProgress } from '../../../../src/explain/first-day/progress.ts';
import { bookTextAfter } from '../../../../src/explain/first-day/repairs.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { BadDay, SEEDS } from '../../state/run/bad-day.ts';
import { builtSandbox } from '../../state/run/built-sandbox.ts';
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
  check(): void;
}

const breakFile = (file: string | undefined, line: string) => (text: string) =>
  withFile(text, file, `${fileIn(text, file)}\n${line}`);

async function step(store: PageStore): Promise<Page> {
  const { runs, ...card } = await openStep(store);
  const { cell } = card;
  return {
    ...card,
    edits: [() => card.solved, () => cell.source.original, breakFile(undefined, 'const = ;')],
    press: () => runs.card.set({ image: 'redis' }),
    check() {
      const { program, isPending, isOld, label } = runs.card;
      if (!isPending.value && !isOld.value && !label.value) expect(program.value).toBe(cell.text.value);
    },
  };
}

async function puzzle(store: PageStore): Promise<Page> {
  const { state, ...card } = await openPuzzle(store, 1);
  const { cell } = card;
  return {
    ...card,
    edits: [
      ...[0, 1, 2].map((count) => () => bookTextAfter(cell.source.original, count)),
      breakFile('webhook.ts', 'const = ;'),
      breakFile('pod.yaml', '  - ['),
    ],
    press: () => state.catchUp(),
    check() {
      const run = store.latest.value;
      if (!state.progress.value || cell.runs.isBusy.value) return;
      expect(run?.cell?.code).toBe(cell.text.value);
      expect(state.progress.value).toEqual(run && readProgress(run));
    },
  };
}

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

        function check(): void {
          const { result, isBusy } = cell.runs;
          const isWaiting = isBusy.value || cell.origin.value.waitsForRun;
          // A result of other files is labeled by `isCurrent`, and a run is on its way, unless it needs consent.
          if (result.value && !isWaiting) expect(result.value.code).toBe(cell.text.value);
          const { cell: ran } = store.run.value ?? {};
          if (ran && !isBusy.value) expect(ran.isOld?.value).toBe(!isCurrent(ran, cell.text.value));
          page.check();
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
        expect([unfinished, cell.runs.isBusy.value, cell.runs.result.value?.code]).toEqual([
          0,
          false,
          page.solved,
        ]);
        expect(cell.tasks.statusOf(key)?.state).toBe('done');
      },
    );
  },
);
