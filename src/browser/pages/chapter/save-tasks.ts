/** Saves the tasks that the reader has done, and tells a class how they're doing. */
import { computed } from '@preact/signals';
import { taskWithId } from '../../../explain/chapters/chapters.ts';
import { doesTask, findTaskCommands } from '../../../explain/chapters/tasks.ts';
import { viewProblem } from '../../../explain/chapters/view-problem.ts';
import { chapterTaskKey } from '../../../explain/progress-keys.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import type { CardRun } from './card-run.ts';
import type { ChapterCard } from './chapter-card.ts';
import { chooseCardView } from './choose-run.ts';
import type { PageModel } from './page-model.ts';
import { type TaskResults, taskOf } from './page-state.ts';

export function saveTasks(
  model: PageModel,
  { cell, chapter }: ChapterCard,
  { own, result, brokenFile, isProbing }: CardRun,
): void {
  const results = model.select(({ runs }): TaskResults => runs.tasks ?? { done: [], marked: [] });
  const done = computed(() => results.value.done);
  results.subscribe(({ done, marked, failures }) => {
    // Someone else's code doesn't count. Its run still shows for a moment after the reader's code is back.
    if (isForeign(cell.origin.peek()) || cell.runs.result.peek()?.code !== cell.text.peek()) return;
    for (const id of failures ? done : []) if (marked.includes(id)) noteSolved(chapterTaskKey(id), 0);
  });
  document
    .querySelector('[data-action="warm-up"]')
    ?.addEventListener('click', () => noteUsedSolution(chapterTaskKey(chapter.warmUp.id)));
  const noteAnswer = ({ target }: Event): void => {
    const answer = (target as Element).closest('[data-task] > details:last-of-type');
    const id = answer?.parentElement?.dataset['task'];
    if (id) noteUsedSolution(chapterTaskKey(id));
  };
  addEventListener('toggle', noteAnswer, { capture: true });

  const describeProblem = (id: string): string => {
    const state = model.state.peek();
    if (state.verdict && !state.verdict.isDone) return state.verdict.text;
    const task = taskWithId(id);
    const { log } = own.peek();
    // Next to another task's praise, the picture's caption is about that task, too.
    const { caption } = state.verdict ? viewProblem(task, log) : chooseCardView(state);
    // The reader doesn't see the test run, so only quote it if their own run doesn't show the problem.
    const showsProblem = findTaskCommands(task, log).length > 0 && !doesTask(task, log);
    return `Not done yet. ${showsProblem ? caption : (results.peek().failures?.[id]?.summary ?? caption)}`;
  };
  cell.extensions.add({
    chapterState() {
      const state = model.state.peek();
      const current = (state.experiment.isInUse && chapter.experiment?.task) || taskOf(state);
      const ids = [current, ...chapter.tasks].map(({ id }) => id);
      return {
        done: done.peek(),
        open: ids.filter((id) => !done.peek().includes(id)),
        isPending: result.value.isComparing || isProbing.value || !!results.value.isPending,
        describeProblem,
        brokenFile: brokenFile.value,
      };
    },
  });
}
