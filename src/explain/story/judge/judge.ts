import { inManifest } from '../../manifest/diagnosis.ts';
import { withClue } from '../../why/causes/cause.ts';
import { clue } from '../../why/causes/clue.ts';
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
  const { cluster, run, family, attempts, followed, mismatches } = outcome;
  const [pod] = family.pods;
  const isWell = pod && hasArrived(pod.last) && !keepsRestarting(pod, run.since(cluster.now));
  const stuck = pod && (isWell ? failedRequest(outcome) : await stuckPod(outcome, pod));
  const finding = pod ? stuck : beforeThePod(outcome, webhook);
  if (!finding) return undefined;
  const document = attempts.findIndex(
    (each) =>
      each.outcome === 'rejected' &&
      each !== followed &&
      finding.clues.some(({ object, name }) => object === each.kind && name === each.name),
  );
  const needed = attempts[document];
  if (needed) {
    const blamed = { ...finding, text: '', quote: needed.message, places: [{ document, path: ['kind'] }] };
    return withClue(blamed, clue('rejected object', { object: needed.kind, name: needed.name }));
  }
  const objects = attempts.map(({ object }) => object);
  const { obstacle, kind, blame } = finding;
  const isInProgram = ['init', 'crash', 'probe'].includes(obstacle) || kind === 'wrong port';
  const isInSpec = kind === 'folder over file' || kind === 'memory unit';
  const isGap = gap && isInProgram && !isInSpec && blame === 'mistake';
  const verdict = isGap ? withClue(finding, clue('engine gap', { value: gap })) : finding;
  return inManifest(verdict, objects, attempts.indexOf(followed), mismatches);
}
