/**
 * Makes sure that a class has only one server. The lock is an open transaction on a database of its own, so the
 * operating system releases it even if the server is killed. Others can still read the server's address from it.
 */
import type { DatabaseSync } from 'node:sqlite';
import { isLocked } from './store-errors.ts';

export class ServerLock {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
    database.exec('PRAGMA busy_timeout = 200');
  }

  /** Takes the lock. Returns false if another server has it. */
  acquire(): boolean {
    try {
      this.#database.exec('BEGIN IMMEDIATE');
      return true;
    } catch (error) {
      if (isLocked(error)) return false;
      throw error;
    }
  }

  /** The URL of the server that holds the lock. Undefined until a server has called `announce`. */
  get url(): string | undefined {
    if (!this.#database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'server'").get()) return undefined;
    return String(this.#database.prepare('SELECT url FROM server').get()?.['url']);
  }

  announce(port: number): void {
    try {
      this.#database.exec('CREATE TABLE IF NOT EXISTS server (url TEXT); DELETE FROM server');
      this.#database.prepare('INSERT INTO server VALUES (?)').run(`http://localhost:${port}/`);
      this.#database.exec('COMMIT; BEGIN IMMEDIATE');
    } catch {
      // Ignore the error. Even with a full disk, the server must start so that the instructor can export the
      // results.
    }
  }

  release(): void {
    this.#database.close();
  }
}
