/** Builds each task's starting code and its answer as whole files, which an instructor compares and hands out. */
import { bookCluster } from '../../../browser/pages/small/book-cluster.ts';
import { type ClusterChapter, chapterOfFile, taskWithId } from '../../../explain/chapters/chapters.ts';
import { applyEdits, filesIn, withFiles } from '../../../explain/chapters/files.ts';
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import { NIGHT } from '../../../explain/night.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import type { CatalogTask } from '../../../workshop/agenda/catalog.ts';
import { chapterOfCard } from '../../../workshop/protocol/chapter-cards.ts';
import type { ClassPrograms } from '../../../workshop/protocol/shared-code.ts';
import { readCard } from '../../programs/card-files.ts';
import { readChapterCard } from '../../programs/chapter-card.ts';
import { readNightCard } from '../night.ts';
import { bookSteps } from '../steps.ts';
import { bookCatalog } from './catalog.ts';
import { readPuzzleTexts } from './puzzles-in-class.ts';
import { goalsOf } from './step-goals.ts';

export async function buildClassPrograms(): Promise<ClassPrograms> {
  const goals = (await Promise.all(bookSteps().map(({ name }) => goalsOf(name)))).flat();
  const originals: Record<string, string> = {};
  const answers = (await bookCatalog()).tasks.flatMap((task) => {
    const { id, key, title, cell } = task;
    if (!cell || task.answer.length === 0) return [];
    const original = (originals[cell] ??= readOriginal(cell));
    const chapter = chapterOfCard(cell);
    // A goal's answer has all of the card's files, because an edit in any of them could keep it from working.
    const text = chapter
      ? buildChapterAnswer(id, chapter, original)
      : ((readPuzzleTexts(cell) ?? goals.find((goal) => goal.key === key))?.solved ??
        joinAnswerFiles(task, original));
    return { id, key, title, cell, text };
  });
  return { originals, answers };
}

function readOriginal(cell: string): string {
  const chapter = chapterOfCard(cell);
  if (chapter) return readChapterCard(chapter).original;
  if (cell === NIGHT.cell) return readNightCard().original;
  return cell === YOUR_CLUSTER.key ? bookCluster : (readPuzzleTexts(cell)?.start ?? readCard(cell).original);
}

/** A further task builds on its chapter's warm-up, so each file in its answer also has that file's warm-up. */
function buildChapterAnswer(id: string, chapter: ClusterChapter, original: string): string {
  const task = taskWithId(id);
  const files = { ...filesIn(original, chapter.number) };
  for (const { file, edits } of new Set([chapterOfFile(task.file).warmUp, chapter.warmUp, task]))
    files[file] = applyEdits(files[file] ?? '', edits);
  return withFiles('', { [chapter.file]: files[chapter.file], [task.file]: files[task.file] });
}

/** In a card's text, the first file has no name. */
const joinAnswerFiles = ({ answer }: CatalogTask, original: string): string =>
  answer.reduce(
    (text, { file, code }) => withFile(text, fileIn(original, file) === undefined ? undefined : file, code),
    '',
  );
