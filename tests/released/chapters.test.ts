/**
 * Checks the saved work and the links of the five chapters' cells in release 97a88263. Each text has its
 * warm-up's change, and two more commands in commands.yaml.
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { shownTabs } from '../../src/browser/widgets/cell/source.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { fileOfCell, readCard } from '../../src/generator/programs/card-files.ts';
import { GET } from '../../src/pages/cells.json.ts';
import { allSaved, openBrowser, openFile, openTab } from '../browser/state/saved-work/fake-browser.ts';
import { runAsBuilt } from '../content/run-cell.ts';
import { type RecordedLink, readFixture, readFixtureRows, recordedProgram } from './recordings.ts';

const workFile = readFixture('97a88263/chapter-work.json');

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
});

describe.each(readFixtureRows<RecordedLink>('97a88263/chapter-links.jsonl'))(
  '$cell',
  ({ cell, hash, printed }) => {
    const text = recordedProgram(cell, { workFile });

    test('the saved draft opens with all of its files', async () => {
      expect(await openFile(workFile)).toEqual([]);
      const card = readCard(cell);
      const draft = new Draft(card);
      await draft.open(await openTab());
      expect(draft.text.value).toBe(text);
      expect(shownTabs(card, text)).toEqual([
        cell.replace('chapters/', ''),
        'commands.yaml',
        ...(cell === 'chapters/scheduler.ts' ? ['nodes.yaml'] : []),
      ]);
    });

    test('the link has the whole text, and a page still has its card', async () => {
      expect(await decodeLink(hash)).toEqual({ cell, code: text });
      expect(Object.keys(await GET().json())).toContain(cell);
    });

    test('the text still prints the same output', { tags: ['slow'] }, async () => {
      const { shown, error } = await runAsBuilt(`content/cells/${fileOfCell(cell)}`, text);
      expect([error, shown]).toEqual([undefined, printed]);
    });
  },
);
