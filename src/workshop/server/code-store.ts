/** The submissions and handouts in class.sqlite. Each write is one statement, and is on the disk when it returns. */
import type { DatabaseSync } from 'node:sqlite';
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { type Handout, SUBMISSIONS_MAX, type Submission, type WithText } from '../protocol/shared-code.ts';

const COLUMNS = 'id, cell, at, participant, name, task, verdict';
const WITH_NAMES = 'JOIN participants ON number = participant';

export class CodeStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  /** False if the participant has sent too many other cards. */
  submit(
    participant: number,
    cell: string,
    text: string,
    now: number,
    { task, verdict }: TaskVerdict,
  ): boolean {
    const others = this.#database
      .prepare('SELECT id FROM submissions WHERE participant = ? AND cell != ?')
      .all(participant, cell);
    if (others.length >= SUBMISSIONS_MAX) return false;
    this.#database
      .prepare(
        'REPLACE INTO submissions (participant, cell, at, text, task, verdict) VALUES (?, ?, ?, ?, ?, ?)',
      )
      .run(participant, cell, now, Buffer.from(text), task, verdict);
    return true;
  }

  /** Oldest first. */
  submissions(): Submission[] {
    return this.#rows(`SELECT ${COLUMNS} FROM submissions ${WITH_NAMES} ORDER BY id`);
  }

  /** A plugin that's in the finale is still there after its author has sent another. */
  submission(id: number): WithText<Submission> | undefined {
    const from = (table: string): WithText<Submission> | undefined =>
      this.#withText(`SELECT text, ${COLUMNS} FROM ${table} ${WITH_NAMES} WHERE id = ?`, id);
    return from('submissions') ?? from('finalists');
  }

  handOut(cell: string, text: string, now: number): void {
    this.#database
      .prepare('REPLACE INTO handouts (cell, at, text) VALUES (?, ?, ?)')
      .run(cell, now, Buffer.from(text));
  }

  takeBack(id: number): void {
    this.#database.prepare('DELETE FROM handouts WHERE id = ?').run(id);
  }

  /** Oldest first. */
  handouts(): Handout[] {
    return this.#rows('SELECT id, cell, at FROM handouts ORDER BY id');
  }

  handout(id: number): WithText<Handout> | undefined {
    return this.#withText('SELECT id, cell, at, text FROM handouts WHERE id = ?', id);
  }

  #rows<Row>(query: string, ...values: number[]): Row[] {
    return this.#database.prepare(query).all(...values) as Row[];
  }

  #withText<Row>(query: string, id: number): WithText<Row> | undefined {
    const [row] = this.#rows<Row & { text: Uint8Array }>(query, id);
    return row && { ...row, text: Buffer.from(row.text).toString() };
  }
}
