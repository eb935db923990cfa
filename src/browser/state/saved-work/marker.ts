/**
 * The "marker" is a summary of the reader's work in localStorage, which a page can read without opening the
 * database (work.ts): which programs are edited, which exercises are solved, and which steps were read.
 */
import { workbenchAfter, workbenchKey } from '../../../explain/workbenches.ts';
import { readJson, storedItem } from '../../base/dom/browser-storage.ts';

const markerItem = storedItem('localStorage', 'one-pod.kept');

export interface ProgressMarker {
  /** The keys of the cards that may have saved code. */
  readonly texts: readonly string[];
  /**
   * Maps each solved task's key to its step number, or to 0 if it's not in a step, as for a chapter question.
   */
  readonly solved: Readonly<Record<string, number>>;
  /** Step numbers, in the order in which they were read. */
  readonly read: readonly number[];
  /** The step that the reader last worked on, or went on to. */
  readonly latest?: number | undefined;
  /**
   * The steps whose warm-up task is done. This isn't in the database, because only the step's card shows it.
   */
  readonly warmUps?: readonly number[] | undefined;
  /** The IDs of the puzzles that the reader has opened. Only components/AfterPuzzle.astro uses them. */
  readonly openedPuzzles?: readonly string[] | undefined;
}

export function readMarker(): ProgressMarker {
  try {
    const {
      texts = [],
      solved = {},
      read = [],
      latest,
      warmUps,
      openedPuzzles,
    } = readJson<Partial<ProgressMarker>>(markerItem) ?? {};
    // The database's upgrade can move a step's text to its workbench, and pages read the marker before that.
    const moved = texts.flatMap((key) => workbenchAfter(key) ?? []).map(workbenchKey);
    return { texts: [...new Set([...texts, ...moved])], solved, read, latest, warmUps, openedPuzzles };
  } catch {
    return { texts: [], solved: {}, read: [] }; // The item is JSON, but not a marker.
  }
}

/** Saves the marker. If that fails, a saved program only appears once the reader opens its editor. */
export const writeMarker = (marker: ProgressMarker): void => void markerItem.write(JSON.stringify(marker));
