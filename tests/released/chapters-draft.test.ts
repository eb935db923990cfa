/**
 * Checks the draft that the five chapters share, and a link from each chapter, as earlier releases wrote them.
 * Each file has its warm-up's change, and each chapter has typed commands. From 00191c5a on, all tasks are done.
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Draft } from '../../src/browser/state/saved-work/draft.ts';
import { convertText, REWORDED_LINES } from '../../src/browser/state/saved-work/migration/convert.ts';
import { shownTabs } from '../../src/browser/widgets/cell/source.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { CHAPTER_FILES, chapterOfFile, clusterChapters } from '../../src/explain/chapters/chapters.ts';
import { answerTask, editedFiles, filesIn } from '../../src/explain/chapters/files.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { chaptersInClass } from '../../src/generator/content/workshop/chapters-in-class.ts';
import { readChapterCard } from '../../src/generator/programs/chapter-card.ts';
import {
  allSaved,
  createOldDatabase,
  openBrowser,
  openFile,
  openTab,
} from '../browser/state/saved-work/fake-browser.ts';
import { judgeFiles } from '../explain/chapters/run-files.ts';
import { type RecordedLink, readFixture, readFixtureRows } from './recordings.ts';

interface ChapterLink extends RecordedLink {
  readonly path: string;
}

const converted = (text: string): string => convertText({ cell: CHAPTERS_KEY, text }).text;

const samples = ['8dcd4cb2', '00191c5a', 'b1d8e353'].flatMap((release) => {
  const workFile = readFixture(`${release}/chapter-work.json`);
  const text: string = JSON.parse(workFile).revisions.at(-1).text;
  const links = readFixtureRows<ChapterLink>(`${release}/chapter-links.jsonl`);
  return links.map((link) => ({ ...link, release, workFile, text }));
});

beforeEach(openBrowser);
afterEach(async () => {
  await allSaved();
  vi.unstubAllGlobals();
});

describe.each(samples)('$path from $release', ({ path, hash, workFile, text }) => {
  const chapter = clusterChapters.find(({ slug }) => path === `${slug}/`);
  if (!chapter) throw new Error(`No chapter is at ${path}.`);
  const card = readChapterCard(chapter);

  test('the saved draft and the link open with all five files and all commands', async () => {
    expect(await openFile(workFile)).toEqual([]);
    const draft = new Draft(card);
    await draft.open(await openTab());
    expect(draft.text.value).toBe(converted(text));
    expect(await decodeLink(hash)).toEqual({ cell: card.key, code: text });
    expect(shownTabs(card, text)).toEqual(CHAPTER_FILES.slice(0, chapter.number));
  });
});

describe.each(['8dcd4cb2', '00191c5a', 'b1d8e353'])(
  'the first draft from %s, which only edits run.ts',
  (release) => {
    const { text } = JSON.parse(readFixture(`${release}/chapter-work.json`)).revisions[0];
    const card = readChapterCard(chapterOfFile('report.ts'));
    const [own, book] = [filesIn(converted(text), 5), filesIn(card.original, 5)];

    test('its other files count as unedited, although they have the old wording', () => {
      for (const [released] of REWORDED_LINES) expect(text).toContain(released);
      expect(editedFiles(own, book)).toEqual(['run.ts']);
    });

    test.each(clusterChapters.slice(3).flatMap(({ tasks }) => tasks))(
      'the book’s answer solves $id',
      async (task) => {
        const { file, chapter } = task;
        const mine = `${own[file]}\n// Mine`;
        const code = [chapterOfFile(file).warmUp, task].reduce(
          (all, each) => answerTask(each, all, book),
          mine,
        );
        expect(code).toContain('// Mine');
        const files = filesIn(card.original, chapter);
        expect(await judgeFiles(task, { ...files, [file]: code }, files)).toBe('done');
      },
    );
  },
);

test('a browser that used release 00191c5a keeps its draft, its edit times and its done tasks', async () => {
  const saved = JSON.parse(readFixture('00191c5a/chapter-storage.json'));
  const { revisions } = saved.database;
  Object.assign(localStorage, saved.localStorage);
  (await createOldDatabase(saved.database)).close();

  const tab = await openTab();
  const draft = new Draft(readChapterCard(chapterOfFile('report.ts')));
  await draft.open(tab);
  expect(draft.text.value).toBe(converted(revisions.at(-1).text));
  expect((await tab.history(CHAPTERS_KEY)).at(-1)?.editedAt).toEqual(revisions.at(-1).editedAt);
  const done = (await tab.contents()).solved.map(({ cell }) => cell);
  expect(done).toHaveLength(8);
  expect(chaptersInClass().goals.map(({ cell }) => cell)).toEqual(expect.arrayContaining(done));
});
