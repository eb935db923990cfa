import { type DiffLine, diffLines } from '@one-pod/simulator/display/display.ts';

/** Diffs two texts, and marks each line as unchanged, removed or added. */
export const lineDiff = (before: string, after: string): DiffLine[] =>
  diffLines(before.split('\n'), after.split('\n'));
