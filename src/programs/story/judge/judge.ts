/** Says why a story stops early. Each stretch of the way has its own file. */
import type { Outcome } from '../outcome.ts';
import { hasArrived } from '../read/family.ts';
import { keepsRestarting } from '../settle.ts';
import type { StoryVerdict } from '../verdict.ts';
import { beforeThePod } from './before-the-pod.ts';
import { failedRequest } from './failed-request.ts';
import { standInsFor } from './stand-ins.ts';
import { stuckPod } from './stuck-pod.ts';

const inPrograms: readonly StoryVerdict['obstacle'][] = ['init', 'crash', 'probe', 'service'];

/** `webhook` is the name of the reader's. `gaps` says what the Pods' programs used, and the engine doesn't simulate. */
export async function judge(
  outcome: Outcome,
  webhook: string | undefined,
  gaps: readonly string[],
): Promise<StoryVerdict | undefined> {
  const { cluster, run, family } = outcome;
  const [pod] = family.pods;
  const isWell = pod && hasArrived(pod.last) && !keepsRestarting(pod, run.since(cluster.now));
  const stuck = pod && (isWell ? failedRequest(outcome) : await stuckPod(outcome, pod));
  const verdict = pod ? stuck : await beforeThePod(outcome, webhook);
  if (!verdict) return undefined;
  if (verdict.blame === 'mistake')
    return gaps[0] && inPrograms.includes(verdict.obstacle)
      ? { ...verdict, blame: 'not simulated', reason: `${verdict.reason} This may be why: ${gaps[0]}` }
      : verdict;
  const standIns = standInsFor(outcome, verdict.message + verdict.reason);
  return standIns ? { ...verdict, standIns } : verdict;
}
