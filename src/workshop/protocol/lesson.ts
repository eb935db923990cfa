/** What a class sees. The server sends this to every page, so it has no secrets. */
import type { ClassCard, Handout } from './shared-code.ts';

/** Lists what's left out, so that a new step or mystery is shown until the instructor hides it. */
export interface Choice {
  readonly hiddenSteps: readonly number[];
  /** The IDs of mysteries, from the book or the folder. */
  readonly hiddenMysteries: readonly string[];
}

export interface Lesson extends Choice {
  /** The files in the instructor's folder that are valid and aren't hidden. */
  readonly mysteries: readonly FolderMystery[];
  /** Oldest first. */
  readonly handouts: readonly (Handout & ClassCard)[];
}

export interface FolderMystery {
  /** Never the ID of one of the book's mysteries. */
  readonly id: string;
  readonly title: string;
  /** Changes when the file does. */
  readonly version: string;
}
