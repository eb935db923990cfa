/**
 * Counts changes to the project's files, so that caches know when they're stale. Without caching, pages would
 * read the same files hundreds of times.
 */
const COUNT = Symbol.for('one-pod.file-changes');
const counted = globalThis as { [COUNT]?: number };

/**
 * Increments the count. The dev server calls this at startup and on each change. Tests call it once, to turn
 * on caching.
 */
export function countFileChange(): void {
  counted[COUNT] = (counted[COUNT] ?? 0) + 1;
}

/**
 * Returns the count, which is always 0 in a production build. Returns undefined if nothing is watching the
 * files.
 */
export const fileChangeCount = (): number | undefined => (import.meta.env?.PROD ? 0 : counted[COUNT]);
