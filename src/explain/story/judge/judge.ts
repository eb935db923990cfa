/** Says why a story stops early. Each stretch of the way has its own file. */
import type { Mismatch } from '../../manifest/mismatches.ts';
import { type Cause, cause } from '../../why/causes/cause.ts';
import { causeWords } from '../../why/causes/words.ts';
import type { Outcome } from '../outcome.ts';
import { hasArrived } from '../read/family.ts';
import { keepsRestarting } from '../settle.ts';
import type { StoryVerdict } from '../verdict.ts';
import { beforeThePod } from './before-the-pod.ts';
import { failedRequest } from './failed-request.ts';
import type { Finding } from './finding.ts';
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
  const last = found.at(-1);
  const isInProgram = ['init', 'crash', 'probe'].includes(facts.obstacle) || last?.kind === 'wrong port';
  const isGap = gap && isInProgram && (last?.blame ?? 'mistake') === 'mistake' && !isCertain(last);
  const mismatch = mismatchBehind(outcome, finding);
  const causes = [
    ...found,
    ...(mismatch ? [cause('mismatch', { value: mismatch.text, to: mismatch.fix })] : []),
    ...(isGap && !mismatch ? [cause('engine gap', { value: gap })] : []),
  ];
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

/** Whether a cause is in the Pod's spec, whatever its program does. */
const isCertain = (found: Cause | undefined): boolean =>
  found?.kind === 'folder over file' || found?.kind === 'memory unit';

/** The reference in the manifest that keeps this Pod from starting. */
function mismatchBehind(
  { attempts, followed, mismatches }: Outcome,
  { obstacle, message, causes }: Finding,
): Mismatch | undefined {
  return mismatches.find(({ blocks, workload = -1, place }) => {
    const isOwn = attempts[workload] === followed;
    if (!blocks) return isOwn && obstacle === 'probe' && /Probe$/.test(String(place.path.at(-1)));
    if (causes.some(({ name }) => name === blocks)) return isOwn || obstacle === 'no node';
    const isUnplaced = obstacle === 'no node' || causes[0]?.kind === 'no node matches';
    return isOwn && (isUnplaced || causes[0]?.value === blocks || message.includes(`"${blocks}"`));
  });
}
