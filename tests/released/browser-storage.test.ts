/**
 * Checks that browser data saved by release c78be430 still loads: code from the title page and the Lab page,
 * a mystery (a debugging puzzle) that the reader wrote, the terminals' files, and a picture setting.
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { filesPrefix, newAttempt } from '../../src/browser/state/saved-work/mystery-attempts.ts';
import type { Revision } from '../../src/browser/state/saved-work/revision.ts';
import { labKey, MYSTERY_KEY, storyKey } from '../../src/browser/state/saved-work/text-keys.ts';
import { PageFiles } from '../../src/browser/state/terminal/page-files.ts';
import { progressKey } from '../../src/explain/mystery-keys.ts';
import { allSaved, openBrowser, openFile, openTab } from '../browser/state/saved-work/fake-browser.ts';
import { readFixture } from './recordings.ts';

const recorded: { workFile: string; localStorage: object } = JSON.parse(readFixture('c78be430/browser.json'));
const revisions: Revision[] = JSON.parse(recorded.workFile).revisions;
const savedTexts = Object.fromEntries(revisions.map(({ cell, text }) => [cell, text]));

/** Loads each saved text as its page would. Returns the texts by their keys in an exported work file. */
async function loadSavedTexts(): Promise<object> {
  const work = await openTab();
  const inMystery = new PageFiles(localStorage, filesPrefix(progressKey('forbidden'), 2, newAttempt));
  const texts: Record<string, string | undefined> = {
    'Prompt: web.yaml': new PageFiles(localStorage).read('web.yaml'),
    'Prompt in gate/forbidden.ts/2: fix.yaml': inMystery.read('fix.yaml'),
  };
  for (const key of [storyKey('webhook'), storyKey('plugin'), labKey('cluster.ts'), MYSTERY_KEY]) {
    const draft = new Draft({ key, original: '' });
    await draft.open(work);
    texts[key] = draft.text.value;
  }
  return texts;
}

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
});

test('every saved text loads from an exported work file', async () => {
  expect(await openFile(recorded.workFile)).toEqual([]);
  expect(await loadSavedTexts()).toEqual(savedTexts);
});

test('every saved text loads from localStorage', async () => {
  Object.assign(localStorage, recorded.localStorage);
  expect(await loadSavedTexts()).toEqual(savedTexts);
});
