/** Runs the checks of StackBlitz's service, and formats their results for a bug report. */
import { abortable } from '../../../runtime/run/run-state.ts';
import { rejectIfContainerLost } from '../../../runtime/webcontainer/page-container.ts';
import type { ServiceCheckDefinition } from './checks.ts';

export type CheckResult = { readonly name: string } & (
  | { readonly state: 'waiting' | 'running' | 'skipped' }
  | { readonly state: 'works'; readonly seconds: number; readonly seen: string | undefined }
  | { readonly state: 'fails'; readonly seconds: number; readonly failure: string; readonly advice: string }
);

/**
 * The time limit for one check. It's longer than the timeouts inside the checks, which have better messages.
 */
const CHECK_TIMEOUT_MS = 120_000;

/**
 * Runs the checks in order, and calls `show` with all results whenever one changes. Once `stopped` aborts,
 * the remaining checks are skipped.
 */
export async function runChecks(
  checks: readonly ServiceCheckDefinition[],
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
      skips || stopped.aborted ? { name, state: 'skipped' } : await runCheck(check, stopped);
    skips ||= result.state === 'fails' && check.isNeeded === true;
    results[index] = result;
  }
  show(results);
}

async function runCheck(
  { name, run, advice }: ServiceCheckDefinition,
  stopped: AbortSignal,
): Promise<CheckResult> {
  const controller = new AbortController();
  stopped.addEventListener('abort', () => controller.abort(), controller);
  const timer = setTimeout(
    () => controller.abort(new Error(`Nothing happened for ${CHECK_TIMEOUT_MS / 1000} s.`)),
    CHECK_TIMEOUT_MS,
  );
  const startedAt = performance.now();
  const seconds = (): number => Math.round((performance.now() - startedAt) / 100) / 10;
  try {
    const seen = await abortable(rejectIfContainerLost(run(controller.signal)), controller.signal);
    return { name, state: 'works', seconds: seconds(), seen: seen ?? undefined };
  } catch (error) {
    if (stopped.aborted) return { name, state: 'skipped' };
    const failure = (error instanceof Error ? error.message : String(error)).replace(/\s+/g, ' ').trim();
    return { name, state: 'fails', seconds: seconds(), failure, advice };
  } finally {
    clearTimeout(timer);
  }
}

/** Formats the results as a Markdown list, below `header`. */
export function formatCheckReport(results: readonly CheckResult[], header: string): string {
  const lines = results.map((result) => {
    if (result.state === 'fails')
      return `- **fails**: ${result.name}, ${result.seconds} s. ${result.failure}\n  What to do: ${result.advice}`;
    if (result.state !== 'works') return `- ${result.state}: ${result.name}`;
    return `- works: ${result.name}, ${result.seconds} s${result.seen ? ` (${result.seen})` : ''}`;
  });
  return `${header}\n\n${lines.join('\n')}`;
}
