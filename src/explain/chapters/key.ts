/**
 * The key of the draft that the chapters share. It's also their first file's path, below content/cells. It has a
 * module of its own, so that the steps' pages don't load the chapters' definitions.
 */
export const CHAPTERS_KEY = 'cluster/run.ts';
