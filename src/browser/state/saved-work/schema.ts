/** The IndexedDB schema for a reader's work. migration/upgrade.ts creates it, and converts older versions. */
import type { DBSchema } from 'idb';
import type { Output } from '../../../runtime/protocol.ts';
import type { Revision } from './revision.ts';

/** An exercise whose checks have all passed once. */
export interface SolvedExercise {
  readonly cell: string;
  /** When it was solved, in milliseconds since 1970. */
  readonly at: number;
  /** The number of the step that has this exercise or goal, or 0 if it isn't part of a step. */
  readonly step: number;
}

/** A step that was read to its end. */
export interface ReadStep {
  readonly step: number;
  /** When it was read, in milliseconds since 1970. */
  readonly at: number;
}

/**
 * The result of a cell's last run. It's left out of exported work, because running the cell reproduces it.
 */
export interface SavedRun {
  readonly cell: string;
  /** When it ran, in milliseconds since 1970. */
  readonly at: number;
  /** The text that ran. */
  readonly code: string;
  readonly exitCode: number;
  readonly outputs: readonly Output[];
}

export interface WorkSchema extends DBSchema {
  /**
   * The revisions of all cells. The key starts with the cell, so one range query returns a cell's history.
   */
  texts: { key: [cell: string, began: number, tab: string]; value: Revision };
  solved: { key: string; value: SolvedExercise };
  read: { key: number; value: ReadStep };
}

export const DATABASE = 'one-pod';
export const VERSION = 5;
