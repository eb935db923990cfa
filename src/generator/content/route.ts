/** The order of the book's steps and puzzles, which Back and Next follow. */
import { type Puzzle, puzzles } from '../../explain/first-day/puzzles.ts';
import type { BookStep } from './steps.ts';

/** Returns steps with each puzzle right after the last of its steps. */
export const withPuzzles = (steps: readonly BookStep[]): (BookStep | Puzzle)[] =>
  steps.flatMap((step) => [step, ...puzzles.filter((puzzle) => puzzle.steps.at(-1) === step.number)]);

export const isPuzzle = (page: BookStep | Puzzle): page is Puzzle => 'station' in page;
