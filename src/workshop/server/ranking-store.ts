/**
 * Stores the contest's rankings in class.sqlite. A practice result is a column of its submission, so a newer
 * submission clears it. The finale has its own copy of each plugin, which stays until the next finale, or
 * until its author leaves.
 */
import type { DatabaseSync } from 'node:sqlite';
import {
  type ContestRound,
  type SavedRanking,
  type SavedRankings,
  withPlaces,
} from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { inTransaction } from './transaction.ts';

/** Where each ranking is stored: the name of the setting with its round, and the table with its results. */
const PRACTICE = { setting: 'round', table: 'submissions' };
const FINALE = { setting: 'finale', table: 'finalists' };
type RankingStorage = typeof FINALE;

export class RankingStore {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
  }

  read(): SavedRankings {
    const finale = this.#read(FINALE);
    const entries = this.#database
      .prepare(
        'SELECT id, cell, at, participant, name, task, verdict FROM finalists JOIN participants ON number = participant ORDER BY id',
      )
      .all() as unknown as Submission[];
    return { practice: this.#read(PRACTICE), finale: finale.round ? { ...finale, entries } : finale };
  }

  /** Atomically replaces all results of the practice or the finale. */
  write(ranking: SavedRanking): void {
    inTransaction(this.#database, () => this.#write(ranking));
  }

  /**
   * Replaces the finale's plugins with `entries`. A plugin that was already in it keeps its result, if the
   * clusters and days are the same.
   */
  startFinale(round: ContestRound, entries: readonly Submission[]): void {
    const database = this.#database;
    const ids = JSON.stringify(entries.map(({ id }) => id));
    inTransaction(database, () => {
      database.prepare('DELETE FROM finalists WHERE id NOT IN (SELECT value FROM json_each(?))').run(ids);
      database
        .prepare(
          `INSERT OR IGNORE INTO finalists SELECT id, participant, cell, at, text, task, verdict, NULL FROM submissions
          WHERE id IN (SELECT value FROM json_each(?))`,
        )
        .run(ids);
      const before = this.#read(FINALE);
      this.#write({ round, results: before.round?.digests === round.digests ? before.results : {} });
    });
  }

  #read({ setting, table }: RankingStorage): SavedRanking {
    const round = this.#database.prepare('SELECT value FROM settings WHERE name = ?').get(setting);
    const rows = this.#database.prepare(`SELECT id, result FROM ${table} WHERE result IS NOT NULL`).all();
    return {
      round: round && JSON.parse(String(round['value'])),
      results: Object.fromEntries(rows.map(({ id, result }) => [id, JSON.parse(String(result))])),
    };
  }

  #write(ranking: SavedRanking): void {
    const { round, results } = withPlaces(ranking);
    const storage = round?.isFinale ? FINALE : PRACTICE;
    this.#database.prepare('REPLACE INTO settings VALUES (?, ?)').run(storage.setting, JSON.stringify(round));
    const update = this.#database.prepare(`UPDATE ${storage.table} SET result = ? WHERE id = ?`);
    for (const id of Object.keys({ ...this.#read(storage).results, ...results }).map(Number))
      update.run(results[id] ? JSON.stringify(results[id]) : null, id);
  }
}
