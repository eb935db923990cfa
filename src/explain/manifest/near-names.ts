/**
 * Returns the case-insensitive edit distance between two names, where swapping adjacent letters is one edit.
 * Returns Infinity if their lengths differ by more than 4, or `first` is too long for a Kubernetes name.
 */
export function nameDistance(first: string, second: string): number {
  const [a, b] = [first.toLowerCase(), second.toLowerCase()];
  if (Math.abs(a.length - b.length) > 4 || a.length > 253) return Number.POSITIVE_INFINITY;
  const rows = [Array.from({ length: b.length + 1 }, (_, index) => index)];
  const at = (i: number, j: number): number => rows[i]?.[j] ?? Number.POSITIVE_INFINITY;
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j++) {
      const isSwap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const changed = at(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      row.push(
        Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, changed, isSwap ? at(i - 2, j - 2) + 1 : changed),
      );
    }
  }
  return at(a.length, b.length);
}

/** Whether one name looks like a typo of the other. */
export const isLikelyTypo = (a: string, b: string): boolean =>
  a !== b && nameDistance(a, b) <= (Math.min(a.length, b.length) < 8 ? 1 : 2);
