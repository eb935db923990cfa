/**
 * Records the reader's progress. It goes to localStorage (marker.ts) at once, because the reader may be about
 * to leave. If the database write doesn't finish, `PageWork` copies the progress over later.
 */

import { loadQuietly } from '../../base/loading/load.ts';
import { readMarker } from './marker.ts';
import type { PageWork } from './page-work.ts';
import { updateMarker } from './progress.ts';

export function noteRead(step: number): void {
  const marker = readMarker();
  if (marker.read.includes(step)) return;
  updateMarker({ ...marker, read: [...marker.read, step] });
  writeToDatabase((work) => work.saveProgress({ read: [{ step, at: Date.now() }] }));
}

/**
 * Marks the goal, question or mystery with the key `cell` as solved. Only a goal has a `step` other than 0.
 */
export function noteSolved(cell: string, step: number): void {
  const marker = readMarker();
  if (cell in marker.solved) return;
  updateMarker({ ...marker, solved: { ...marker.solved, [cell]: step } });
  writeToDatabase((work) => work.saveProgress({ solved: [{ cell, step, at: Date.now() }] }));
}

export function noteLatest(step: number): void {
  const marker = readMarker();
  if (marker.latest !== step) updateMarker({ ...marker, latest: step });
}

export function noteWarmUp(step: number): void {
  const { warmUps = [], ...marker } = readMarker();
  if (!warmUps.includes(step)) updateMarker({ ...marker, warmUps: [...warmUps, step] });
}

export function notePuzzleOpened(id: string): void {
  const { openedPuzzles = [], ...marker } = readMarker();
  if (!openedPuzzles.includes(id)) updateMarker({ ...marker, openedPuzzles: [...openedPuzzles, id] });
}

function writeToDatabase(write: (work: PageWork) => Promise<void>): void {
  void loadQuietly(() => import('./page-work.ts')).then(({ pageWork }) => write(pageWork()));
}
