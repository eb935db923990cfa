/** Connects the buttons of a chapter's tasks, and marks the tasks that are done. */
import { effect } from '@preact/signals';
import { CRASH_COMMANDS, taskWithId } from '../../../explain/chapters/tasks.ts';
import { changedLines } from '../../widgets/cell/source.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { JudgedTasks } from './chapter-tasks.ts';

const buttonFor = (action: string): HTMLElement | null => document.querySelector(`[data-action="${action}"]`);

/** @param type adds commands to the reader's own */
export function connectTaskButtons(
  card: ChapterCard,
  { done }: JudgedTasks,
  type: (lines: readonly string[]) => void,
): void {
  const { cell, chapter } = card;
  const [warmUp, task] = [buttonFor('warm-up') as HTMLElement, document.querySelector('.chapter-task')];
  const warmUpId = `chapter-${chapter.number}`;
  const isWarm = (): boolean => done.value.includes(warmUpId);
  const solve = async (id: string): Promise<void> => {
    await cell.loadSavedDraft();
    if (done.peek().includes(id)) return;
    const before = card.files.peek()[taskWithId(id).file] ?? '';
    await card.applyAnswer(taskWithId(id));
    const after = cell.tabs.openText.peek();
    scrollToLine(
      warmUp.closest('one-pod-cell') as HTMLElement,
      after,
      changedLines(before, after).at(-1) ?? 1,
    );
  };
  warmUp.removeAttribute('disabled');
  warmUp.addEventListener('click', () => solve(warmUpId));
  buttonFor('answer')?.addEventListener('click', () => solve(warmUpId).then(() => solve(task?.id ?? '')));
  effect(() => {
    warmUp.ariaDisabled = `${isWarm()}`;
    warmUp.replaceChildren(isWarm() ? '✓ Done' : 'Make this change');
    task?.toggleAttribute('data-done', done.value.includes(task.id));
  });
  buttonFor('crash')?.addEventListener('click', () => type(CRASH_COMMANDS));
  buttonFor('trial')?.addEventListener('click', () => {
    const sample = taskWithId(task?.id ?? '').trial?.sample ?? [];
    const typed = card.typedIn(cell.text.peek());
    // These commands run again after each edit, and a second copy would only fail.
    type(sample.every((line) => typed.includes(line)) ? [] : sample);
  });
}

/** Scrolls to the top of the card, and further if the card's result or the window's edge would hide a line. */
function scrollToLine(card: HTMLElement, code: string, line: number): void {
  card.scrollIntoView({ block: 'start', behavior: 'instant' });
  const box = card.querySelector('[data-part="editor"], [data-part="code"]')?.getBoundingClientRect();
  const drawn = card.querySelectorAll('[data-part="code"] .line, .cm-line')[line - 1];
  if (!box) return;
  // Monaco's elements aren't in the order of their lines, so estimate the position there.
  const bottom =
    drawn?.getBoundingClientRect().bottom ?? box.top + (box.height * line) / code.split('\n').length;
  const covered = (card.querySelector('.chapter-result')?.clientHeight ?? 0) + 48;
  scrollBy({ top: Math.max(0, bottom + covered - innerHeight), behavior: 'instant' });
}
