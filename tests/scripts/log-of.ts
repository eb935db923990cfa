import { runPlan } from '../../scripts/testing/run-plan.ts';
import type { Stage } from '../../scripts/testing/stages.ts';

/** What a run of these stages writes to a log. */
export async function logOf(...stages: readonly Stage[]): Promise<string> {
  const texts: string[] = [];
  await runPlan({ parts: [[stages]], left: [], listsSlowest: true }, { write: (text) => texts.push(text) });
  return texts.join('');
}
