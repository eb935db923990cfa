/** Upgrades the database from any version below 5, or creates it. */
import { type IDBPDatabase, type IDBPTransaction, openDB } from 'idb';
import { loadRun, saveRun } from '../last-runs.ts';
import { type OldRevision, type Revision, revisionKeyOf } from '../revision.ts';
import { DATABASE, type SavedRun } from '../schema.ts';
import { convertRevisions, convertText } from './convert.ts';

type Upgrade = IDBPTransaction<unknown, string[], 'versionchange'>;

const keyPaths = { revisions: ['cell', 'began', 'tab'], solved: 'cell', read: 'step' };

/**
 * Converts the database in one transaction, so an interrupted upgrade changes nothing. Resolves to a function
 * for after the commit, which returns more revisions to save.
 */
export async function upgrade(transaction: Upgrade): Promise<() => Promise<Revision[]>> {
  const database: IDBPDatabase = transaction.db;
  for (const [name, keyPath] of Object.entries(keyPaths))
    if (!database.objectStoreNames.contains(name)) database.createObjectStore(name, { keyPath });
  // Only version 4 has this store.
  const hasRuns = database.objectStoreNames.contains('runs');
  const runs: SavedRun[] = hasRuns ? await transaction.objectStore('runs').getAll() : [];
  if (hasRuns) database.deleteObjectStore('runs');

  const store = transaction.objectStore('revisions');
  // Open tabs that know versions 3 and 4 reconnect after an upgrade. The new name keeps their writes out, so
  // their edits stay in the journal, where the next page converts them.
  store.name = 'texts';
  const saved: OldRevision[] = await store.getAll();
  const converted = convertRevisions(saved);
  // Only write what changes, because the disk may be nearly full.
  const unchanged = new Set(saved.map((each) => JSON.stringify(each)));
  const moved = saved.filter((each) => convertText(each).cell !== each.cell);
  for (const { cell, began, tab } of moved) await store.delete([cell, began, tab]);
  for (const each of converted) if (!unchanged.has(JSON.stringify(each))) await store.put(each);
  const unmarked = new Set(saved.filter((each) => !('waitsForRun' in each)).map(revisionKeyOf));
  const newest = [...new Map(converted.map((each) => [each.cell, each])).values()];
  return () =>
    markThoseThatRan(
      newest.filter((each) => each.waitsForRun && unmarked.has(revisionKeyOf(each))),
      runs,
    );
}

/**
 * Lets the texts run that match their card's last result, because the reader has already run them. Results
 * are in another database, which the upgrade's transaction can't wait for.
 */
async function markThoseThatRan(
  waiting: readonly Revision[],
  runs: readonly SavedRun[],
): Promise<Revision[]> {
  for (const run of runs) if (!(await loadRun(run.cell))) await saveRun(run);
  const last = await Promise.all(waiting.map(({ cell }) => loadRun(cell)));
  return waiting
    .filter(({ text }, index) => last[index]?.code === text)
    .map((revision) => ({ ...revision, waitsForRun: false, at: revision.at + 1 }));
}

/** Reads the revisions of a database that couldn't be upgraded, as on a full disk. */
export async function readWithoutUpgrade(): Promise<Revision[]> {
  try {
    const database = await openDB(DATABASE);
    return convertRevisions(await database.getAll('revisions').finally(() => database.close()));
  } catch {
    return [];
  }
}
