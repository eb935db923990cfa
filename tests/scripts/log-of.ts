import { runPlan } from '../../scripts/testing/run-plan.ts';
import type { Stage } from '../../scripts/testing/stages.ts';

/** Runs stages of the test runner, and returns the log that it writes. */
export async function logOf(...stages: readonly Stage[]): Promise<string> {
  const texts: string[] = [];
  await runPlan({ parts: [[stages]], left: [], listsSlowest: true }, { write: (text) => texts.push(text) });
  return texts.join('');
}
