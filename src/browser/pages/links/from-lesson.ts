/**
 * Brings a lesson's rule to its workbench. The lesson's link asks for that with `#from-lesson`. It fills a workbench that
 * the reader hasn't touched, and otherwise only offers the rule.
 */
import { effect } from '@preact/signals';
import { isWorkbench, lessonKey, workbenchOf } from '../../../explain/workbenches.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { cellsIn } from '../../widgets/cell/cell-element.tsx';
import type { Notice } from '../../widgets/cell/notices.tsx';
import { FROM_LINK, OWN } from '../../widgets/cell/origin.ts';
import { usedRuleOf } from '../workbench/files/with-rule.ts';
import { carriedBy } from './lesson-link.ts';
import { type LessonWork, lessonWork } from './lesson-work.ts';

export async function bringLessonAlong(hash: string): Promise<void> {
  history.replaceState(history.state, '', location.pathname + location.search);
  const cell = cellsIn(document)[0]?.cell;
  const workbench = cell && workbenchOf(cell.source.key);
  if (!cell || !workbench || !isWorkbench(cell.source.key)) return;
  const { key, original } = cell.source;
  const [saved, closeUp] = await Promise.all([cell.keep(), loadCloseUpOf(key)]);
  const stored = (await saved?.work.history(lessonKey(workbench)))?.at(-1)?.text;
  const lesson = carriedBy(hash) ?? stored;
  const say = (notice: Notice): void => cell.notices.show('lesson', notice);
  const step = `step ${cell.step}`;
  if (lesson === undefined)
    return say({ tone: 'warning', words: `Couldn’t read your work on ${step}. Copy your code from there.` });
  const book = { ...cell.source, places: closeUp?.settings };
  const work = (): LessonWork => lessonWork(workbench, book, { lesson, current: cell.text.peek() });
  const take = async (): Promise<void> => {
    const found = work();
    if (typeof found === 'string') return;
    cell.pickedTab.value = found.tab;
    if (lesson === stored) await cell.write(found.text, 'restored');
    else showUntilRun(cell, found.text);
    say({
      tone: 'plain',
      words: `Your code from ${step} came along.${lesson === stored ? '' : ' Press Run to try it.'}`,
    });
  };
  const found = work();
  if (found === 'nothing new') return;
  if (found === 'unreadable')
    return say({
      tone: 'warning',
      words: `Your code on ${step} didn’t come along. It may have an error, so check it there.`,
    });
  const isUntouched = cell.text.peek() === original;
  // A program in one file may still have the book's rule, and would take the workbench's own tab away.
  if (isUntouched && (found.tab || found.text === lesson)) return take();
  let words = `This is your work from the workbench. Your code on ${step} is different.`;
  if (isUntouched)
    words = `Your code on ${step} is a program in one file. It can run here in place of this one.`;
  else if (!found.tab || !usedRuleOf(cell.text.peek()))
    words += ' It replaces this whole program, and you can undo that.';
  say({
    tone: 'plain',
    words,
    actions: [{ label: `Use the code from ${step}`, press: () => void take() }],
  });
}

/** Anyone can write a link, so code that only the link has isn't run or saved until the reader presses Run. */
function showUntilRun(cell: Cell, text: string): void {
  cell.cancelRerun();
  cell.origin.value = FROM_LINK;
  cell.text.value = text;
  const stop = effect(() => {
    const origin = cell.origin.value;
    if (origin === FROM_LINK) return;
    stop();
    if (origin.kind !== 'link') return;
    cell.origin.value = OWN;
    cell.saved.peek()?.write(cell.text.peek(), 'restored');
  });
}
