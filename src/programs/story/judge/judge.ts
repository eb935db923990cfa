/** Says why a story stops early. Each stretch of the way has its own file. */
import { cause } from '../../why/causes/cause.ts';
import { causeWords } from '../../why/causes/words.ts';
import type { Outcome } from '../outcome.ts';
import { hasArrived } from '../read/family.ts';
import { keepsRestarting } from '../settle.ts';
import type { StoryVerdict } from '../verdict.ts';
import { beforeThePod } from './before-the-pod.ts';
import { failedRequest } from './failed-request.ts';
import { stuckPod } from './stuck-pod.ts';

/** `webhook` is the name of the reader's. `gaps` says what the Pods' programs used, and the engine doesn't simulate. */
export async function judge(
  outcome: Outcome,
  webhook: string | undefined,
  [gap]: readonly string[],
): Promise<StoryVerdict | undefined> {
  const { cluster, run, family } = outcome;
  const [pod] = family.pods;
  const isWell = pod && hasArrived(pod.last) && !keepsRestarting(pod, run.since(cluster.now));
  const stuck = pod && (isWell ? failedRequest(outcome) : await stuckPod(outcome, pod));
  const finding = pod ? stuck : await beforeThePod(outcome, webhook);
  if (!finding) return undefined;
  const { text, hint, causes: found, ...facts } = finding;
  const isInProgram = ['init', 'crash', 'probe', 'service'].includes(facts.obstacle);
  const isGap = gap && isInProgram && (found.at(-1)?.blame ?? 'mistake') === 'mistake';
  const causes = isGap ? [...found, cause('engine gap', { value: gap })] : found;
  const blame = causes.at(-1)?.blame ?? 'mistake';
  const words = causes.map(causeWords);
  return {
    ...facts,
    causes,
    blame,
    reason: [text, ...words.map(([each]) => each)].filter(Boolean).join(' '),
    fix: words.findLast(([, fix]) => fix)?.[1] ?? hint ?? '',
  };
}
