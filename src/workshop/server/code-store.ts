/** Stores submissions and handouts in class.sqlite. Each write is atomic, and is on disk when it returns. */
import type { DatabaseSync } from 'node:sqlite';
import { CONTEST_CELL, LESSON_CELL } from '../protocol/contest-entries.ts';
import {
  type Handout,
  type HandoutDetails,
  SUBMISSIONS_MAX,
  type Submission,
  type SubmissionDetails,
  type WithText,
} from '../protocol/shared-code.ts';
import { inTransaction } from './transaction.ts';

const COLUMNS = 'id, cell, at, participant, name, task, verdict';
const HANDOUT_COLUMNS = 'id, cell, at, recipient, answer, solves';
const VISIBLE_TO = '(recipient IS NULL OR recipient = ?)';
const WITH_NAMES = 'JOIN participants ON number = participant';

export class CodeStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  /**
   * Saves a submission, replacing the participant's earlier one for this card. Returns false if they've
   * already submitted too many other cards. The contest's cards don't count, so everyone can enter.
   */
  submit(
    participant: number,
    cell: string,
    text: string,
    now: number,
    { task, verdict, purpose = '' }: SubmissionDetails,
  ): boolean {
    const others = this.#database
      .prepare('SELECT DISTINCT cell FROM submissions WHERE participant = ? AND cell NOT IN (?, ?, ?)')
      .all(participant, cell, CONTEST_CELL, LESSON_CELL);
    if (others.length >= SUBMISSIONS_MAX && cell !== CONTEST_CELL && cell !== LESSON_CELL) return false;
    const keepsContestEntry = cell === CONTEST_CELL && purpose === 'help';
    inTransaction(this.#database, () => {
      if (!keepsContestEntry)
        this.#database
          .prepare('DELETE FROM submissions WHERE participant = ? AND cell = ?')
          .run(participant, cell);
      this.#database
        .prepare(`REPLACE INTO submissions (participant, cell, at, text, task, verdict, purpose)
          VALUES (?, ?, ?, ?, ?, ?, ?)`)
        .run(participant, cell, now, Buffer.from(text), task, verdict, purpose);
    });
    return true;
  }

  /** Lists all submissions without their text, oldest first. */
  submissions(): Submission[] {
    const handled = this.#readHandledIds();
    return this.#query<Submission>(
      `SELECT ${COLUMNS}, purpose FROM submissions ${WITH_NAMES} ORDER BY id`,
    ).map((each) => (handled.includes(each.id) ? { ...each, isHandled: true } : each));
  }

  /** Marks a request for help as handled. The participant's next request has a new ID, so it's open again. */
  markHandled(id: number): void {
    const ids = this.submissions().flatMap((each) => (each.isHandled || each.id === id ? each.id : []));
    this.#database.prepare("REPLACE INTO settings VALUES ('handled', ?)").run(JSON.stringify(ids));
  }

  #readHandledIds(): number[] {
    const [row] = this.#query<{ value: string }>("SELECT value FROM settings WHERE name = 'handled'");
    return JSON.parse(row?.value ?? '[]');
  }

  /**
   * Returns a submission with its text. Falls back to the finale's copy, which survives a newer submission.
   */
  submission(id: number): WithText<Submission> | undefined {
    const from = (table: string): WithText<Submission> | undefined =>
      this.#queryWithText(`SELECT text, ${COLUMNS} FROM ${table} ${WITH_NAMES} WHERE id = ?`, id);
    return from('submissions') ?? from('finalists');
  }

  saveHandout(cell: string, text: string, now: number, { recipient, answer, solves }: HandoutDetails): void {
    this.#database
      .prepare('REPLACE INTO handouts (cell, at, text, recipient, answer, solves) VALUES (?, ?, ?, ?, ?, ?)')
      .run(cell, now, Buffer.from(text), recipient, answer, solves);
  }

  deleteHandout(id: number): void {
    this.#database.prepare('DELETE FROM handouts WHERE id = ?').run(id);
  }

  /** Lists the room's handouts and those for participant `reader`, without their text, oldest first. */
  handouts(reader = 0): Handout[] {
    return this.#query(`SELECT ${HANDOUT_COLUMNS} FROM handouts WHERE ${VISIBLE_TO} ORDER BY id`, reader);
  }

  /** Returns a handout with its text, unless it's for a participant other than `reader`. */
  handout(id: number, reader = 0): WithText<Handout> | undefined {
    const query = `SELECT ${HANDOUT_COLUMNS}, text FROM handouts WHERE id = ? AND ${VISIBLE_TO}`;
    return this.#queryWithText(query, id, reader);
  }

  #query<Row>(query: string, ...values: number[]): Row[] {
    return this.#database.prepare(query).all(...values) as Row[];
  }

  #queryWithText<Row>(query: string, ...values: number[]): WithText<Row> | undefined {
    const [row] = this.#query<Row & { text: Uint8Array }>(query, ...values);
    return row && { ...row, text: Buffer.from(row.text).toString() };
  }
}
