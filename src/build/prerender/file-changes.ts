/**
 * Tells whether what was read from the project's files still holds. Pages ask for the same files hundreds of times, so
 * they look again only after a change.
 */
const COUNT = Symbol.for('one-pod.file-changes');
const counted = globalThis as { [COUNT]?: number };

/** The dev server calls this when it begins, and at each change. Tests change no files, and call it when they begin. */
export function countFileChange(): void {
  counted[COUNT] = (counted[COUNT] ?? 0) + 1;
}

/** The same number until a file changes, which none does during a build. Undefined where nothing watches them. */
export const fileChanges = (): number | undefined => (import.meta.env?.PROD ? 0 : counted[COUNT]);
