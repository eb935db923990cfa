/** The book's steps, tasks and cards, for the server of a class. */
import { NIGHT } from '../../explain/night.ts';
import { workbenches, workbenchKey, workbenchPath } from '../../explain/workbenches.ts';
import { exercisesOf } from '../../generator/content/exercises.ts';
import { cellsIn } from '../../generator/content/mdx/mdx-cells.ts';
import { bookMysteries } from '../../generator/content/mysteries.ts';
import { outline } from '../../generator/content/outline.ts';
import { workbenchTaskTitles } from '../../generator/content/workshop/catalog-tasks.ts';
import { chaptersInClass } from '../../generator/content/workshop/chapters-in-class.ts';
import { courseInClass } from '../../generator/content/workshop/course-in-class.ts';
import { puzzlesInClass } from '../../generator/content/workshop/puzzles-in-class.ts';
import { goalsOf } from '../../generator/content/workshop/step-goals.ts';
import type { ClassContents } from '../../workshop/protocol/contents.ts';

export async function GET(): Promise<Response> {
  const chapters = await outline();
  const steps = chapters.flatMap((chapter) => chapter.steps);
  const goalsOfSteps = steps.map(async ({ name, number }) =>
    (await goalsOf(name)).map((goal) => ({ ...goal, step: number })),
  );
  const goals = (await Promise.all(goalsOfSteps)).flat();
  const lastGoalOf = (card: string): string | undefined =>
    goals.findLast(({ program }) => program === card)?.key;
  const [cluster, puzzles, course] = [chaptersInClass(), puzzlesInClass(), courseInClass()];
  return Response.json({
    steps: chapters.flatMap(({ title: chapter, steps }) =>
      steps.map(({ number, title }) => ({ number, title, chapter })),
    ),
    exercises: [...chapters.flatMap(exercisesOf), ...course.exercises],
    goals: [
      ...cluster.goals,
      ...goals.map(({ key, text, step }) => ({ cell: key, title: text.replaceAll('`', ''), step })),
      ...puzzles.goals,
      { cell: NIGHT.key, title: NIGHT.title, step: 0, group: 'Your first day' },
      ...course.goals,
    ],
    questions: [
      ...cluster.questions,
      ...chapters.flatMap(({ ending, steps }) =>
        (ending?.questions ?? []).map(({ key, title }) => ({
          cell: key,
          title: title.replaceAll('`', ''),
          step: steps.at(-1)?.number ?? 0,
        })),
      ),
    ],
    cards: [
      ...cluster.cards,
      ...steps.flatMap(({ number, title, text, path }) =>
        cellsIn(text).map(({ file, exercise, heading }) => {
          const task = lastGoalOf(file) ?? (exercise && file);
          return {
            cell: file,
            title: `Step ${number}: ${(exercise ?? (/^(?:steps|workbench)\//.test(file) ? title : heading)).replaceAll('`', '')}`,
            path,
            ...(task && { task }),
          };
        }),
      ),
      ...steps.flatMap(({ name, number }) =>
        workbenches
          .filter(({ step }) => step === name)
          .map((workbench) => ({
            cell: workbenchKey(workbench),
            title: `Step ${number}: ${workbenchTaskTitles[workbench.name]}`,
            path: workbenchPath(workbench),
            task: lastGoalOf(workbenchKey(workbench)) ?? '',
          })),
      ),
      ...puzzles.cards,
      { cell: NIGHT.cell, title: NIGHT.title, path: NIGHT.path, task: NIGHT.key },
      ...course.cards,
    ],
    mysteries: bookMysteries().map(({ id, mystery: { title, difficulty } }) => ({ id, title, difficulty })),
  } satisfies ClassContents);
}
