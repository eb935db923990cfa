/** Types for the content that a class sees. Anyone can fetch a `Lesson`, so it must not contain secrets. */
import type { ClassCard, Handout } from './shared-code.ts';

/** The steps and mysteries that the instructor has hidden. Anything else is shown, including new content. */
export interface ContentChoice {
  readonly hiddenSteps: readonly number[];
  /** The IDs of hidden mysteries, whether the book's or the instructor's. */
  readonly hiddenMysteries: readonly string[];
}

export interface Lesson extends ContentChoice {
  /** The files in the instructor's folder that are valid and aren't hidden. */
  readonly mysteries: readonly FolderMystery[];
  /** The code that the instructor has handed to the room, or to the participant who asks, oldest first. */
  readonly handouts: readonly (Handout & ClassCard)[];
}

export interface FolderMystery {
  /** The file's name without its extension. It never equals the ID of one of the book's mysteries. */
  readonly id: string;
  readonly title: string;
  /** A hash of the file's text. */
  readonly version: string;
}
