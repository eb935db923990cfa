import { editDistance } from '@one-pod/simulator/api/validation/spelling.ts';

/**
 * Returns the case-insensitive edit distance between two names, where swapping adjacent letters is one edit.
 * Returns Infinity if their lengths differ by more than 4, or `first` is too long for a Kubernetes name.
 */
export function nameDistance(first: string, second: string): number {
  if (Math.abs(first.length - second.length) > 4 || first.length > 253) return Number.POSITIVE_INFINITY;
  return editDistance(first.toLowerCase(), second.toLowerCase(), 1);
}

/** Whether one name looks like a typo of the other. */
export const isLikelyTypo = (a: string, b: string): boolean =>
  a !== b && nameDistance(a, b) <= (Math.min(a.length, b.length) < 8 ? 1 : 2);
