/** Stores votes in class.sqlite, one per participant and question. A vote is on disk once it's saved. */
import type { DatabaseSync } from 'node:sqlite';
import type { CatalogQuestion } from '../agenda/catalog.ts';
import { toCustomQuestion } from '../agenda/questions.ts';
import type { CustomVote } from '../protocol/contents.ts';
import { inTransaction } from './transaction.ts';

interface Vote {
  readonly participant: number;
  /** The question's key, such as `questions/2-gate/created`. */
  readonly question: string;
  readonly choice: number;
}

/** The questions from the instructor's agenda, by their keys, in the order in which they were asked. */
type CustomQuestions = Record<string, Pick<CustomVote, 'title' | 'choices' | 'right'>>;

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

  /** Saves a question from the instructor's agenda. If its answer has changed, grades the latest votes again. */
  saveCustomQuestion(question: CatalogQuestion, now: number): void {
    const { title, choices, answer } = toCustomQuestion(question);
    const saved = this.#readCustomQuestions();
    const json = JSON.stringify({ ...saved, [question.key]: { title, choices, right: answer?.right } });
    if (json === JSON.stringify(saved)) return;
    inTransaction(this.#database, () => {
      this.#database.prepare("REPLACE INTO settings VALUES ('questions', ?)").run(json);
      if (saved[question.key]?.right !== answer?.right) this.#regrade(question.key, answer?.right, now);
    });
  }

  #regrade(question: string, right: number | undefined, now: number): void {
    this.#database.prepare('DELETE FROM solved WHERE cell = ?').run(question);
    this.#database.prepare('DELETE FROM used_solutions WHERE cell = ?').run(question);
    if (right === undefined) return;
    this.#database
      .prepare(
        'INSERT INTO solved SELECT participant, question, ? FROM votes WHERE question = ? AND choice = ?',
      )
      .run(now, question, right);
    this.#database
      .prepare(
        'INSERT INTO used_solutions SELECT participant, question FROM votes WHERE question = ? AND choice != ?',
      )
      .run(question, right);
  }

  /** Returns the questions from the instructor's agenda that have at least one vote. */
  customVotes(): CustomVote[] {
    return Object.entries(this.#readCustomQuestions()).flatMap(([cell, question]) => {
      const votes = this.votesOn(cell);
      return votes.size > 0 ? { cell, ...question, votes: Object.fromEntries(votes) } : [];
    });
  }

  #readCustomQuestions(): CustomQuestions {
    const row = this.#database.prepare("SELECT value FROM settings WHERE name = 'questions'").get();
    return row ? JSON.parse(String(row['value'])) : {};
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
