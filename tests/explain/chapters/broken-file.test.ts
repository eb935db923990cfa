import { expect, test } from 'vitest';
import { findBrokenFile } from '../../../src/explain/chapters/broken-file.ts';
import { CHAPTER_FILES, type ChapterFile, chapterOfFile } from '../../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../../src/explain/chapters/definitions/definition.ts';
import { applyEdits, editedFiles, filesIn } from '../../../src/explain/chapters/files.ts';
import { readChapterCard } from '../../../src/generator/programs/chapter-card.ts';
import { runChapter, warmUpEdits } from '../../compact/run-chapter.ts';

const REJECT_ALL: Edit = ['&&', '||'];
const NO_ROOM: Edit = ['node.room > 0', 'false'];

test.for<[string, ChapterFile, Partial<Record<ChapterFile, readonly Edit[]>>, ChapterFile | undefined]>([
  ['no file after all warm-ups', 'report.ts', warmUpEdits, undefined],
  ['no file for a mistake in this chapter', 'scheduler.ts', { 'scheduler.ts': [NO_ROOM] }, undefined],
  ['a hook that rejects every Pod', 'scheduler.ts', { 'admission.ts': [REJECT_ALL] }, 'admission.ts'],
  [
    'a broken file between working ones',
    'report.ts',
    { ...warmUpEdits, 'scheduler.ts': [NO_ROOM] },
    'scheduler.ts',
  ],
  [
    'the first of two broken files',
    'sync.ts',
    { 'admission.ts': [REJECT_ALL], 'scheduler.ts': [NO_ROOM] },
    'admission.ts',
  ],
])('findBrokenFile blames %s', async ([, file, changes, expected]) => {
  const chapter = chapterOfFile(file);
  const book = filesIn(readChapterCard(chapter).original, chapter.number);
  const own = Object.fromEntries(
    CHAPTER_FILES.slice(0, chapter.number).map((name) => [
      name,
      applyEdits(book[name] ?? '', changes[name] ?? []),
    ]),
  );
  const broken = await findBrokenFile({
    ...{ file, own, book },
    run(files, commands = []) {
      const edits = Object.fromEntries(
        editedFiles(files, book).map((name) => [name, [[book[name], files[name]]]]),
      );
      return runChapter(chapter.number, { edits, commands });
    },
  });
  expect(broken).toBe(expected);
});
