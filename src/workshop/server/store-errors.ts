/**
 * Handles SQLite errors for class.sqlite: retries while it's locked, and explains other errors to the user.
 */
import { setTimeout as sleep } from 'node:timers/promises';

const SQLITE_BUSY = 5;
const RETRY_MS = 50;

/** The error message for each of SQLite's primary result codes that concern the file. */
const errorMessages: Readonly<Record<number, string>> = {
  [SQLITE_BUSY]: 'Another program on the instructor’s computer has locked class.sqlite.',
  8: 'class.sqlite on the instructor’s computer is read-only, or it has been moved.',
  10: 'The instructor’s computer can’t write to its disk, which may be full or unplugged.',
  11: 'class.sqlite on the instructor’s computer is damaged.',
  13: 'The disk of the instructor’s computer is full.',
  14: 'The instructor’s computer can’t write to the folder with class.sqlite.',
  26: 'class.sqlite on the instructor’s computer isn’t a database.',
};

const codeOf = (error: unknown): number => Number((error as { errcode?: number }).errcode) & 0xff;

export const isLocked = (error: unknown): boolean => codeOf(error) === SQLITE_BUSY;

/** Returns a message for an SQLite error about the database file, or undefined for any other error. */
export const describeStoreError = (error: unknown): string | undefined => errorMessages[codeOf(error)];

/** Makes a write that the class can go on without, so that a full disk doesn't stop the slides. */
export function saveIfPossible(write: () => void): void {
  try {
    write();
  } catch (error) {
    if (describeStoreError(error) === undefined) throw error;
  }
}

/**
 * Calls `operation`, and retries for up to `waitMs` while the database is locked. SQLite's own busy timeout
 * would block the process, which couldn't serve pages in the meantime.
 */
export async function retryWhileLocked<T>(operation: () => T, waitMs = 5_000): Promise<T> {
  const deadline = performance.now() + waitMs;
  for (;;) {
    try {
      return operation();
    } catch (error) {
      if (!isLocked(error) || performance.now() > deadline) throw error;
      await sleep(RETRY_MS);
    }
  }
}
