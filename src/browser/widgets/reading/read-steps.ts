/** Saves that the reader has read this page's step, and that it's the one to continue with. */
import { noteLatest, noteRead } from '../../state/saved-work/note-progress.ts';
// The marks load now, because the reader may be offline by the time that the step is read.
import './mark-steps.ts';
import { ReadingTime, SKIMMED_MS } from './reading-time.ts';

function watchReading(text: HTMLElement, step: number): void {
  const time = new ReadingTime();
  let hasEnded = false;
  const saveIfRead = (): void => time.read(performance.now()).forEach(noteRead);
  const noteVisibility = (): void => {
    time.stay(document.hidden ? undefined : step, performance.now());
    saveIfRead();
  };
  const end = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    end.disconnect();
    hasEnded = true;
    time.end(step);
    noteLatest(step);
    saveIfRead();
    // A reader may stay at the end, and then close the page.
    setTimeout(saveIfRead, SKIMMED_MS);
  });
  for (const part of text.querySelectorAll('.step-ending, .pager')) end.observe(part);
  document.addEventListener('visibilitychange', noteVisibility);
  noteVisibility();

  const noteWork = ({ target }: Event): void => {
    const isIn = (selector: string): boolean => Boolean((target as Element).closest?.(selector));
    // The header's Next is also for leafing through the book, so by itself it marks nothing.
    if (isIn('[rel="next"]') && (hasEnded || isIn('main, .earned'))) {
      noteRead(step);
      noteLatest(step + 1);
    } else if (!isIn('a, .bar')) noteLatest(step);
  };
  // Saving redraws the picture, so it has to come after a slider's own listener has read the new value.
  for (const type of ['click', 'input']) addEventListener(type, noteWork);
}

const text = document.querySelector<HTMLElement>('main[data-step]');
if (text) watchReading(text, Number(text.dataset['step']));
