/** Holds all five kinds of task to the contract in task-status.ts. */

import { describe, expect, test, vi } from 'vitest';
import { readMarker } from '../../../../src/browser/state/saved-work/marker.ts';
import { FROM_LINK } from '../../../../src/browser/state/saved-work/origin.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { computeVerdict } from '../../../../src/workshop/participant/verdict.ts';
import { BadDay } from '../../state/run/bad-day.ts';
import { builtSandbox } from '../../state/run/built-sandbox.ts';
import { openBrowser } from '../../state/saved-work/fake-browser.ts';
import { taskCards } from './task-cards.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

describe.each(Object.entries(taskCards))('%s', { tags: ['slow'] }, (_kind, open) => {
  async function openCard() {
    const day = Object.assign(new BadDay(1, builtSandbox), { isBusy: false });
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
      cell.write(text, 'typed');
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

  test('doesn’t judge a link’s answer before Run, and gives no mark for it', async () => {
    const { cell, solved, settle } = await openCard();
    cell.swapText(() => cell.draft.show(solved, FROM_LINK));
    expect(await settle()).not.toBe('done');
    void cell.run();
    expect(await settle()).toBe('done');
    expect(readMarker().solved).toEqual({});
  });
});
