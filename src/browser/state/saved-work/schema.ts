/**
 * The IndexedDB schema for a reader's work, and its migrations. Never change a released migration, because
 * old databases are upgraded by running the migrations in order.
 */
import type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames } from 'idb';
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
  revisions: { key: [cell: string, began: number, tab: string]; value: Revision };
  solved: { key: string; value: SolvedExercise };
  read: { key: number; value: ReadStep };
  /** Each cell's last run. This store only exists in version 4, and new results go to last-runs.ts. */
  runs: { key: string; value: SavedRun };
}

export const DATABASE = 'one-pod';

type Migration = (
  database: IDBPDatabase<WorkSchema>,
  transaction: IDBPTransaction<WorkSchema, StoreNames<WorkSchema>[], 'versionchange'>,
) => void;

/**
 * The migrations, in order. Releases on one host share the database, so a migration may only add to it. The
 * first release can't open a version above 3, and another release has already used version 4. So prefer a
 * separate database for new data.
 */
const migrations: readonly Migration[] = [
  (database) => database.createObjectStore('revisions', { keyPath: ['cell', 'began', 'tab'] }),
  (database) => database.createObjectStore('solved', { keyPath: 'cell' }),
  (database) => database.createObjectStore('read', { keyPath: 'step' }),
];

export const VERSION = migrations.length;

/** Brings a database of an older version to this one. */
export function migrate(
  database: IDBPDatabase<WorkSchema>,
  from: number,
  transaction: IDBPTransaction<WorkSchema, StoreNames<WorkSchema>[], 'versionchange'>,
): void {
  for (const migration of migrations.slice(from)) migration(database, transaction);
}
