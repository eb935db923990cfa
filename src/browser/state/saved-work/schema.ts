/**
 * The database in which a reader's work is kept, version by version. A migration that has been published is never
 * changed: what a reader wrote with an old version of the site is brought to the newest one step by step.
 */
import type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames } from 'idb';
import type { Output } from '../../../runtime/protocol.ts';
import type { Revision } from './revision.ts';

/** An exercise whose checks have all passed once. */
export interface Solved {
  readonly cell: string;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The step whose exercise or goal it is; 0 for one that belongs to none. */
  readonly step: number;
}

/** A step that was read to its end. */
export interface Read {
  readonly step: number;
  /** Milliseconds since 1970. */
  readonly at: number;
}

/** What the reader's text printed when it ran last. It can be had again by running it, so it isn't in a saved file. */
export interface KeptRun {
  readonly cell: string;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** The text that ran. */
  readonly code: string;
  readonly exitCode: number;
  readonly outputs: readonly Output[];
}

export interface WorkSchema extends DBSchema {
  /** Every text of every cell; all of one cell lie beside each other. */
  revisions: { key: [cell: string, began: number, tab: string]; value: Revision };
  solved: { key: string; value: Solved };
  read: { key: number; value: Read };
  /** Only in databases of version 4. New results go to last-runs.ts. */
  runs: { key: string; value: KeptRun };
}

export const DATABASE = 'one-pod';

type Migration = (
  database: IDBPDatabase<WorkSchema>,
  transaction: IDBPTransaction<WorkSchema, StoreNames<WorkSchema>[], 'versionchange'>,
) => void;

/**
 * Versions of the book on one host share the database, so a migration may only add to it. The first release can't open
 * any version above 3, and version 4 is taken. If you can, put new things into a database of their own.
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
