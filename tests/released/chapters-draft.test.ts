/**
 * Checks the draft that the five chapters share, and a link from each chapter, as release 8dcd4cb2 wrote them.
 * Each file has its warm-up's change, and each chapter has typed commands.
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { buildCardProgram, shownTabs } from '../../src/browser/widgets/cell/source.ts';
import { commandsIn } from '../../src/browser/widgets/cluster/commands-text.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { CHAPTER_FILES, clusterChapters, commandsFileOf } from '../../src/explain/chapters/chapters.ts';
import { chapterLogIn, readChapterCard } from '../../src/generator/programs/chapter-card.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { allSaved, openBrowser, openFile, openTab } from '../browser/state/saved-work/fake-browser.ts';
import { type RecordedLink, readFixture, readFixtureRows } from './recordings.ts';

interface ChapterLink extends RecordedLink {
  readonly path: string;
  /** The book's commands, followed by the reader's. */
  readonly commands: readonly { readonly line: string; readonly printed: string }[];
}

const workFile = readFixture('8dcd4cb2/chapter-work.json');
const text: string = JSON.parse(workFile).revisions.at(-1).text;

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
});

describe.each(readFixtureRows<ChapterLink>('8dcd4cb2/chapter-links.jsonl'))(
  '$path',
  ({ path, hash, commands }) => {
    const chapter = clusterChapters.find(({ slug }) => path === `${slug}/`);
    if (!chapter) throw new Error(`No chapter is at ${path}.`);
    const card = readChapterCard(chapter);

    test('the saved draft and the link open with all five files and all commands', async () => {
      expect(await openFile(workFile)).toEqual([]);
      const draft = new Draft({ ...card, isShared: true });
      await draft.open(await openTab());
      expect(draft.text.value).toBe(text);
      expect(await decodeLink(hash)).toEqual({ cell: card.key, code: text });
      expect(shownTabs(card, text)).toEqual(CHAPTER_FILES.slice(0, chapter.number));
    });

    test('the files run, and the reader’s commands still print the same output', async () => {
      const program = buildCardProgram(card, text);
      const { outputs } = await runAtBuild(program.entry, { program });
      const typed = commandsIn(text, commandsFileOf(chapter));
      expect(outputs.filter(({ kind }) => kind === 'error')).toEqual([]);
      expect(chapterLogIn(outputs).commands.slice(chapter.commands.length)).toMatchObject(
        commands.slice(-typed.length),
      );
    });
  },
);
