/** What to do when SQLite can't use the class's file: wait if it's locked, and otherwise say why in one sentence. */
import { setTimeout as sleep } from 'node:timers/promises';

const SQLITE_BUSY = 5;
const RETRY_MS = 50;

/** By SQLite's primary result code. */
const sentences: Readonly<Record<number, string>> = {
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

/** Undefined if the error isn't about the file. */
export const troubleWithFile = (error: unknown): string | undefined => sentences[codeOf(error)];

/** SQLite's own busy timeout would block the process, and nobody would get a page in the meantime. */
export async function whenUnlocked<T>(use: () => T, waitMs = 5_000): Promise<T> {
  const deadline = performance.now() + waitMs;
  for (;;) {
    try {
      return use();
    } catch (error) {
      if (!isLocked(error) || performance.now() > deadline) throw error;
      await sleep(RETRY_MS);
    }
  }
}
