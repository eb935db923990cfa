/** Saves that the reader has read this page's step, and that it's the one to continue with. */
import { noteLatest, noteRead } from '../../state/saved-work/note-progress.ts';
// Load the code for progress marks now, because the reader may be offline by the time they finish the step.
import './mark-steps.ts';
import { ReadingTime, SKIMMED_MS } from './reading-time.ts';

function watchReading(text: HTMLElement, step: number): void {
  const time = new ReadingTime();
  let hasEnded = false;
  const saveIfRead = (): void => time.stepsRead(performance.now()).forEach(noteRead);
  const noteVisibility = (): void => {
    time.setVisibleStep(document.hidden ? undefined : step, performance.now());
    saveIfRead();
  };
  const end = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    end.disconnect();
    hasEnded = true;
    time.markEndReached(step);
    noteLatest(step);
    saveIfRead();
    // Check again once enough time has passed, in case the reader stays at the end and then closes the page.
    setTimeout(saveIfRead, SKIMMED_MS);
  });
  for (const part of text.querySelectorAll('.step-ending, .mend')) end.observe(part);
  document.addEventListener('visibilitychange', noteVisibility);
  noteVisibility();

  const noteWork = ({ target }: Event): void => {
    const isIn = (selector: string): boolean => Boolean((target as Element).closest?.(selector));
    // People also use the header's Next to browse, so it only counts once they've reached the step's end or done
    // a task.
    if (isIn('[rel="next"]') && (hasEnded || isIn('main, .earned'))) {
      noteRead(step);
      noteLatest(step + 1);
    } else if (!isIn('a, .bar')) noteLatest(step);
  };
  // Listen on the window, so that a slider's own listener reads its new value before saving redraws the
  // picture.
  for (const type of ['click', 'input']) addEventListener(type, noteWork);
}

const text = document.querySelector<HTMLElement>('main[data-step]');
if (text) watchReading(text, Number(text.dataset['step']));
