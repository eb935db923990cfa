/** How many steps the reader has read, what they've solved, and where to continue. */
import { effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { puzzleName } from '../../../explain/first-day/puzzles.ts';
import { countOfKind, kindOfKey } from '../../../explain/progress-keys.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { describeSolved, puzzleBefore, stepsRead, stepToContinue } from './steps-read.ts';

/** The book's steps and number of exercises, embedded in the page at build time. */
export interface BookSize {
  /** All steps, in order. */
  readonly steps: readonly { readonly title: string; readonly href: string }[];
  /** The address of each puzzle, by its ID. */
  readonly puzzles: Readonly<Record<string, string>>;
  readonly exercises: number;
  /** The key of an exercise that isn't counted. */
  readonly optional: string;
}

interface Props extends BookSize {
  /** Returns the numbers of the steps that an instructor has left out of the class. */
  readonly hiddenSteps: () => readonly number[];
}

function ProgressLine({ hiddenSteps, ...book }: Props): VNode | null {
  const { steps, exercises, optional } = book;
  const marker = pageProgress().marker.value;
  const read = stepsRead(marker);
  const solved = Object.keys(marker.solved).filter((key) => key !== optional);
  if (read.length + solved.length === 0) return null;
  const mysteries = countOfKind(solved, 'mystery');
  const others = describeSolved(solved.filter((key) => kindOfKey(key) !== 'exercise'));
  const leftOut = hiddenSteps();
  const next = pageToContinue(book, leftOut);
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
            {next.name}
            {next.title && `, ${next.title}`}
          </a>
        </>
      )}
    </>
  );
}

/** Returns the step or puzzle to continue with, unless the reader hasn't started or has read everything. */
function pageToContinue(
  { steps, puzzles }: BookSize,
  leftOut: readonly number[],
): { href: string; name: string; title?: string } | undefined {
  const marker = pageProgress().marker.value;
  const number = stepToContinue(marker, steps.length, leftOut);
  if (number === undefined) return undefined;
  const puzzle = puzzleBefore(number, marker);
  if (puzzle) return { href: puzzles[puzzle.id] ?? '', name: puzzleName(puzzle) };
  const step = steps[number - 1];
  return step && { ...step, name: `step ${number}` };
}

/** Renders the progress summary, and updates the page's "Continue" link if it has one. */
export function showProgress(line: HTMLElement, hiddenSteps: Props['hiddenSteps']): void {
  const book = JSON.parse(line.dataset['book'] ?? '') as BookSize;
  render(<ProgressLine {...book} hiddenSteps={hiddenSteps} />, line);
  const link = document.querySelector<HTMLAnchorElement>('a.continue');
  if (!link) return;
  effect(() => {
    const next = pageToContinue(book, hiddenSteps());
    link.hidden = !next;
    // A phone only has room for the start of a puzzle's name, such as "Puzzle 4".
    if (next)
      Object.assign(link, { href: next.href, textContent: `Continue with ${next.name.split(':')[0]}` });
  });
}
