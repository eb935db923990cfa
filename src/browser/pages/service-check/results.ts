/** Runs the checks, and writes their results down for a bug report. */
import { abortable } from '../../../runtime/run/run-state.ts';
import { unlessLost } from '../../../runtime/webcontainer/page-container.ts';
import type { Check } from './checks.ts';

export type CheckResult = { readonly name: string } & (
  | { readonly state: 'waiting' | 'running' | 'skipped' }
  | { readonly state: 'works'; readonly seconds: number; readonly seen: string | undefined }
  | { readonly state: 'fails'; readonly seconds: number; readonly failure: string; readonly advice: string }
);

/** Longer than any wait within a check, whose own message says more. */
const CHECK_MS = 120_000;

/** Calls `show` with all results whenever one changes. After `stopped` aborts, the rest is skipped. */
export async function runChecks(
  checks: readonly Check[],
  stopped: AbortSignal,
  show: (results: readonly CheckResult[]) => void,
): Promise<void> {
  const results = checks.map(({ name }): CheckResult => ({ name, state: 'waiting' }));
  let skips = false;
  for (const [index, check] of checks.entries()) {
    const { name } = check;
    results[index] = { name, state: 'running' };
    show([...results]);
    const result: CheckResult =
      skips || stopped.aborted ? { name, state: 'skipped' } : await resultOf(check, stopped);
    skips ||= result.state === 'fails' && check.isNeeded === true;
    results[index] = result;
  }
  show(results);
}

async function resultOf({ name, run, advice }: Check, stopped: AbortSignal): Promise<CheckResult> {
  const over = new AbortController();
  stopped.addEventListener('abort', () => over.abort(), over);
  const timer = setTimeout(
    () => over.abort(new Error(`Nothing happened for ${CHECK_MS / 1000} s.`)),
    CHECK_MS,
  );
  const startedAt = performance.now();
  const seconds = (): number => Math.round((performance.now() - startedAt) / 100) / 10;
  try {
    const seen = await abortable(unlessLost(run(over.signal)), over.signal);
    return { name, state: 'works', seconds: seconds(), seen: seen ?? undefined };
  } catch (error) {
    if (stopped.aborted) return { name, state: 'skipped' };
    const failure = (error instanceof Error ? error.message : String(error)).replace(/\s+/g, ' ').trim();
    return { name, state: 'fails', seconds: seconds(), failure, advice };
  } finally {
    clearTimeout(timer);
  }
}

/** As Markdown. */
export function reportOf(results: readonly CheckResult[], facts: string): string {
  const lines = results.map((result) => {
    if (result.state === 'fails')
      return `- **fails**: ${result.name}, ${result.seconds} s. ${result.failure}\n  What to do: ${result.advice}`;
    if (result.state !== 'works') return `- ${result.state}: ${result.name}`;
    return `- works: ${result.name}, ${result.seconds} s${result.seen ? ` (${result.seen})` : ''}`;
  });
  return `${facts}\n\n${lines.join('\n')}`;
}
