/** The last result of each changed program. Running a program again restores its result, so errors are ignored. */
import { type IDBPObjectStore, openDB } from 'idb';
import { runAndCommit } from './run-and-commit.ts';
import type { SavedRun } from './schema.ts';

type Runs = IDBPObjectStore<unknown, ['runs'], 'runs', 'readwrite'>;

async function withRuns<T>(use: (runs: Runs) => Promise<T>): Promise<T | undefined> {
  try {
    const database = await openDB('one-pod.runs', 1, {
      upgrade: (created) => void created.createObjectStore('runs', { keyPath: 'cell' }),
    });
    const transaction = database.transaction('runs', 'readwrite');
    return await runAndCommit(transaction, ({ store }) => use(store)).finally(() => database.close());
  } catch {
    return undefined;
  }
}

export const saveRun = (run: SavedRun): Promise<unknown> => withRuns((runs) => runs.put(run));
export const loadRun = (cell: string): Promise<SavedRun | undefined> => withRuns((runs) => runs.get(cell));
export const deleteRuns = (): Promise<void> => withRuns((runs) => runs.clear());
