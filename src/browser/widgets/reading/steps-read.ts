/** Which steps the reader has been through, and which one comes next. */
import { type Puzzle, puzzleKey, puzzles } from '../../../explain/first-day/puzzles.ts';
import { countOfKind } from '../../../explain/progress-keys.ts';
import type { ProgressMarker } from '../../state/saved-work/marker.ts';

/** A step counts as read if the reader got to its end, reached a goal, or solved an exercise. The latest one comes last. */
export function stepsRead({ read, solved }: Pick<ProgressMarker, 'read' | 'solved'>): readonly number[] {
  const onlySolved = Object.values(solved).filter((step) => step > 0 && !read.includes(step));
  return [...new Set(onlySolved), ...read];
}

/** The first unread step after the latest one, or else the first unread one. Undefined if none or all are read. */
export function nextStep(read: readonly number[], stepCount: number): number | undefined {
  const latest = read.at(-1);
  if (latest === undefined) return undefined;
  const unread = Array.from({ length: stepCount }, (_, index) => index + 1).filter(
    (step) => !read.includes(step),
  );
  return unread.find((step) => step > latest) ?? unread[0];
}

/**
 * Returns the step that "Continue" links to, if any. Imported or older saved work has no `latest`, and gets
 * the next unread step.
 */
export function stepToContinue(
  marker: Omit<ProgressMarker, 'texts'>,
  stepCount: number,
  leftOut: readonly number[],
): number | undefined {
  const { latest } = marker;
  if (latest && latest <= stepCount && !leftOut.includes(latest)) return latest;
  const read = [...stepsRead(marker), ...(latest ? [latest] : [])];
  return read.length > 0 ? nextStep([...leftOut, ...read], stepCount) : undefined;
}

/** Returns the unsolved puzzle between a step that the reader has read and `step`, which they haven't read. */
export const puzzleBefore = (
  step: number,
  marker: Pick<ProgressMarker, 'read' | 'solved'>,
): Puzzle | undefined =>
  puzzles.find((puzzle) => {
    const [last = 0, read] = [puzzle.steps.at(-1), stepsRead(marker)];
    const isBetween = last + 1 === step && read.includes(last) && !read.includes(step);
    return isBetween && !(puzzleKey(puzzle) in marker.solved);
  });

const verbs = [
  ['goal', 'reached'],
  ['exercise', 'solved'],
  ['question', 'answered'],
] as const;

/** Summarizes progress, such as "2 goals reached, 1 exercise solved". Returns `''` if there's none. */
export const describeSolved = (keys: readonly string[]): string =>
  verbs
    .flatMap(([kind, verb]) => {
      const count = countOfKind(keys, kind);
      return count > 0 ? `${count} ${kind}${count === 1 ? '' : 's'} ${verb}` : [];
    })
    .join(', ');
