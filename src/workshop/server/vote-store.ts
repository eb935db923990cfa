/** Stores votes in class.sqlite, one per participant and question. A vote is on disk once it's saved. */
import type { DatabaseSync } from 'node:sqlite';
import { inTransaction } from './transaction.ts';

interface Vote {
  readonly participant: number;
  /** The question's key, such as `questions/2-gate/created`. */
  readonly question: string;
  readonly choice: number;
}

export class VoteStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  /** Saves a vote without changing the participant's results. */
  save({ participant, question, choice }: Vote): void {
    this.#database
      .prepare('REPLACE INTO votes (participant, question, choice) VALUES (?, ?, ?)')
      .run(participant, question, choice);
  }

  /**
   * Saves a vote, and counts it like an answer on the question's page. A right vote goes into `solved`. A
   * wrong one goes into `used_solutions`, unless the question is already solved, and so does any vote by
   * someone who has seen the answer.
   */
  cast({ participant, question, choice }: Vote, isRight: boolean, now: number): void {
    const run = (statement: string, ...values: (number | string)[]): unknown =>
      this.#database.prepare(statement).run(participant, question, ...values);
    inTransaction(this.#database, () => {
      this.save({ participant, question, choice });
      if (!isRight || this.#hasSeenAnswer(participant, question))
        run(
          'INSERT OR IGNORE INTO used_solutions (participant, cell) SELECT ?, ? EXCEPT SELECT participant, cell FROM solved',
        );
      if (isRight) run('INSERT OR IGNORE INTO solved (participant, cell, at) VALUES (?, ?, ?)', now);
    });
  }

  /** Records that everyone who's in the class now has seen a question's answer. */
  markAnswerSeen(question: string): void {
    this.#database
      .prepare('INSERT OR IGNORE INTO seen_answers SELECT number, ? FROM participants')
      .run(question);
  }

  #hasSeenAnswer(participant: number, question: string): boolean {
    const query = this.#database.prepare('SELECT 1 FROM seen_answers WHERE participant = ? AND question = ?');
    return query.get(participant, question) !== undefined;
  }

  /** Returns the votes on a question, as a map from participant number to choice index. */
  votesOn(question: string): Map<number, number> {
    const rows = this.#database
      .prepare('SELECT participant, choice FROM votes WHERE question = ?')
      .all(question);
    return new Map(rows.map(({ participant, choice }) => [Number(participant), Number(choice)]));
  }
}
