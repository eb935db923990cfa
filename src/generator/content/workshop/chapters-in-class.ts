/** Turns the five chapters' MDX and runs into the workshop's slides, votes and tasks. */
import { type ClusterChapter, clusterChapters, taskWithId } from '../../../explain/chapters/chapters.ts';
import { applyEdits, filesIn } from '../../../explain/chapters/files.ts';
import { lineDiff } from '../../../explain/object-text.ts';
import { chapterTaskKey, questionKey } from '../../../explain/progress-keys.ts';
import type { CatalogChapter, CatalogTask, TaskHint } from '../../../workshop/agenda/catalog.ts';
import { chapterCardKey } from '../../../workshop/protocol/chapter-cards.ts';
import type { ClassContents } from '../../../workshop/protocol/contents.ts';
import { readChapterCard } from '../../programs/chapter-card.ts';
import { readChapterText } from '../chapter-text.ts';
import { chapterFile, frontmatterOf } from '../chapters.ts';
import { readText } from '../read-text.ts';
import { slugOf } from '../slug.ts';
import { buildAnswerFile, changedParagraphs } from './answer-file.ts';

export function buildCatalogChapter(chapter: ClusterChapter): CatalogChapter {
  const { number, slug, file } = chapter;
  const { opening, passages, guess } = readChapterText(chapter);
  const [id, path] = [`chapter-${number}`, `${slug}/`];
  const title = `Chapter ${number}: ${frontmatterOf(readText(chapterFile(slug)))?.['title']}`;
  const choices = guess.options.map((says) => {
    const isRight = says === guess.answer;
    return { says, isRight, because: isRight ? guess.explanation : '' };
  });
  return {
    ...{ id, number, title, path, file },
    passages: [
      { id: 'without', name: `Without \`${file}\``, notes: opening.join('\n\n'), code: '' },
      ...passages.map(({ stop, paragraphs, quote, aside }) => ({
        id: slugOf(stop),
        name: stop,
        // The aside goes last, because a slide without code shows the first paragraph of its notes.
        notes: paragraphs.concat(aside ?? []).join('\n\n'),
        code: quote?.code ?? '',
      })),
    ],
    guess: {
      id,
      key: questionKey(id, 'guess'),
      title: guess.question,
      path,
      commands: [],
      choices,
      proof: [],
      notes: guess.aside,
    },
  };
}

export function buildChapterTasks(chapter: ClusterChapter): CatalogTask[] {
  const book = filesIn(readChapterCard(chapter).original, chapter.number);
  return readChapterText(chapter).tasks.map(({ id, title, text, hint, aside }, index, tasks) => {
    const {
      file,
      edits,
      typed: [command],
    } = taskWithId(id);
    const original = book[file] ?? '';
    const solved = applyEdits(original, edits);
    const following = tasks[index + 1];
    return {
      id,
      key: chapterTaskKey(id),
      title,
      // A further task's text names its commands, but a warm-up's leaves that to the page's button.
      text: index === 0 && command ? `${text} Then type \`${command}\`.` : text,
      path: `${chapter.slug}/#${index === 0 ? 'try-it' : id}`,
      cell: chapterCardKey(chapter.file),
      hints: [{ text: hint }, buildCodeHint(file, original, solved)],
      answer: [buildAnswerFile(file, changedParagraphs(original, solved), original)],
      notes: aside,
      ...(following && { next: `Try “${following.title}”, below the code.` }),
    };
  });
}

/** Builds the hint with an answer's new lines. They're in one place, and replace at most one line. */
function buildCodeHint(file: string, original: string, solved: string): TaskHint {
  const diff = lineDiff(original, solved);
  const start = diff.findIndex(({ change }) => change !== 'same');
  const place = diff.some(({ change }) => change === 'removed')
    ? `in place of line ${start + 1}`
    : `below line ${start}`;
  return {
    text: `In the original \`${file}\`, this goes ${place}.`,
    code: diff.flatMap(({ change, text }) => (change === 'added' ? text : [])).join('\n'),
  };
}

/** Lists the chapters' tasks, guesses and cards, for the class server and the instructor's results. */
export function chaptersInClass(): Pick<ClassContents, 'goals' | 'questions' | 'cards'> {
  const chapters = clusterChapters.map(buildCatalogChapter);
  return {
    goals: clusterChapters.flatMap((chapter) =>
      readChapterText(chapter).tasks.map(({ id, title }) => ({
        cell: chapterTaskKey(id),
        title,
        step: 0,
        chapter: chapter.number,
      })),
    ),
    questions: chapters.map(({ number, guess }) => ({
      cell: guess.key,
      title: guess.title.replaceAll('`', ''),
      step: 0,
      chapter: number,
    })),
    cards: chapters.map(({ id, number, file, path }) => ({
      cell: chapterCardKey(file),
      title: `Chapter ${number}: ${file}`,
      path,
      task: chapterTaskKey(id),
    })),
  };
}
