/** Turns the five chapters' MDX and runs into the workshop's slides, votes and tasks. */
import {
  type ClusterChapter,
  chapterOfFile,
  clusterChapters,
  taskWithId,
} from '../../../explain/chapters/chapters.ts';
import { clusterAt } from '../../../explain/chapters/cluster-at.ts';
import { applyEdits, filesIn } from '../../../explain/chapters/files.ts';
import { functionAtLine, listFunctions } from '../../../explain/chapters/functions.ts';
import { readPlaces } from '../../../explain/chapters/places.ts';
import { CHAPTERS_FOLDER } from '../../../explain/chapters/program.ts';
import { lineDiff } from '../../../explain/line-diff.ts';
import { chapterTaskKey, questionKey } from '../../../explain/progress-keys.ts';
import type {
  CatalogChapter,
  CatalogExperiment,
  CatalogPassage,
  CatalogTask,
  TaskHint,
} from '../../../workshop/agenda/catalog.ts';
import { chapterCardKey } from '../../../workshop/protocol/chapter-cards.ts';
import type { ClassContents } from '../../../workshop/protocol/contents.ts';
import { prerenderExperiment, readChapterCard } from '../../programs/chapter-card.ts';
import { type Passage, readChapterText } from '../chapter-text.ts';
import { chapterFile, frontmatterOf } from '../chapters.ts';
import { readText } from '../read-text.ts';
import { slugOf } from '../slug.ts';
import { buildAnswerFile, changedParagraphs } from './answer-file.ts';

type PassageText = Pick<Passage, 'stop' | 'paragraphs'> & Partial<Passage>;

export function buildCatalogChapter(chapter: ClusterChapter): CatalogChapter {
  const { number, slug, file } = chapter;
  const { opening, passages, guess } = readChapterText(chapter);
  const [id, path] = [`chapter-${number}`, `${slug}/`];
  const title = `Chapter ${number}: ${frontmatterOf(readText(chapterFile(slug)))?.['title']}`;
  const choices = guess.options.map((says) => {
    const isRight = says === guess.answer;
    return { says, isRight, because: isRight ? guess.explanation : '' };
  });
  const code = readText(`${CHAPTERS_FOLDER}/${file}`);
  const buildPassage = (id: string, { stop, paragraphs, quote, aside }: PassageText): CatalogPassage => ({
    id,
    name: stop,
    text: quote?.code ?? paragraphs[0] ?? '',
    functionName: quote && functionAtLine(code, quote.line),
    notes: [...paragraphs.slice(quote ? 0 : 1), aside ?? []].flat().join('\n\n'),
  });
  return {
    ...{ id, number, title, path, file },
    passages: [
      buildPassage('without', { stop: `Without \`${file}\``, paragraphs: opening }),
      ...passages.map((passage) => buildPassage(slugOf(passage.stop), passage)),
    ],
    functions: listFunctions(code).map(({ name, lines: [first, last] }) => ({
      name,
      code: code
        .split('\n')
        .slice(first - 1, last)
        .join('\n')
        .trimEnd(),
    })),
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

/** Runs each position of a chapter's experiment. Returns an empty list if the chapter has none. */
export async function buildCatalogExperiments(chapter: ClusterChapter): Promise<CatalogExperiment[]> {
  const [{ experiment }, text] = [chapter, readChapterText(chapter).experiment];
  if (!experiment || !text) return [];
  const { title, label, max, changes, describe, judgeChanges } = experiment;
  const results = Array.from({ length: max + 1 }, async (_, position) => {
    const cluster = clusterAt(await prerenderExperiment(chapter, position));
    const fates = judgeChanges?.(cluster, position);
    return { caption: describe(cluster, position), places: readPlaces(cluster), fates };
  });
  return [
    {
      ...{ id: `experiment/chapter-${chapter.number}`, title, label, max, changes },
      path: `${chapter.slug}/#${text.anchor}`,
      // In a class, the instructor moves the slider.
      question: text.question.replace(/ Drag the slider.*/, ''),
      notes: text.point,
      results: await Promise.all(results),
    },
  ];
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
    // Each task after the first builds on its file's warm-up, so its answer includes the warm-up's edits.
    const start = index > 0 ? applyEdits(original, chapterOfFile(file).warmUp.edits) : original;
    const following = tasks[index + 1];
    return {
      id,
      key: chapterTaskKey(id),
      title,
      // A further task's text names its commands, but a warm-up's leaves that to the page's button.
      text: index === 0 && command ? `${text} Then type \`${command}\`.` : text,
      path: `${chapter.slug}/#${index === 0 ? 'try-it' : id}`,
      cell: chapterCardKey(chapter.file),
      functionName: functionAtLine(
        solved,
        lineDiff(original, solved).findIndex(({ change }) => change !== 'same') + 1,
      ),
      hints: [{ text: hint }, buildCodeHint(file, original, solved)],
      answer: [buildAnswerFile(file, changedParagraphs(start, applyEdits(start, edits)), start)],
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
