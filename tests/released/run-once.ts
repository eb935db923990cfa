/** Runs each program once, however many releases have it in their saved work, embeds or classes. */
import { splitFiles } from '../../src/runtime/card-text.ts';
import { type CellRun, runText } from '../content/run-cell.ts';

type SharedRun = Pick<CellRun, 'shown' | 'error' | 'events' | 'untraced'>;

const runCache = new Map<string, SharedRun>();

/** Matches blank lines and whole-line comments, which the cache key ignores. */
const LINES_WITHOUT_CODE = /^ *(?:\/\/.*)?\n/gm;

function cacheKeyOf(text: string): string {
  const { first, others } = splitFiles(text);
  const files = Object.entries({ ...others, 'program.ts': first });
  return JSON.stringify(
    files
      .map(([name, code]) => [
        name,
        name.endsWith('.ts') ? `${code}\n`.replace(LINES_WITHOUT_CODE, '') : code,
      ])
      .sort(),
  );
}

export async function runOnce(text: string): Promise<SharedRun> {
  const key = cacheKeyOf(text);
  const cached = runCache.get(key);
  if (cached) return cached;
  const { shown, error, events, untraced } = await runText(text);
  const run = { shown, error, events, untraced };
  runCache.set(key, run);
  return run;
}

/** Clears the cache, to free the memory of its traces. */
export const clearRunCache = (): void => runCache.clear();
