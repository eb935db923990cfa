/** Runs a plan's stages, and prints their summary. Its last line is the sum: `N passed, N failed`. */
import { formatCounts, type StageOutcome, slowestFiles, sumOf } from './counts.ts';
import type { TestPlan } from './plans.ts';
import { type Screen, showProgress } from './progress.ts';
import { createShell } from './shell.ts';
import type { Stage } from './stages.ts';

/** A run stops after this many failures. Runners get the remaining number in $MAX_FAILURES. */
const MAX_FAILURES = 10;

/** Runs the plan, and returns whether everything passed. */
export async function runPlan(plan: TestPlan, screen: Screen): Promise<boolean> {
  const progress = showProgress(screen);
  const outcomes: StageOutcome[] = [];
  const notes: string[] = [];
  let hasBuildFailed = false;

  async function run({ name, book, run }: Stage): Promise<void> {
    const failuresLeft = MAX_FAILURES - sumOf(outcomes).failed;
    if (failuresLeft <= 0) return void notes.push(`${name.padEnd(16)} didn't run`);
    if (book === 'needs' && hasBuildFailed)
      return void notes.push(`${name.padEnd(16)} didn't run, because the build failed`);
    progress.stages.set(name, '');
    const started = performance.now();
    const outcome = await run(createShell(name, progress, { MAX_FAILURES: String(failuresLeft) }));
    progress.stages.delete(name);
    outcomes.push(outcome);
    hasBuildFailed ||= book === 'builds' && outcome.failed > 0;
    const result = `${name.padEnd(16)} ${formatCounts(outcome)} (${((performance.now() - started) / 1000).toFixed(1)} s)`;
    progress.print(result);
    const details = detailsOf(outcome).map((line) => `  ${line}`);
    if (details.length > 0) notes.push(result, ...details);
  }

  for (const rows of plan.parts)
    await Promise.all(
      rows.map(async (stages) => {
        for (const stage of stages) await run(stage);
      }),
    );
  progress.end();

  const total = sumOf(outcomes);
  if (total.failed >= MAX_FAILURES) notes.push(`The run stopped after ${total.failed} failures.`);
  if (total.passed + total.failed + total.skipped === 0) {
    notes.push(
      'No test matches. Check the name after -t, or use npm run soak for a test with the tag "soak".',
    );
    total.failed++;
  }
  for (const lines of [
    plan.listsSlowest ? slowestFiles(outcomes) : [],
    plan.left,
    notes,
    [formatCounts(total)],
  ])
    if (lines.length > 0) progress.print(`\n${lines.join('\n')}`);
  return total.failed === 0;
}

function detailsOf({ notes, rerunCommands, sameOrderCommand }: StageOutcome): string[] {
  const soak = Number(process.env.SOAK) > 0 ? `, with SOAK=${process.env.SOAK}` : '';
  return [
    ...notes,
    ...rerunCommands.slice(0, MAX_FAILURES).map((command) => `failed; alone${soak}: ${command}`),
    ...(sameOrderCommand && rerunCommands.length > 0
      ? [`failed; in the same order${soak}: ${sameOrderCommand}`]
      : []),
  ];
}
