/** Saves the tasks that the reader has done, and tells a class how they're doing. */
import { viewProblem } from '../../../explain/chapters/card-view.ts';
import { taskWithId } from '../../../explain/chapters/chapters.ts';
import { findOpenTask } from '../../../explain/chapters/tasks.ts';
import { chapterTaskKey } from '../../../explain/progress-keys.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import type { CardRun } from './card-run.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { JudgedTasks } from './chapter-tasks.ts';
import type { ExperimentRun } from './experiment-run.ts';

export function saveTasks(
  card: ChapterCard,
  { done, verdict, trialProblems, areTrialsPending }: JudgedTasks,
  { own, view, brokenFile, isComparing }: CardRun,
  experiment: ExperimentRun | undefined,
): void {
  const { cell, chapter } = card;
  done.subscribe((ids) => {
    // Someone else's code doesn't count. Its run still shows for a moment after the reader's code is back.
    if (isForeign(cell.origin.peek()) || cell.runs.result.peek()?.code !== cell.text.peek()) return;
    for (const id of ids) noteSolved(chapterTaskKey(id), 0);
  });
  document
    .querySelector('[data-action="warm-up"]')
    ?.addEventListener('click', () => noteUsedSolution(chapterTaskKey(chapter.warmUp.id)));
  for (const { id } of chapter.tasks.slice(1))
    document
      .querySelector(`#${id} details:last-of-type`)
      ?.addEventListener('toggle', () => noteUsedSolution(chapterTaskKey(id)));

  const describeProblem = (id: string): string => {
    const shown = verdict.peek();
    if (shown && !shown.isDone) return shown.text;
    // Next to another task's praise, the picture's caption is about that task, too.
    const { caption } = shown ? viewProblem(taskWithId(id), own.peek().log) : view.peek();
    return `Not done yet. ${trialProblems.peek()[id] ?? caption}`;
  };
  cell.extensions.add({
    chapterState() {
      const current = experiment?.isInUse.peek()
        ? experiment.definition.task
        : findOpenTask(chapter, own.peek().log);
      const ids = [current ?? chapter.warmUp, ...chapter.tasks].map(({ id }) => id);
      return {
        done: done.peek(),
        open: ids.filter((id) => !done.peek().includes(id)),
        isPending: isComparing.value || areTrialsPending.value,
        describeProblem,
        brokenFile: brokenFile.value,
      };
    },
  });
}
