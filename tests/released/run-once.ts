/** Runs each program once, however many releases have it in their saved work, embeds or classes. */
import { KNOWN_DAYS_FILE, serializeKnownDays } from '../../src/engine/workbench/comparison/known-days.ts';
import { readComparison } from '../../src/explain/questions/comparison.ts';
import { joinFiles, splitFiles } from '../../src/runtime/card-text.ts';
import { type CellRun, runText } from '../content/run-cell.ts';

type SharedRun = Pick<CellRun, 'shown' | 'error' | 'events' | 'untraced'>;

const runs = new Map<string, SharedRun>();
/** The default scheduler's days, by digest. As on a workbench, a later comparison only runs the reader's side. */
const knownDays: Record<string, unknown> = {};

/** The comment that makes a sample differ from the book's program. */
const NOTE = /\n\/\/ (?:My note|Mine)\.?\s*$/;

function keyOf(text: string): string {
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
  const key = keyOf(text);
  const known = runs.get(key);
  if (known) return known;
  const { shown, error, events, untraced } = await runText(withKnownDays(text));
  const run = { shown, error, events, untraced };
  runs.set(key, run);
  const comparison = readComparison(run);
  if (comparison) Object.assign(knownDays, JSON.parse(serializeKnownDays(comparison)));
  return run;
}

/** Frees the memory that the traces take. */
export const forgetRuns = (): void => runs.clear();
