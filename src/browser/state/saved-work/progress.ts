/** The reader's progress as signals, which follow changes in this page and in other tabs. */
import { type Signal, signal } from '@preact/signals';
import { browserStorage, readJson, storedItem } from '../../base/dom/browser-storage.ts';
import { type ProgressMarker, readMarker, writeMarker } from './marker.ts';

const usedSolutionsItem = storedItem('localStorage', 'one-pod.used-solutions');

export interface Progress {
  /** The summary of what's edited, solved and read. Change it with `updateMarker`. */
  readonly marker: Signal<ProgressMarker>;
  /**
   * The goals, exercises and mysteries whose solution the reader opened before solving them. Only used for
   * reporting to a class.
   */
  readonly usedSolutions: Signal<readonly string[]>;
}

declare global {
  interface Document {
    progress?: Progress;
  }
}

/** Returns the page's progress signals, which are created on first use and cached on `document`. */
export function pageProgress(): Progress {
  if (document.progress) return document.progress;
  const progress = { marker: signal(readMarker()), usedSolutions: signal(loadUsedSolutions() ?? []) };
  const reread = (): void => {
    const marker = readMarker();
    if (differ(marker, progress.marker.peek())) progress.marker.value = marker;
    const used = loadUsedSolutions();
    if (used && differ(used, progress.usedSolutions.peek())) progress.usedSolutions.value = used;
  };
  // The Back button can restore a page that missed some `storage` events.
  for (const event of ['storage', 'pageshow']) addEventListener(event, reread);
  document.progress = progress;
  return progress;
}

export function updateMarker(marker: ProgressMarker): void {
  writeMarker(marker);
  pageProgress().marker.value = readMarker();
}

const differ = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);

/** Loads the list of opened solutions. Returns undefined if storage is blocked. */
const loadUsedSolutions = (): readonly string[] | undefined =>
  browserStorage() && (readJson<string[]>(usedSolutionsItem) ?? []);

export function saveUsedSolutions(cells: readonly string[]): void {
  pageProgress().usedSolutions.value = cells;
  usedSolutionsItem.write(cells.length > 0 ? JSON.stringify(cells) : undefined);
}
