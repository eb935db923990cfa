/** Part 2's route, which follows from the table of puzzles: its order, its side trips and its sittings. */
import { type Puzzle, puzzles } from '../../explain/first-day/puzzles.ts';
import type { Chapter } from './outline.ts';
import { type BookStep, stepNumbered } from './steps.ts';

const routeSteps = puzzles.flatMap(({ steps }) => steps);

/** Whether Back and Next leave out a step. */
export const isSideTrip = ({ part, number }: BookStep): boolean => part === 2 && !routeSteps.includes(number);

/** Returns the first puzzle that a reader reaches from a step of Part 2. */
const puzzleAfter = (step: number): Puzzle | undefined =>
  puzzles.findLast(({ steps: [first = 0] }) => first <= step) ?? puzzles[0];

/**
 * Returns steps with the puzzles in their places. A puzzle comes after any side trip that follows its steps, so
 * that the side trip's Next doesn't skip it.
 */
export const withPuzzles = (steps: readonly BookStep[]): (BookStep | Puzzle)[] =>
  steps.flatMap((step) => {
    const puzzle = step.part === 2 && puzzleAfter(step.number);
    const isLast = step.number === routeSteps.at(-1) || puzzleAfter(step.number + 1) !== puzzle;
    return puzzle && isLast ? [step, puzzle] : [step];
  });

/** If a side trip's Next is a puzzle, returns the step after that puzzle, which is where most readers came from. */
export const stepAfterSideTrip = (step: BookStep): BookStep | undefined =>
  isSideTrip(step) && withPuzzles([step]).some(isPuzzle) ? stepNumbered(step.number + 1) : undefined;

export const isPuzzle = (page: BookStep | Puzzle): page is Puzzle => 'station' in page;

/** Returns the phases whose "Three questions" a puzzle links to. It's the first puzzle after their last step. */
export const phasesEndedBy = (chapters: readonly Chapter[], { id }: Pick<Puzzle, 'id'>): Chapter[] =>
  chapters.filter(({ steps }) => {
    const last = steps.findLast(({ number }) => routeSteps.includes(number));
    return last && puzzleAfter(last.number)?.id === id;
  });

/** The puzzles of each sitting. */
export const sittings: readonly (readonly Puzzle[])[] = [
  ['connect'],
  ['forbidden', 'denied'],
  ['pending'],
  ['waiting', 'image'],
  ['crash'],
].map((ids) => puzzles.filter(({ id }) => ids.includes(id)));

export const endsSitting = ({ id }: Pick<Puzzle, 'id'>): boolean =>
  sittings.some((sitting) => sitting.at(-1)?.id === id);
