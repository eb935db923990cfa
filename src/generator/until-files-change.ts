import { fileChangeCount } from './file-changes.ts';

/**
 * Memoizes `compute` until a file in the project changes. Doesn't cache if file changes aren't being tracked.
 */
export function cacheUntilFilesChange<Arguments extends readonly (string | number | undefined)[], Answer>(
  compute: (...args: Arguments) => Answer,
): (...args: Arguments) => Answer {
  const cache = new Map<string, Answer>();
  let changes: number | undefined;
  return (...args) => {
    const current = fileChangeCount();
    if (current === undefined) return compute(...args);
    if (current !== changes) cache.clear();
    changes = current;
    const key = args.join('\0');
    const answer = cache.has(key) ? (cache.get(key) as Answer) : compute(...args);
    cache.set(key, answer);
    return answer;
  };
}
