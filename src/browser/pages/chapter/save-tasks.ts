/** Saves the tasks that the reader has done, and tells a class how they're doing. */
import type { ReadonlySignal } from '@preact/signals';
import { chapterTaskKey } from '../../../explain/progress-keys.ts';
import { noteSolved } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { JudgedTasks } from './chapter-tasks.ts';

export function saveTasks(
  card: ChapterCard,
  { done, verdict }: JudgedTasks,
  brokenFile: ReadonlySignal<string | undefined>,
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

  cell.extensions.add({
    chapterState: () => ({
      done: done.peek(),
      problem: verdict.peek()?.isDone ? undefined : verdict.peek()?.text,
      brokenFile: brokenFile.peek(),
    }),
  });
}
