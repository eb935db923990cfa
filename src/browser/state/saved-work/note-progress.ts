/**
 * Saves progress in the marker right away, because the reader may be about to leave the page. If the database doesn't
 * get it in time, `PageWork` copies it over later.
 */
import { readMarker } from './marker.ts';
import type { PageWork } from './page-work.ts';
import { updateMarker } from './progress.ts';

export function noteRead(step: number): void {
  const marker = readMarker();
  if (marker.read.includes(step)) return;
  updateMarker({ ...marker, read: [...marker.read, step] });
  store((work) => work.store({ read: [{ step, at: Date.now() }] }));
}

/** `cell` is the key of a goal, a question or a mystery. Only a goal has a `step` other than 0. */
export function noteSolved(cell: string, step: number): void {
  const marker = readMarker();
  if (cell in marker.solved) return;
  updateMarker({ ...marker, solved: { ...marker.solved, [cell]: step } });
  store((work) => work.store({ solved: [{ cell, step, at: Date.now() }] }));
}

export function noteLatest(step: number): void {
  const marker = readMarker();
  if (marker.latest !== step) updateMarker({ ...marker, latest: step });
}

export function noteWarmUp(step: number): void {
  const { warmUps = [], ...marker } = readMarker();
  if (!warmUps.includes(step)) updateMarker({ ...marker, warmUps: [...warmUps, step] });
}

function store(write: (work: PageWork) => Promise<void>): void {
  // Leaving the page can cancel the download.
  void import('./page-work.ts').then(
    ({ pageWork }) => pageWork().then(write),
    () => {},
  );
}
