/**
 * Brings a lesson's rule to its workbench. The lesson's link asks for that with `#from-lesson`. It fills a workbench that
 * the reader hasn't touched, and otherwise only offers the rule.
 */

import { effect } from '@preact/signals';
import { isWorkbench, lessonKey, workbenchOf } from '../../../explain/workbenches.ts';
import { fileIn } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import { savedOrigins } from '../../state/saved-work/file-origins.ts';
import { FROM_LINK } from '../../state/saved-work/origin.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { cellsIn } from '../../widgets/cell/cell-element.tsx';
import type { Notice } from '../../widgets/cell/notices.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { carriedBy } from './lesson-link.ts';
import { type LessonWork, lessonWork } from './lesson-work.ts';

export async function bringLessonAlong(hash: string): Promise<void> {
  history.replaceState(history.state, '', location.pathname + location.search);
  const cell = cellsIn(document)[0]?.cell;
  const workbench = cell && workbenchOf(cell.source.key);
  if (!cell || !workbench || !isWorkbench(cell.source.key)) return;
  const { key, original } = cell.source;
  const [saved, closeUp] = await Promise.all([cell.keep(), loadCloseUpOf(key)]);
  const revisions = (await saved?.history(lessonKey(workbench))) ?? [];
  const stored = revisions.at(-1)?.text;
  const lesson = carriedBy(hash) ?? stored;
  const say = (notice: Notice): void => cell.notices.show('lesson', notice);
  const program = fileNameOf(lessonKey(workbench));
  const step = `step ${cell.step}`;
  if (lesson === undefined)
    return say({ tone: 'warning', words: `Couldn’t read your work on ${step}. Copy your code from there.` });
  const book = { ...cell.source, places: closeUp?.settings };
  const work = (): LessonWork => lessonWork(workbench, book, { lesson, current: cell.text.peek() });
  const take = async (): Promise<void> => {
    const found = work();
    if (typeof found === 'string') return;
    cell.tabs.pick(found.tab);
    const before = cell.text.peek();
    if (lesson === stored) await cell.write(found.text, 'restored', savedOrigins(revisions).at(-1));
    else showUntilRun(cell, found.text);
    const rest = found.tab ? ` Any changes to ${program} stay on ${step}.` : '';
    const words = `Your ${found.tab ?? program} from ${step} came along.${rest}`;
    say({
      tone: 'plain',
      get words() {
        const { kind, waitsForRun } = cell.origin.value;
        return kind === 'link' && waitsForRun ? `${words} Press Run to try it.` : words;
      },
    });
    // Closing it while the reader types would move their code.
    cell.notices.closeWhen('lesson', () => {
      const [text, reason] = [cell.text.value, cell.draft.history.value.at(-1)?.reason];
      const isReplaced =
        reason !== 'typed' && reason !== 'link' && fileIn(text, found.tab) !== fileIn(found.text, found.tab);
      return text === before || text === original || isReplaced;
    });
  };
  const found = work();
  if (found === 'nothing new') {
    const { kind, ruleFile } = parseCard(lesson);
    if (kind === 'mixed')
      say({
        tone: 'plain',
        words: `Your code in ${program} stays on ${step}. To try it here, move it to ${ruleFile}.`,
      });
    return;
  }
  if (found === 'unreadable')
    return say({
      tone: 'warning',
      words: `Your code on ${step} didn’t come along. It may have an error, so check it there.`,
    });
  const isUntouched = cell.text.peek() === original;
  // A program in one file may still have the book's rule, and would take the workbench's own tab away.
  if (isUntouched && (found.tab || found.text === lesson)) return take().then(() => cell.runs.settled());
  let words = `This is your work from the workbench. Your ${found.tab ?? program} on ${step} is different.`;
  if (isUntouched)
    words = `Your code on ${step} is a program in one file. It can run here in place of this one.`;
  else if (!found.tab || parseCard(cell.text.peek()).kind !== 'rule')
    words += ' It replaces this whole program, and you can undo that.';
  say({
    tone: 'plain',
    words,
    actions: [{ label: `Use the code from ${step}`, press: () => void take() }],
  });
}

/** Anyone can write a link, so code that only the link has isn't run or saved until the reader presses Run. */
function showUntilRun(cell: Cell, text: string): void {
  cell.draft.show(text, FROM_LINK);
  const stop = effect(() => {
    const { kind, waitsForRun } = cell.origin.value;
    if (kind === 'link' && waitsForRun) return;
    stop();
    if (kind === 'link' && cell.text.peek() === text) cell.draft.write(text, 'restored');
  });
}
