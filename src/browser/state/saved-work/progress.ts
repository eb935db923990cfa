/** How far the reader is, as signals. They follow this page's changes and those of other tabs. */
import { type Signal, signal } from '@preact/signals';
import { type Marker, readMarker, writeMarker } from './marker.ts';

const USED_SOLUTIONS = 'one-pod.used-solutions';

export interface Progress {
  /** `updateMarker` changes it. */
  readonly marker: Signal<Marker>;
  /** The goals, exercises and mysteries whose solution the reader opened before solving them. Only a class learns about them. */
  readonly usedSolutions: Signal<readonly string[]>;
}

declare global {
  interface Document {
    progress?: Progress;
  }
}

/** The document holds the signals, as it holds the store. */
export function pageProgress(): Progress {
  if (document.progress) return document.progress;
  const progress = { marker: signal(readMarker()), usedSolutions: signal(savedSolutions() ?? []) };
  const reread = (): void => {
    const marker = readMarker();
    if (differ(marker, progress.marker.peek())) progress.marker.value = marker;
    const used = savedSolutions();
    if (used && differ(used, progress.usedSolutions.peek())) progress.usedSolutions.value = used;
  };
  // The Back button can restore a page that missed some `storage` events.
  for (const event of ['storage', 'pageshow']) addEventListener(event, reread);
  document.progress = progress;
  return progress;
}

export function updateMarker(marker: Marker): void {
  writeMarker(marker);
  pageProgress().marker.value = readMarker();
}

const differ = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);

/** Undefined if the browser forbids storage. */
function savedSolutions(): readonly string[] | undefined {
  try {
    return JSON.parse(localStorage.getItem(USED_SOLUTIONS) ?? '[]') as string[];
  } catch {
    return undefined;
  }
}

export function saveUsedSolutions(cells: readonly string[]): void {
  pageProgress().usedSolutions.value = cells;
  try {
    if (cells.length > 0) localStorage.setItem(USED_SOLUTIONS, JSON.stringify(cells));
    else localStorage.removeItem(USED_SOLUTIONS);
  } catch {
    // Without storage, the list lasts as long as the page.
  }
}
