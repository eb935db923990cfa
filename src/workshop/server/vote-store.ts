/** The votes in class.sqlite. A participant has one for each question, and it's on the disk when `cast` returns. */
import type { DatabaseSync } from 'node:sqlite';
import { inTransaction } from './transaction.ts';

interface Vote {
  readonly participant: number;
  /** The name under which the question's answer is saved. */
  readonly question: string;
  readonly choice: number;
}

export class VoteStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  /** A vote also counts as an answer on the question's own page would. So a wrong one isn't noted after a right one. */
  cast({ participant, question, choice }: Vote, isRight: boolean, now: number): void {
    const run = (statement: string, ...values: (number | string)[]): unknown =>
      this.#database.prepare(statement).run(participant, question, ...values);
    inTransaction(this.#database, () => {
      run('REPLACE INTO votes (participant, question, choice) VALUES (?, ?, ?)', choice);
      if (isRight) run('INSERT OR IGNORE INTO solved (participant, cell, at) VALUES (?, ?, ?)', now);
      else
        run(
          'INSERT OR IGNORE INTO used_solutions (participant, cell) SELECT ?, ? EXCEPT SELECT participant, cell FROM solved',
        );
    });
  }

  /** Each voter's choice, by their number. */
  on(question: string): Map<number, number> {
    const rows = this.#database
      .prepare('SELECT participant, choice FROM votes WHERE question = ?')
      .all(question);
    return new Map(rows.map(({ participant, choice }) => [Number(participant), Number(choice)]));
  }
}
