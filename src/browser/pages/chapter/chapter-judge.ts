/** Gives the card the status of each of a chapter's tasks, from the page's model. */
import { type ChapterTask, taskWithId } from '../../../explain/chapters/chapters.ts';
import { doesTask, findTaskCommands } from '../../../explain/chapters/tasks.ts';
import { viewProblem } from '../../../explain/chapters/view-problem.ts';
import { chapterTaskKey } from '../../../explain/progress-keys.ts';
import type { TaskStatus } from '../../../explain/task-status.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import { outcomeOf } from '../../state/run/outcome.ts';
import { isCurrent } from '../../state/run/run.ts';
import type { TaskJudge } from '../../widgets/cell/card-tasks.ts';
import { fileNameOf, tabsOf } from '../../widgets/cell/source.ts';
import type { CardRun } from './card-run.ts';
import type { ChapterCard } from './chapter-card.ts';
import { chooseCardView } from './choose-run.ts';
import type { PageModel } from './page-model.ts';
import { type PageState, type TaskResults, taskOf } from './page-state.ts';

export function createChapterJudge(
  model: PageModel,
  { cell, chapter }: ChapterCard,
  { own, result, brokenFile, isProbing }: CardRun,
): TaskJudge {
  const results = model.select(({ runs }): TaskResults => runs.tasks ?? { done: [], marked: [] });
  const keys = chapter.tasks.map(({ id }) => chapterTaskKey(id));
  const describeProblem = (id: string): string => {
    const state = model.state.value;
    if (state.verdict && !state.verdict.isDone) return state.verdict.text;
    const task = taskWithId(id);
    const { log } = own.peek();
    // Next to another task's praise, the picture's caption is about that task, too.
    const { caption } = state.verdict ? viewProblem(task, log) : chooseCardView(state);
    // The reader doesn't see the test run, so only quote it if their own run doesn't show the problem.
    const showsProblem = findTaskCommands(task, log).length > 0 && !doesTask(task, log);
    return `Not done yet. ${showsProblem ? caption : (results.peek().failures?.[id]?.summary ?? caption)}`;
  };
  const judgeTask = ({ id }: ChapterTask): TaskStatus => {
    const [key, { verdict }] = [chapterTaskKey(id), model.state.value];
    if (results.value.done.includes(id))
      return { key, state: 'done', sentence: model.book.outcomes[id] ?? '' };
    const isClose =
      (verdict?.isDone === false && focusOf(model.state.value) === id) ||
      doesTask(taskWithId(id), own.value.log);
    return { key, state: isClose ? 'near miss' : 'trying', sentence: describeProblem(id) };
  };
  return {
    keys,
    judge(current) {
      const outcome = current && outcomeOf(current);
      const error = outcome?.kind === 'failed' ? describeError(outcome.error) : '';
      const sentence = brokenFile.value
        ? `Their ${brokenFile.value} breaks this chapter. ${error}`.trim()
        : error;
      if (sentence) return keys.map((key) => ({ key, state: 'has an error', sentence }));
      const { isPending, couldNotTest } = results.value;
      // The model can lag behind `own`, so ask it which run its results are about.
      const tested = model.state.value.runs.card.own;
      const isJudged =
        current && isCurrent(tested, current.code) && !tested.isOld && !isPending && !couldNotTest;
      return isJudged ? chapter.tasks.map(judgeTask) : undefined;
    },
    isPending: () => !!result.value.isComparing || isProbing.value || !!results.value.isPending,
    hasStarted() {
      const { source, text } = cell;
      const [files, book] = [tabsOf(source, text.value), tabsOf(source, source.original)];
      return [source.tab, source.hiddenFile].some((name = '') => files[name] !== book[name]);
    },
    focus: () => chapterTaskKey(focusOf(model.state.value)),
  };
}

const focusOf = (state: PageState): string =>
  ((state.experiment.isInUse && state.book.chapter.experiment?.task) || taskOf(state)).id;

const describeError = ({ file, line, message }: CellError): string =>
  file && line ? `${fileNameOf(file)}, line ${line}: ${message}` : message;
