/**
 * The rankings in class.sqlite. A practice result is part of its submission, so it goes when that's replaced. The finale
 * has its own copy of each plugin, which stays until the next finale, or until its author leaves.
 */
import type { DatabaseSync } from 'node:sqlite';
import { type Round, type SavedRanking, type SavedRankings, withPlaces } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { inTransaction } from './transaction.ts';

/** Where a ranking has its round, and its results. */
const PRACTICE = { setting: 'round', table: 'submissions' };
const FINALE = { setting: 'finale', table: 'finalists' };
type Home = typeof FINALE;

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

  /** Replaces all results of the practice or the finale, or none of them. */
  write(ranking: SavedRanking): void {
    inTransaction(this.#database, () => this.#write(ranking));
  }

  /** Replaces the finale's plugins with these. One that was already there keeps its result, if the clusters are the same. */
  startFinale(round: Round, entries: readonly Submission[]): void {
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

  #read({ setting, table }: Home): SavedRanking {
    const round = this.#database.prepare('SELECT value FROM settings WHERE name = ?').get(setting);
    const rows = this.#database.prepare(`SELECT id, result FROM ${table} WHERE result IS NOT NULL`).all();
    return {
      round: round && JSON.parse(String(round['value'])),
      results: Object.fromEntries(rows.map(({ id, result }) => [id, JSON.parse(String(result))])),
    };
  }

  #write(ranking: SavedRanking): void {
    const { round, results } = withPlaces(ranking);
    const home = round?.isFinale ? FINALE : PRACTICE;
    this.#database.prepare('REPLACE INTO settings VALUES (?, ?)').run(home.setting, JSON.stringify(round));
    const update = this.#database.prepare(`UPDATE ${home.table} SET result = ? WHERE id = ?`);
    for (const id of Object.keys({ ...this.#read(home).results, ...results }).map(Number))
      update.run(results[id] ? JSON.stringify(results[id]) : null, id);
  }
}
