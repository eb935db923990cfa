/**
 * Parses an indexed Job's lists of indexes, such as `1,3-5`.
 * Source: pkg/apis/batch/validation `validateIndexesFormat`.
 */

interface ParseFailure {
  readonly error: string;
}

type Interval = readonly [from: number, to: number];

/** Counts the indexes in the text, or returns an error if the text is invalid. */
export function countIndexes(text: string, completions: number): number | ParseFailure {
  if (text === '') return 0;
  let last: number | undefined;
  let total = 0;
  for (const part of text.split(',')) {
    const interval = parseInterval(part, completions);
    if ('error' in interval) return interval;
    const [from, to] = interval;
    if (last !== undefined && last >= from) return notIncreasing(last, from);
    total += to - from + 1;
    last = to;
  }
  return total;
}

const notIncreasing = (previous: number, current: number): ParseFailure => ({
  error: `non-increasing order, previous: ${previous}, current: ${current}`,
});

function parseInterval(text: string, completions: number): Interval | ParseFailure {
  const limits = text.split('-');
  if (limits.length > 2) {
    const rule = "an index interval can have at most two parts separated by '-'";
    return { error: `the fragment ${JSON.stringify(text)} violates the requirement that ${rule}` };
  }
  const numbers: number[] = [];
  for (const limit of limits) {
    if (!/^\+?\d+$/.test(limit))
      return { error: `cannot convert string to integer for index: ${JSON.stringify(limit)}` };
    if (Number(limit) >= completions) return { error: `too large index: ${JSON.stringify(limit)}` };
    numbers.push(Number(limit));
  }
  const [from = 0, to = from] = numbers;
  return limits.length > 1 && from >= to ? notIncreasing(from, to) : [from, to];
}

/** The first index that's in both lists, or undefined. Invalid intervals are ignored. */
export function findSharedIndex(one: string, other: string, completions: number): number | undefined {
  const intervals = (text: string): Interval[] =>
    text.split(',').flatMap((part) => {
      const interval = parseInterval(part, completions);
      return 'error' in interval ? [] : [interval];
    });
  if (one === '' || other === '') return undefined;
  const others = intervals(other);
  for (const [from, to] of intervals(one)) {
    const overlapping = others.find(([start, end]) => from <= end && start <= to);
    if (overlapping) return Math.max(from, overlapping[0]);
  }
  return undefined;
}
