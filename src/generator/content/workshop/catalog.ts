/**
 * Builds the catalog of scenes, steps, questions and tasks that an agenda can refer to, and reads the book's
 * agendas.
 */
import { parse } from 'yaml';
import { projectUrls } from '../../../cli/project-urls.ts';
import { clusterChapters } from '../../../explain/chapters/chapters.ts';
import type { Agenda } from '../../../workshop/agenda/agenda.ts';
import type { BookAgenda, Catalog, CatalogQuestion, CatalogStep } from '../../../workshop/agenda/catalog.ts';
import { parseAgenda } from '../../../workshop/agenda/parse.ts';
import { runQuestion } from '../../programs/question-run.ts';
import { cacheUntilFilesChange } from '../../until-files-change.ts';
import { loadChapterQuestions } from '../chapter-questions.ts';
import { chapterSlugs } from '../chapters.ts';
import { readText } from '../read-text.ts';
import { bookSteps } from '../steps.ts';
import { buildCatalogTasks } from './catalog-tasks.ts';
import { buildCatalogChapter, buildCatalogExperiments } from './chapters-in-class.ts';
import { slidePartsOf, storyScenes } from './slide-parts.ts';

/** The names of the files in content/workshop/agendas. The first is the default. */
export const AGENDA_IDS = [
  'five-chapters',
  'hands-on',
  'first-day',
  'your-rules',
  '90-minutes',
  'build-your-own',
  'a-day',
  'part-two',
];

const fileOf = (id: string): string => `content/workshop/agendas/${id}.yaml`;

export const bookCatalog = cacheUntilFilesChange(async (): Promise<Catalog> => {
  const chapters = clusterChapters.map(buildCatalogChapter);
  return {
    scenes: await storyScenes(),
    chapters,
    experiments: (await Promise.all(clusterChapters.map(buildCatalogExperiments))).flat(),
    steps: await catalogSteps(),
    questions: [...chapters.map(({ guess }) => guess), ...(await catalogQuestions())],
    tasks: await buildCatalogTasks(),
    agendas: AGENDA_IDS.map(readAgendaFile),
    ...(projectUrls.site && { publicAddress: projectUrls.site }),
  };
});

/** Reads and parses one of the book's agendas. Throws an error with the file and line of each mistake. */
export async function loadBookAgenda(id: string): Promise<Agenda> {
  const result = parseAgenda(readText(fileOf(id)), await bookCatalog());
  if ('agenda' in result) return result.agenda;
  throw new Error(result.problems.map(({ line, message }) => `${fileOf(id)}:${line}: ${message}`).join('\n'));
}

function readAgendaFile(id: string): BookAgenda {
  const text = readText(fileOf(id));
  return { id, title: (parse(text) as { title: string }).title, text };
}

function catalogSteps(): Promise<CatalogStep[]> {
  return Promise.all(
    bookSteps().map(async ({ name, number, question, path }) => ({
      id: name,
      number,
      title: question,
      path,
      ...(await slidePartsOf(name)),
    })),
  );
}

const catalogQuestions = (): Promise<CatalogQuestion[]> =>
  Promise.all(
    chapterSlugs().flatMap((slug) => {
      const { path = '', questions = [] } = loadChapterQuestions(slug) ?? {};
      return questions.map(async (question) => ({
        id: question.id,
        key: question.key,
        title: question.title,
        path,
        choices: question.choices.map(({ says, because, reread }) => ({ says, because, isRight: !reread })),
        ...(await runQuestion(question)),
      }));
    }),
  );
