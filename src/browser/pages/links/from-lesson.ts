/**
 * Imports the rule (a plugin, hook or policy) that the reader wrote in a lesson into the matching workbench,
 * when the URL has `#from-lesson`. If the reader has edited the workbench, a notice offers the import
 * instead.
 */

import { effect } from '@preact/signals';
import { isWorkbench, lessonKey, workbenchOf } from '../../../explain/workbenches.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import { load } from '../../base/loading/load.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import { savedOrigin } from '../../state/saved-work/file-origins.ts';
import { FROM_LINK } from '../../state/saved-work/origin.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { cellsIn } from '../../widgets/cell/cell-element.tsx';
import type { Notice } from '../../widgets/cell/notices.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { parseLessonHash } from './lesson-link.ts';
import { type LessonWork, mergeLessonWork } from './lesson-work.ts';

export async function importFromLesson(hash: string): Promise<void> {
  history.replaceState(history.state, '', location.pathname + location.search);
  const cell = cellsIn(document)[0]?.cell;
  const workbench = cell && workbenchOf(cell.source.key);
  if (!cell || !workbench || !isWorkbench(cell.source.key)) return;
  const { key, original } = cell.source;
  const [closeUp] = await Promise.all([load('the link’s code', () => loadCloseUpOf(key)), cell.whenOpen()]);
  const revisions = await pageWork().history(lessonKey(workbench));
  const stored = revisions.at(-1)?.text;
  const lesson = parseLessonHash(hash) ?? stored;
  const showNotice = (notice: Notice): void => cell.notices.show('lesson', notice);
  const program = fileNameOf(lessonKey(workbench));
  const step = `step ${cell.step}`;
  if (lesson === undefined)
    return showNotice({
      tone: 'warning',
      message: `Couldn’t read your work on ${step}. Copy your code from there.`,
    });
  const book = { ...cell.source, places: closeUp?.settings };
  const mergeLesson = (): LessonWork =>
    mergeLessonWork(workbench, book, { lesson, current: cell.text.peek() });
  const importLesson = (): void => {
    const merged = mergeLesson();
    if (typeof merged === 'string') return;
    cell.tabs.pick(merged.tab);
    const before = cell.text.peek();
    if (lesson === stored) cell.replace('update', merged.text, savedOrigin(revisions.at(-1)));
    else showUntilRun(cell, merged.text);
    const message = `Your ${merged.tab} from ${step} came along. Any changes to ${program} stay on ${step}.`;
    showNotice({
      tone: 'plain',
      get message() {
        const { kind, waitsForRun } = cell.origin.value;
        return kind === 'link' && waitsForRun ? `${message} Press Run to try it.` : message;
      },
    });
    // Close the notice when the import is undone or replaced. Closing it on typing would shift the editor.
    cell.notices.closeWhen('lesson', () => {
      const [text, reason] = [cell.text.value, cell.draft.history.value.at(-1)?.reason];
      const isReplaced =
        reason !== 'typed' &&
        reason !== 'link' &&
        fileIn(text, merged.tab) !== fileIn(merged.text, merged.tab);
      return text === before || text === original || isReplaced;
    });
  };
  const merged = mergeLesson();
  if (merged === 'nothing new') return;
  if (merged === 'in the program')
    return showNotice({
      tone: 'plain',
      message: `Your code in ${program} stays on ${step}. To try it here, move it to ${parseCard(original).ruleFile}.`,
    });
  if (cell.text.peek() === original) {
    importLesson();
    return cell.runs.settled();
  }
  let message = `This is your work from the workbench. Your ${merged.tab} on ${step} is different.`;
  if (parseCard(cell.text.peek()).kind !== 'rule')
    message += ' It replaces this whole program, and you can undo that.';
  showNotice({
    tone: 'plain',
    message,
    actions: [{ label: `Use the code from ${step}`, press: importLesson }],
  });
}

/**
 * Shows `text` in the editor, but doesn't run or save it until the reader presses Run. It comes from a link,
 * which anyone could have written.
 */
function showUntilRun(cell: Cell, text: string): void {
  cell.draft.show(text, FROM_LINK);
  const stop = effect(() => {
    const { kind, waitsForRun } = cell.origin.value;
    if (kind === 'link' && waitsForRun) return;
    stop();
    if (kind === 'link' && cell.text.peek() === text) cell.draft.saveShown();
  });
}
