/**
 * Counts changes to the project's files, so that caches know when they're stale. Without caching, pages would
 * read the same files hundreds of times.
 */
const COUNT = Symbol.for('one-pod.file-changes');
const counted = globalThis as { [COUNT]?: number };

/**
 * Increments the count. The dev server calls this at startup and on each change. A build and the tests call it
 * once, to turn on caching.
 */
export function countFileChange(): void {
  counted[COUNT] = (counted[COUNT] ?? 0) + 1;
}

/** Returns the count, or undefined if nothing is watching the files. */
export const fileChangeCount = (): number | undefined => counted[COUNT];
