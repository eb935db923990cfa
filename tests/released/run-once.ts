/** Runs each program once, however many releases have it in their saved work, embeds or classes. */
import { KNOWN_DAYS_FILE, serializeKnownDays } from '../../src/engine/workbench/comparison/known-days.ts';
import { readComparison } from '../../src/explain/questions/comparison.ts';
import { joinFiles, splitFiles } from '../../src/runtime/card-text.ts';
import { type CellRun, runText } from '../content/run-cell.ts';

type SharedRun = Pick<CellRun, 'shown' | 'error' | 'events' | 'untraced'>;

const runCache = new Map<string, SharedRun>();
/** Caches the default scheduler's results by digest, so later comparisons only run the reader's plugin. */
const knownDays: Record<string, unknown> = {};

/** Matches the trailing comment that the fixtures add to the book's programs. The cache key ignores it. */
const NOTE = /\n\/\/ (?:My note|Mine)\.?\s*$/;

function cacheKeyOf(text: string): string {
  const { first, others } = splitFiles(text);
  const files = Object.entries({ ...others, 'program.ts': first });
  return JSON.stringify(
    files
      .map(([name, code]) => [name, name.endsWith('.ts') ? code.replace(NOTE, '').trimEnd() : code])
      .sort(),
  );
}

function withKnownDays(text: string): string {
  if (!text.includes('compareSchedulers(')) return text;
  const { first, others } = splitFiles(text);
  return joinFiles({ first, others: { ...others, [KNOWN_DAYS_FILE]: JSON.stringify(knownDays) } });
}

export async function runOnce(text: string): Promise<SharedRun> {
  const key = cacheKeyOf(text);
  const cached = runCache.get(key);
  if (cached) return cached;
  const { shown, error, events, untraced } = await runText(withKnownDays(text));
  const run = { shown, error, events, untraced };
  runCache.set(key, run);
  const comparison = readComparison(run);
  if (comparison) Object.assign(knownDays, JSON.parse(serializeKnownDays(comparison)));
  return run;
}

/** Clears the cache, to free the memory of its traces. */
export const clearRunCache = (): void => runCache.clear();
