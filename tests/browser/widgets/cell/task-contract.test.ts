/** Holds all kinds of task to the contract in task-status.ts. */

import { describe, expect, test, vi } from 'vitest';
import { readMarker } from '../../../../src/browser/state/saved-work/marker.ts';
import { FROM_LINK } from '../../../../src/browser/state/saved-work/origin.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { checkGoal } from '../../../../src/extras/mysteries/page/mystery-run.ts';
import { bookMystery } from '../../../../src/generator/content/mysteries.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import type { Program } from '../../../../src/runtime/protocol.ts';
import { computeVerdict } from '../../../../src/workshop/participant/verdict.ts';
import { BadDay } from '../../state/run/bad-day.ts';
import {
  builtSandbox,
  createBuiltSandbox,
  earlyEndings,
  type Interruption,
} from '../../state/run/built-sandbox.ts';
import { openBrowser } from '../../state/saved-work/fake-browser.ts';
import { taskCards } from './task-cards.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

/** How far an interrupted run gets. The first moments are during a puzzle's setup. */
const MOMENTS = [0, 0.02, 0.1, 0.25, 0.5, 0.75, 0.9, 1, 2];

describe.each(Object.entries(taskCards))('%s', { tags: ['slow'] }, (kind, open) => {
  async function openCard(sandbox = builtSandbox) {
    const day = Object.assign(new BadDay(1, sandbox), { isBusy: false });
    openBrowser();
    vi.stubGlobal('document', {
      addEventListener() {},
      getElementById() {},
      querySelector() {},
      querySelectorAll: () => [],
    });
    const { cell, key, solved, file, check } = await open(day.store);
    await cell.whenOpen();
    const settle = async (): Promise<unknown> => {
      check?.();
      await day.pass(7_000, () => {});
      return cell.tasks.statusOf(key)?.state;
    };
    const type = (text: string): Promise<unknown> => {
      cell.write(text);
      return settle();
    };
    const withLine = (line: string): string =>
      withFile(cell.source.original, file, `${line}\n${fileIn(cell.source.original, file)}`);
    return { day, cell, key, solved, settle, type, withLine, needsCheck: !!check };
  }

  test('goes from “not started” to “done”, says why on the way, and only then gets its mark', async () => {
    const { cell, key, solved, type, withLine } = await openCard();
    const sentence = (): unknown => cell.tasks.statusOf(key)?.sentence;
    expect(cell.tasks.statusOf(key)?.state).toBe('not started');
    expect([await type(withLine('// Mine.')), sentence()]).toEqual([
      expect.toBeOneOf(['trying', 'near miss']),
      expect.stringMatching(/\w/),
    ]);
    expect([await type(withLine('const = ;')), sentence()]).toEqual([
      'has an error',
      expect.stringMatching(/\w/),
    ]);
    expect(readMarker().solved).toEqual({});
    expect(await type(solved)).toBe('done');
    await vi.waitUntil(() => key in readMarker().solved);
    expect(await computeVerdict(cell, solved, undefined, { preferred: [key] })).toEqual({
      task: key,
      verdict: 'Solved.',
    });
  });

  test('keeps its state while we can’t start a run', async () => {
    const { day, solved, settle, type, withLine, needsCheck } = await openCard();
    const before = await type(withLine('// Mine.'));
    day.isOffline = true;
    // An edit takes a challenge back to “trying”, until it’s checked again.
    expect(await type(solved)).toBe(needsCheck ? 'trying' : before);
    expect(readMarker().solved).toEqual({});
    day.isOffline = false;
    expect(await settle()).toBe('done');
  });

  test.each(Object.entries(earlyEndings))(
    'earns nothing from a run that ends with %s, however far it got',
    async (ending, end) => {
      let interruption: Interruption | undefined;
      const { day, cell, key, solved, settle, type, withLine } = await openCard(
        createBuiltSandbox(() => interruption),
      );
      const rerun = (): Promise<unknown> => {
        void cell.run();
        return settle();
      };
      for (const text of [withLine('// Mine.'), solved])
        for (const moment of ending === 'a timeout' ? MOMENTS : [0.1, 2]) {
          interruption = { moment, end };
          expect(await (cell.text.peek() === text ? rerun() : type(text)), `at ${moment}`).not.toBe('done');
          const verdict = computeVerdict(cell, text, undefined, { preferred: [key] });
          await day.pass(500, () => {});
          expect((await verdict).verdict, `at ${moment}`).not.toBe('Solved.');
        }
      expect(readMarker().warmUps).toBeUndefined();
      expect(readMarker().solved).toEqual({});
    },
  );

  test('is done by a run that finishes, but not by a later one that’s stopped', async () => {
    let interruption: Interruption | undefined = { moment: 2, end: earlyEndings['a timeout'] };
    const { cell, solved, settle, type } = await openCard(createBuiltSandbox(() => interruption));
    expect(await type(solved)).toBe('has an error');
    interruption = undefined;
    void cell.run();
    expect(await settle()).toBe('done');
    interruption = { moment: 2, end: earlyEndings.Stop };
    void cell.run();
    expect(await settle()).toBe('trying');
  });

  test.each(['a chapter’s task', 'a challenge'].includes(kind) ? Object.entries(earlyEndings) : [])(
    'earns nothing if the card’s run finishes, but its test runs end with %s',
    async (_, end) => {
      const isCardRun = (program: Program): boolean =>
        JSON.stringify(program) === JSON.stringify(cell.program);
      const sandbox = createBuiltSandbox((program) => (isCardRun(program) ? undefined : { moment: 2, end }));
      const { cell, solved, type } = await openCard(sandbox);
      expect(await type(solved)).not.toBe('done');
      expect(cell.state.result.value?.isUnfinished).toBe(false);
      expect(readMarker().solved).toEqual({});
    },
  );

  test('doesn’t judge a link’s answer before Run, and gives no mark for it', async () => {
    const { cell, solved, settle } = await openCard();
    cell.swapText(() => cell.draft.show(solved, FROM_LINK));
    expect(await settle()).not.toBe('done');
    void cell.run();
    expect(await settle()).toBe('done');
    expect(readMarker().solved).toEqual({});
  });
});

test('a mystery’s check only counts if its run finishes', { tags: ['slow'] }, async () => {
  let interruption: Interruption | undefined;
  const day = Object.assign(
    new BadDay(
      1,
      createBuiltSandbox(() => interruption),
    ),
    { isBusy: false },
  );
  const variant = buildVariant(bookMystery('locked-out'), 1);
  const check = async (): Promise<unknown> => {
    const verdict = checkGoal(day.store, variant, []);
    await day.pass(200, () => {});
    return verdict;
  };
  for (const moment of MOMENTS) {
    interruption = { moment, end: earlyEndings['a timeout'] };
    expect(await check()).toBeUndefined();
  }
  interruption = undefined;
  expect(await check()).toMatchObject({ solved: false });
});
