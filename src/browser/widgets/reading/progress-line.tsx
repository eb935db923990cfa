/** How many steps the reader has read, what they've solved, and where to continue. */
import { effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { countOfKind, kindOfKey } from '../../../explain/progress-keys.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { describeSolved, stepsRead, stepToContinue } from './steps-read.ts';

/** The book's steps and number of exercises, embedded in the page at build time. */
export interface BookSize {
  /** All steps, in order. */
  readonly steps: readonly { readonly title: string; readonly href: string }[];
  readonly exercises: number;
  /** The key of an exercise that isn't counted. */
  readonly optional: string;
}

interface Props extends BookSize {
  /** Returns the numbers of the steps that an instructor has left out of the class. */
  readonly hiddenSteps: () => readonly number[];
}

function ProgressLine({ steps, exercises, optional, hiddenSteps }: Props): VNode | null {
  const marker = pageProgress().marker.value;
  const read = stepsRead(marker);
  const solved = Object.keys(marker.solved).filter((key) => key !== optional);
  if (read.length + solved.length === 0) return null;
  const mysteries = countOfKind(solved, 'mystery');
  const others = describeSolved(solved.filter((key) => kindOfKey(key) !== 'exercise'));
  const leftOut = hiddenSteps();
  const next = stepToRead(steps, leftOut);
  return (
    <>
      Read: {read.filter((step) => !leftOut.includes(step)).length} of {steps.length - leftOut.length} steps.
      Solved: {countOfKind(solved, 'exercise')} of {exercises} exercises
      {mysteries > 0 && `, and ${mysteries} ${mysteries === 1 ? 'mystery' : 'mysteries'}`}.{' '}
      {others && `${others}. `}
      {next && (
        <>
          Continue with{' '}
          <a href={next.href}>
            step {next.number}, {next.title}
          </a>
        </>
      )}
    </>
  );
}

/** Returns the step to continue with, or undefined if the reader hasn't started or has read everything. */
function stepToRead(
  steps: BookSize['steps'],
  leftOut: readonly number[],
): (BookSize['steps'][number] & { number: number }) | undefined {
  const number = stepToContinue(pageProgress().marker.value, steps.length, leftOut);
  if (number === undefined) return undefined;
  const step = steps[number - 1];
  return step && { ...step, number };
}

/** Renders the progress summary, and updates the page's "Continue" link if it has one. */
export function showProgress(line: HTMLElement, hiddenSteps: Props['hiddenSteps']): void {
  const book = JSON.parse(line.dataset['book'] ?? '') as BookSize;
  render(<ProgressLine {...book} hiddenSteps={hiddenSteps} />, line);
  const link = document.querySelector<HTMLAnchorElement>('a.continue');
  if (!link) return;
  effect(() => {
    const next = stepToRead(book.steps, hiddenSteps());
    link.hidden = !next;
    if (next) Object.assign(link, { href: next.href, textContent: `Continue with step ${next.number}` });
  });
}
