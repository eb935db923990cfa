/**
 * Opens a chapter, a step and a puzzle while downloads and the database are slow or fail, types at any moment, and
 * closes the page at any moment. Each key that the card took has to be saved or warned about.
 */

import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { RandomStream } from '@one-pod/simulator/sim/random.ts';
import { IDBObjectStore } from 'fake-indexeddb';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { hasUnsavedEdits, reportWrite } from '../../../../src/browser/base/dom/unsaved-edits.ts';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { filesByName } from '../../../../src/browser/state/saved-work/file-edits.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { runCell } from '../../../../src/browser/widgets/cell/run-cell.ts';
import type { CellSource } from '../../../../src/browser/widgets/cell/source.ts';
import { FIRST_DAY_KEY } from '../../../../src/explain/first-day/puzzles.ts';
import { readCard } from '../../../../src/generator/programs/card-files.ts';
import { readChapterCard } from '../../../../src/generator/programs/chapter-card.ts';
import { chapterNumbered } from '../../../explain/chapters/run-edit.ts';
import { readFixture } from '../../../released/recordings.ts';
import { fillDatabase, openBrowser } from './fake-browser.ts';

/** What the network and the database do to each request of the page that's open. */
const faults = vi.hoisted(() => {
  vi.resetModules();
  return {
    download: async (): Promise<void> => {},
    open: async (): Promise<void> => {},
    answer: async (): Promise<void> => {},
  };
});
vi.mock('../../../../src/browser/base/loading/missing-parts.ts');
vi.mock('../../../../src/browser/base/loading/load.ts', async (importOriginal) => {
  const real = await importOriginal<typeof import('../../../../src/browser/base/loading/load.ts')>();
  const load: typeof real.load = (what, download) => real.load(what, () => faults.download().then(download));
  return { ...real, load };
});
vi.mock('idb', async (importOriginal) => {
  const real = await importOriginal<typeof import('idb')>();
  const openDB: typeof real.openDB = (...args) => faults.open().then(() => real.openDB(...args));
  return { ...real, openDB };
});
vi.mock('../../../../src/browser/state/saved-work/run-and-commit.ts', async (importOriginal) => {
  const real =
    await importOriginal<typeof import('../../../../src/browser/state/saved-work/run-and-commit.ts')>();
  const runAndCommit: typeof real.runAndCommit = async (...args) =>
    (await Promise.all([real.runAndCommit(...args), faults.answer()]))[0];
  return { runAndCommit };
});

const sample = JSON.parse(readFixture('de0e9735c/browser.json'));
const cards = {
  'a chapter': () => [readChapterCard(chapterNumbered(3)), ['admission.ts', 'scheduler.ts', '']],
  'a step': () => [readCard('steps/score.ts'), ['plugin.ts', '']],
  'a puzzle': () => [readCard(FIRST_DAY_KEY), ['pod.yaml', 'work.yaml', 'config.yaml']],
} satisfies Record<string, () => [CellSource, string[]]>;

function refuse(): never {
  throw new DOMException('full', 'QuotaExceededError');
}
const delay = (ms: number) => (): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const atOnce = async (): Promise<void> => {};
const fail = async (): Promise<void> => refuse();

/** Lets time pass. The fake database isn't on the fake clock, so it gets some turns of the event loop, too. */
async function pass(ms: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
  for (let turn = 0; turn < 30; turn++) await new Promise(setImmediate);
}

/** Closes the last page, whose timers never fire, and opens another. */
function openPage(source: CellSource): Cell {
  vi.clearAllTimers();
  reportWrite('database', undefined);
  vi.stubGlobal('document', { addEventListener() {} });
  const sandbox = { kind: 'sandbox', run: refuse, boot: atOnce, dispose() {} } as const;
  return new Cell(source, new PageStore(new Runtimes(async () => refuse(), 'sandbox', sandbox)), runCell);
}

describe.each(Object.entries(cards))('%s', (_, readCardAndTabs) => {
  const seeds = Array.from({ length: scaleForSoak(12) }, (_, index) => index + 1);
  test.for(seeds.flatMap((seed) => [[seed, 'with'] as const, [seed, 'without'] as const]))(
    'seed %i, %s saved work: each key is saved or warned about, and no saved file is replaced',
    async ([seed, hasWork]) => {
      const [source, tabs] = readCardAndTabs();
      const random = new RandomStream(seed, source.key + hasWork);
      const pick = <Item>(...items: Item[]): Item => items[random.below(items.length)] as Item;
      const filesOf = (text: string) => filesByName(source.key, text);
      const heal = (): void => {
        vi.restoreAllMocks();
        vi.spyOn(console, 'warn').mockImplementation(() => {});
        Object.assign(faults, { download: atOnce, open: atOnce, answer: atOnce });
      };
      onTestFinished(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks());
      heal();
      openBrowser();
      if (hasWork === 'with') await fillDatabase(sample.database);
      // Without the marker, a card doesn't know that it has saved work.
      if (hasWork === 'with' && pick(true, true, false)) Object.assign(localStorage, sample.localStorage);
      const texts: { cell: string; text: string }[] = hasWork === 'with' ? sample.database.texts : [];
      const saved = filesOf(texts.findLast(({ cell }) => cell === source.key)?.text ?? source.original);
      vi.useFakeTimers({
        toFake: ['setTimeout', 'clearTimeout', 'Date'],
        now: sample.database.texts.at(-1).at + 60_000,
      });

      /** The keys that a card took, on visits that ended without a warning. */
      const promised: string[] = [];
      for (let visit = 0; visit < 3; visit++) {
        heal();
        faults.download = pick(atOnce, delay(3_000), fail);
        faults.open = pick(atOnce, delay(800), delay(7_000), delay(1e6), fail);
        faults.answer = pick(atOnce, atOnce, delay(300), delay(6_000));
        if (pick(false, false, true)) vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(refuse);
        if (pick(false, false, true))
          vi.spyOn(Object.getPrototypeOf(localStorage), 'setItem').mockImplementation(refuse);
        const cell = openPage(source);
        const [openedAt, taken] = [Date.now(), [] as string[]];
        for (let turn = pick(1, 4, 9); turn > 0; turn--) {
          const key = ` ~${visit}.${turn}~`;
          cell.tabs.pick(pick(...tabs) || undefined);
          cell.applyTypedText(cell.tabs.openText.value + key);
          if (cell.text.value.includes(key)) taken.push(key);
          else expect([cell.draft.isOpening.value, Date.now() - openedAt < 5_000]).toEqual([true, true]);
          if (turn > 1 || pick(true, false)) await pass(pick(1, 200, 2_600));
        }
        if (!hasUnsavedEdits()) promised.push(...taken);
        vi.clearAllTimers();
        await pass(1_000);
      }

      heal();
      const cell = openPage(source);
      await cell.whenOpen();
      // Pages share the warning here, so a write that outlived this test would clear the next test's.
      await pass(1_000);
      const history = cell.draft.history.value.map(({ text }) => text).join();
      for (const key of promised) expect(history).toContain(key);
      const [book, now] = [filesOf(source.original), filesOf(cell.text.value)];
      for (const [name, content] of Object.entries(saved))
        if (content !== book[name]) expect(now[name]?.replace(/ ~\d\.\d~/g, ''), name).toBe(content);
    },
  );
});
