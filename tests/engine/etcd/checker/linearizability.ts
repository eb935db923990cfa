/** A read or write of one key, as its client saw it. No two writes have the same value. */
export interface Operation {
  readonly type: 'get' | 'put';
  readonly key: string;
  readonly start: number;
  value: unknown;
  /** When the response arrived, or Infinity on failure. A failed write may apply later, or never. */
  end: number;
}

/**
 * Returns a key whose history isn't linearizable, if any. Each operation must seem to happen at one instant
 * between its start and its end. Uses Wing and Gong's search, with Lowe's cache.
 */
export function findNonLinearizableKey(history: readonly Operation[]): string | undefined {
  const answered = ({ end }: Operation): boolean => end < Infinity;
  const read = new Set(
    history.filter((each) => each.type === 'get' && answered(each)).map(({ value }) => value),
  );
  const relevant = history.filter((each) => answered(each) || (each.type === 'put' && read.has(each.value)));
  const keys = [...new Set(relevant.map(({ key }) => key))];
  return keys.find((key) => !isLinearizable(relevant.filter((each) => each.key === key)));
}

function isLinearizable(operations: readonly Operation[]): boolean {
  const tried = new Set<string>();
  const search = (left: readonly Operation[], value: unknown): boolean => {
    if (left.length === 0) return true;
    const state = `${value} ${left.map((each) => operations.indexOf(each))}`;
    if (tried.has(state)) return false;
    tried.add(state);
    const firstEnd = Math.min(...left.map(({ end }) => end));
    const begun = left.filter(({ start }) => start <= firstEnd);
    // No value is written twice, so all reads of the current value must come before the next write.
    const reads = left.filter((each) => each.type === 'get' && each.value === value);
    const options =
      reads.length > 0
        ? begun.filter((each) => reads.includes(each)).slice(0, 1)
        : begun.filter(({ type }) => type === 'put');
    return options.some((next) =>
      search(
        left.filter((each) => each !== next),
        next.value,
      ),
    );
  };
  return search(operations, undefined);
}
