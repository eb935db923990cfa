/**
 * Lists the tasks that a workshop agenda can refer to. Their texts, hints and answers come from the book's
 * pages.
 */
import { basename } from 'node:path';
import { challenges } from '../../../../content/cells/small/challenges/texts.ts';
import { bookCluster } from '../../../browser/pages/small/book-cluster.ts';
import { tabsIn } from '../../../browser/pages/small/cluster-text.ts';
import { clusterChapters } from '../../../explain/chapters/chapters.ts';
import { challengeKey, LOOP_EXERCISE, YOUR_CLUSTER } from '../../../explain/course.ts';
import { puzzles } from '../../../explain/first-day/puzzles.ts';
import { type Workbench, workbenchKey, workbenchOf, workbenchPath } from '../../../explain/workbenches.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import { type CatalogTask, CONTEST_TASK_ID } from '../../../workshop/agenda/catalog.ts';
import { buildMysteryTask } from '../../../workshop/agenda/mystery-task.ts';
import { CONTEST_CELL } from '../../../workshop/protocol/contest-entries.ts';
import { readCard, readCardText } from '../../programs/card-files.ts';
import { challengeSolution } from '../../stills/still-cluster.ts';
import { contentIndex } from '../content-index.ts';
import { bookMysteries } from '../mysteries.ts';
import { buildNightTask } from '../night.ts';
import { type BookStep, bookSteps } from '../steps.ts';
import { readTaskHints, readWorkshopHints } from '../task-hints.ts';
import { buildAnswerFile } from './answer-file.ts';
import { buildChapterTasks } from './chapters-in-class.ts';
import { readExerciseAnswer } from './exercise-answer.ts';
import { buildPuzzleTask } from './puzzles-in-class.ts';
import { contestAnswer } from './scheduler-answers.ts';
import { goalsOf } from './step-goals.ts';

export const workbenchTaskTitles: Readonly<Record<Workbench['name'], string>> = {
  mutate: 'Write a webhook',
  validate: 'Write a policy',
  filter: 'Write a Filter plugin',
  score: 'Write a Score plugin',
};

export async function buildCatalogTasks(): Promise<CatalogTask[]> {
  const goals = await Promise.all(bookSteps().map(goalTasks));
  return [
    ...clusterChapters.flatMap(buildChapterTasks),
    ...goals.flat(),
    ...(await Promise.all(puzzles.map(buildPuzzleTask))),
    buildNightTask(),
    contestTask(),
    ...exerciseTasks(),
    ...clusterTasks(),
    ...mysteryTasks(),
  ];
}

/**
 * Returns a task for each goal of a step and of its workbench. A workbench's first goal gets the ID
 * `workbench/NAME`.
 */
async function goalTasks(step: BookStep): Promise<CatalogTask[]> {
  const goals = await goalsOf(step.name);
  return goals.map((goal): CatalogTask => {
    const inCard = goals.filter(({ program }) => program === goal.program);
    const index = inCard.indexOf(goal);
    const next = inCard[index + 1]?.text ?? suggestExercise(step);
    const task = {
      id: goal.key,
      key: goal.key,
      title: `Step ${step.number}, goal ${index + 1}`,
      text: goal.text,
      path: `${step.path}#try-it`,
      cell: goal.program,
      hints: goal.idea ? [{ text: goal.idea }] : [],
      answer: goal.changes,
      ...(next && { next }),
    };
    const workbench = workbenchOf(goal.program);
    if (!workbench || goal.program !== workbenchKey(workbench)) return task;
    const onWorkbench = {
      ...task,
      title: workbenchTaskTitles[workbench.name],
      path: workbenchPath(workbench),
    };
    if (index > 0) return onWorkbench;
    const hints = [...task.hints, ...readWorkshopHints(workbench.name)];
    return { ...onWorkbench, id: `workbench/${workbench.name}`, hints };
  });
}

/** Suggests the step's exercise, if it has one, to participants who have reached a card's last goal. */
function suggestExercise(step: BookStep): string | undefined {
  const exercise = [...contentIndex().cells.values()].find(
    (cell) => cell.path === step.path && cell.exercise,
  );
  return exercise && `Solve the exercise “${exercise.exercise}” in step ${step.number}.`;
}

const contestTask = (): CatalogTask => ({
  id: CONTEST_TASK_ID,
  title: workbenchTaskTitles.score,
  text: 'Write the Score plugin with the lowest bill on three clusters.',
  path: 'workbench/score/#contest',
  cell: CONTEST_CELL,
  hints: readWorkshopHints(CONTEST_TASK_ID),
  answer: [buildAnswerFile('plugin.ts', contestAnswer, fileIn(readCardText(CONTEST_CELL), 'plugin.ts'))],
});

function exerciseTasks(): CatalogTask[] {
  const exercises = [...contentIndex().cells.values()].filter(({ exercise }) => exercise !== undefined);
  return exercises.map(({ file, path, exercise = '', task = '' }, index) => {
    const id = file.replace(/\.ts$/, '');
    const { code, language } = readExerciseAnswer(file, 'solution');
    const following = exercises[index + 1];
    return {
      id,
      // The optional exercise gets no progress key, so a class doesn't count it.
      ...(file !== LOOP_EXERCISE && { key: file }),
      title: exercise.charAt(0).toUpperCase() + exercise.slice(1),
      text: task,
      path: `${path}#${basename(id)}`,
      cell: file,
      hints: readTaskHints(`content/cells/${id}/hints.md`),
      answer: [buildAnswerFile(`${basename(id)}.${language}`, code, readCard(file).original)],
      ...(following?.path === path && {
        next: `Solve the exercise “${following.exercise}” on the same page.`,
      }),
    };
  });
}

function clusterTasks(): CatalogTask[] {
  const onPage = { path: YOUR_CLUSTER.path, cell: YOUR_CLUSTER.key };
  const together: CatalogTask = {
    ...onPage,
    id: 'small/cluster',
    title: 'Run it all together',
    text: 'Apply `web.yaml`. Then change the scheduler to fill one node first, and refuse the image `busybox` in `admission.ts`.',
    hints: [],
    answer: [],
  };
  const solvable = challenges.map(
    ({ id, title, commands, symptom, task, hints, solutionFile }, index): CatalogTask => {
      const following = challenges[index + 1];
      return {
        ...onPage,
        id: `challenges/${id}`,
        key: challengeKey(id),
        title,
        text: `${symptom} ${task}`,
        commands,
        hints: hints.map((text) => ({ text })),
        answer: [buildAnswerFile(solutionFile, challengeSolution(id), tabsIn(bookCluster)[solutionFile])],
        ...(following && { next: `Solve the challenge “${following.title}”.` }),
      };
    },
  );
  return [together, ...solvable];
}

const mysteryTasks = (): CatalogTask[] =>
  bookMysteries().map(({ id, mystery }) => buildMysteryTask(id, mystery));
