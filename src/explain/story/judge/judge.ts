import { objectKey } from '@one-pod/simulator/api/object.ts';
import { locateInManifest } from '../../manifest/diagnosis.ts';
import { findPodHistory } from '../../questions/pod-history.ts';
import { withClue } from '../../why/causes/cause.ts';
import { clue } from '../../why/causes/clue.ts';
import { listFailures } from '../../why/causes/diagnose-run.ts';
import type { DocumentOutcome } from '../outcome.ts';
import { isReadyOrSucceeded } from '../read/family.ts';
import { keepsRestarting } from '../settle.ts';
import type { StoryVerdict } from '../verdict.ts';
import { judgeMissingPod } from './before-the-pod.ts';
import { judgeFailedRequest } from './failed-request.ts';
import { judgeStuckPod } from './stuck-pod.ts';

/**
 * Explains why a story stops early, or returns undefined if it doesn't. `webhook` is the name of the reader's
 * webhook. The last argument lists features that the Pods' programs used, but the engine doesn't simulate.
 */
export async function judgeOutcome(
  outcome: DocumentOutcome,
  webhook: string | undefined,
  [gap]: readonly string[],
): Promise<StoryVerdict | undefined> {
  const { cluster, run, family, attempts, followed, mismatches } = outcome;
  const [pod] = family.pods;
  // A Pod also ends as Succeeded if the kubelet killed its container, and the program exited with 0.
  const history = pod?.last.status?.phase === 'Succeeded' && findPodHistory(run.trace, objectKey(pod.last));
  const hasFailed = history && listFailures(run.trace, history)[0]?.stage === 'failed';
  const isHealthy =
    pod && !hasFailed && isReadyOrSucceeded(pod.last) && !keepsRestarting(pod, run.since(cluster.now));
  const stuck = pod && (isHealthy ? judgeFailedRequest(outcome) : await judgeStuckPod(outcome, pod));
  const finding = pod ? stuck : judgeMissingPod(outcome, webhook);
  if (!finding) return undefined;
  const document = attempts.findIndex(
    (each) =>
      each.outcome === 'rejected' &&
      each !== followed &&
      finding.clues.some(({ object, name }) => object === each.kind && name === each.name),
  );
  const rejectedDependency = attempts[document];
  if (rejectedDependency) {
    const blamed = {
      ...finding,
      text: '',
      quote: rejectedDependency.message,
      places: [{ document, path: ['kind'] }],
    };
    return withClue(
      blamed,
      clue('rejected object', { object: rejectedDependency.kind, name: rejectedDependency.name }),
    );
  }
  const objects = attempts.map(({ object }) => object);
  const { obstacle, kind, blame } = finding;
  const isInProgram = ['init', 'crash', 'probe'].includes(obstacle) || kind === 'wrong port';
  const isInSpec = kind === 'folder over file' || kind === 'memory unit';
  const isGap = gap && isInProgram && !isInSpec && blame === 'mistake';
  const verdict = isGap ? withClue(finding, clue('engine gap', { value: gap })) : finding;
  return locateInManifest(verdict, objects, attempts.indexOf(followed), mismatches);
}
