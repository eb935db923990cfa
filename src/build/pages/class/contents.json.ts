/** The book's steps, tasks and cards, for the server of a class. */
import { basename } from 'node:path';
import type { Contents } from '../../../cli/workshop/class/contents.ts';
import { exercisesOf } from '../../book/exercises.ts';
import { bookMysteries } from '../../book/mysteries.ts';
import { outline } from '../../book/outline.ts';
import { cellsOnPage } from '../../book/placed-cells.ts';
import { goalsOf } from '../../book/step-goals.ts';

export async function GET(): Promise<Response> {
  const chapters = await outline();
  const steps = chapters.flatMap((chapter) => chapter.steps);
  const goals = steps.map(async ({ name, number }) =>
    (await goalsOf(name)).map(({ key, text }) => ({
      cell: key,
      title: text.replaceAll('`', ''),
      step: number,
    })),
  );
  return Response.json({
    steps: chapters.flatMap(({ title: chapter, steps }) =>
      steps.map(({ number, title }) => ({ number, title, chapter })),
    ),
    exercises: chapters.flatMap(exercisesOf),
    goals: (await Promise.all(goals)).flat(),
    questions: chapters.flatMap(({ ending, steps }) =>
      (ending?.questions ?? []).map(({ key, title }) => ({
        cell: key,
        title: title.replaceAll('`', ''),
        step: steps.at(-1)?.number ?? 0,
      })),
    ),
    cards: steps.flatMap(({ name, number, text, path }) =>
      cellsOnPage({ name, text }).map(({ file, exercise }) => ({
        cell: file,
        title: `Step ${number}: ${exercise ?? basename(file)}`,
        path,
      })),
    ),
    mysteries: bookMysteries().map(({ id, mystery: { title, difficulty } }) => ({ id, title, difficulty })),
  } satisfies Contents);
}
