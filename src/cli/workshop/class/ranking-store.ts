/** The ranking in class.sqlite. A result is part of its submission, so it goes when that's replaced or deleted. */
import type { DatabaseSync } from 'node:sqlite';
import type { SavedRanking } from './saved-ranking.ts';
import { inTransaction } from './transaction.ts';

export class RankingStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  read(): SavedRanking {
    const round = this.#database.prepare("SELECT value FROM settings WHERE name = 'round'").get();
    const rows = this.#database.prepare('SELECT id, result FROM submissions WHERE result IS NOT NULL').all();
    return {
      round: round && JSON.parse(String(round['value'])),
      results: Object.fromEntries(rows.map(({ id, result }) => [id, JSON.parse(String(result))])),
    };
  }

  /** Replaces the whole ranking, or none of it. */
  write({ round, results }: SavedRanking): void {
    const database = this.#database;
    inTransaction(database, () => {
      database.prepare("REPLACE INTO settings VALUES ('round', ?)").run(JSON.stringify(round));
      const update = database.prepare('UPDATE submissions SET result = ? WHERE id = ?');
      for (const id of Object.keys({ ...this.read().results, ...results }).map(Number))
        update.run(results[id] ? JSON.stringify(results[id]) : null, id);
    });
  }
}
