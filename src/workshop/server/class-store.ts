/**
 * Stores the participants, their results and the instructor's settings in an SQLite file on the instructor's
 * computer. A participant is identified by a token, of which only the hash is stored.
 */
import { createHash, randomBytes } from 'node:crypto';
import { accessSync, constants, readFileSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import type { ContentChoice } from '../protocol/lesson.ts';
import type { Participant } from '../protocol/participant.ts';
import type { MomentSource, RoomMoment } from '../protocol/room.ts';
import { ActivityStore } from './activity-store.ts';
import { CodeStore } from './code-store.ts';
import { RankingStore } from './ranking-store.ts';
import { migrate } from './schema.ts';
import { VoteStore } from './vote-store.ts';

export interface SavedPosition {
  readonly moment: RoomMoment;
  readonly source: MomentSource | undefined;
  /** When the room moved there, by the server's clock. */
  readonly at: number;
  /** When the room reached its task. Unlike `at`, a hint doesn't change it. */
  readonly taskStartedAt?: number;
}

export class ClassStore {
  readonly activities: ActivityStore;
  readonly code: CodeStore;
  readonly ranking: RankingStore;
  readonly votes: VoteStore;
  readonly #database: DatabaseSync;
  readonly #file: string;
  #isReadOnly: boolean;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#file = String(database.prepare('PRAGMA database_list').get()?.['file']);
    this.#isReadOnly = !isWritable(this.#file);
    this.#setUp();
    this.activities = new ActivityStore(database);
    this.code = new CodeStore(database);
    this.ranking = new RankingStore(database);
    this.votes = new VoteStore(database);
  }

  #setUp(): void {
    // Turn off the write-ahead log, so that the main file is complete after each write. SQLite merges any
    // existing log.
    this.#database.exec(`
      PRAGMA journal_mode = DELETE;
      PRAGMA secure_delete = ON;
      PRAGMA foreign_keys = ON;
    `);
    migrate(this.#database);
  }

  /**
   * Reopens a file that was read-only and has become writable, because SQLite only checks that when it opens
   * the file. Returns whether it did.
   */
  reopenOnceWritable(): boolean {
    if (!this.#isReadOnly || !isWritable(this.#file)) return false;
    this.#database.close();
    this.#database.open();
    this.#setUp();
    this.#isReadOnly = false;
    return true;
  }

  get size(): number {
    const row = this.#database.prepare('SELECT count(*) AS size FROM participants').get();
    return Number(row?.['size']);
  }

  join(name: string, now: number): { readonly token: string; readonly number: number } {
    const token = randomBytes(18).toString('base64url');
    const { lastInsertRowid } = this.#database
      .prepare('INSERT INTO participants (token, name, joined) VALUES (?, ?, ?)')
      .run(hashOf(token), name, now);
    return { token, number: Number(lastInsertRowid) };
  }

  /** The number of the participant with this token, if there is one. */
  numberOf(token: string): number | undefined {
    const row = this.#database.prepare('SELECT number FROM participants WHERE token = ?').get(hashOf(token));
    return row && Number(row['number']);
  }

  /**
   * Records solved tasks and opened solutions. Existing records keep their timestamps. A question in
   * `usedSolutions` means a wrong first answer, and is ignored if the participant has already voted on it.
   */
  saveResults(
    number: number,
    cells: readonly string[],
    now: number,
    usedSolutions: readonly string[] = [],
  ): void {
    // Insert the opened solutions first, so that an interrupted write can't make a task look solved without
    // help.
    this.#database
      .prepare(
        `INSERT OR IGNORE INTO used_solutions (participant, cell) SELECT ?, value FROM json_each(?)
        WHERE value NOT IN (SELECT question FROM votes WHERE participant = ?)`,
      )
      .run(number, JSON.stringify(usedSolutions), number);
    const insert = this.#database.prepare(
      'INSERT OR IGNORE INTO solved (participant, cell, at) SELECT ?, value, ? FROM json_each(?)',
    );
    insert.run(number, now, JSON.stringify(cells));
  }

  get choice(): ContentChoice {
    const row = this.#database.prepare("SELECT value FROM settings WHERE name = 'choice'").get();
    return row
      ? (JSON.parse(String(row['value'])) as ContentChoice)
      : { hiddenSteps: [], hiddenMysteries: [] };
  }

  saveChoice(choice: ContentChoice): void {
    this.#database.prepare("REPLACE INTO settings VALUES ('choice', ?)").run(JSON.stringify(choice));
  }

  get position(): SavedPosition | undefined {
    const row = this.#database.prepare("SELECT value FROM settings WHERE name = 'position'").get();
    return row && (JSON.parse(String(row['value'])) as SavedPosition);
  }

  savePosition(position: SavedPosition): void {
    this.#database.prepare("REPLACE INTO settings VALUES ('position', ?)").run(JSON.stringify(position));
  }

  /** The title of each task and question that the class has been given, by its key, in that order. */
  get assigned(): Record<string, string> {
    const row = this.#database.prepare("SELECT value FROM settings WHERE name = 'assigned'").get();
    return row ? JSON.parse(String(row['value'])) : {};
  }

  /** Adds to `assigned`, unless no one has joined, as in a rehearsal. */
  assign(tasks: Readonly<Record<string, string>>): void {
    const { assigned } = this;
    if (this.size === 0 || Object.keys(tasks).every((key) => key in assigned)) return;
    this.#database
      .prepare("REPLACE INTO settings VALUES ('assigned', ?)")
      .run(JSON.stringify({ ...assigned, ...tasks }));
  }

  leave(number: number): void {
    this.#database.prepare('DELETE FROM participants WHERE number = ?').run(number);
  }

  participants(): Participant[] {
    const solved = this.#database.prepare(
      'SELECT cell, at FROM solved WHERE participant = ? ORDER BY at, cell',
    );
    const used = this.#database.prepare(
      'SELECT cell FROM used_solutions WHERE participant = ? ORDER BY cell',
    );
    return this.#database
      .prepare('SELECT number, name, joined FROM participants ORDER BY number')
      .all()
      .map(({ number = 0, name, joined }) => ({
        number: Number(number),
        name: String(name),
        joined: Number(joined),
        solved: solved.all(number).map(({ cell, at }) => ({ cell: String(cell), at: Number(at) })),
        usedSolutions: used.all(number).map(({ cell }) => String(cell)),
      }));
  }

  /**
   * Deletes all participants, handouts, custom questions and rankings, and purges them from the file. Keeps the
   * instructor's `choice`.
   */
  deleteAll(): void {
    this.#database.exec(
      "DELETE FROM participants; DELETE FROM handouts; DELETE FROM settings WHERE name IN ('round', 'finale', 'position', 'questions', 'handled', 'assigned'); VACUUM",
    );
  }

  /**
   * Returns a consistent copy of the database file. The copy is in memory, so this works with a full disk.
   */
  backup(): Uint8Array {
    this.#database.exec('BEGIN');
    try {
      // Reading takes the lock that keeps other programs from writing.
      this.#database.exec('SELECT count(*) FROM participants');
      return readFileSync(this.#file);
    } finally {
      this.#database.exec('ROLLBACK');
    }
  }

  close(): void {
    this.#database.close();
  }
}

function isWritable(file: string): boolean {
  try {
    accessSync(file, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

const hashOf = (token: string): string => createHash('sha256').update(token).digest('base64url');
