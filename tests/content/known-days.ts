/**
 * Caches the default scheduler's results in comparisons of schedulers, as the workbench does. A later
 * comparison with the same cluster and seed then only runs the reader's scheduler.
 */
import { KNOWN_DAYS_FILE, serializeKnownDays } from '@one-pod/simulator/workbench/comparison/known-days.ts';
import { readComparison } from '../../src/explain/questions/comparison.ts';
import type { Run } from '../../src/explain/questions/run.ts';
import type { Files } from '../../src/runtime/card-text.ts';

const daysByDigest: Record<string, readonly unknown[]> = {};

export const withKnownDays = (files: Files): Files => ({
  [KNOWN_DAYS_FILE]: JSON.stringify(daysByDigest),
  ...files,
});

export function saveKnownDays(run: Run): void {
  const comparison = readComparison(run);
  if (comparison && comparison.days.length > (daysByDigest[comparison.digest]?.length ?? 0))
    Object.assign(daysByDigest, JSON.parse(serializeKnownDays(comparison)));
}
