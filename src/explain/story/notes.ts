/** Builds the notes that accompany a story: what didn't work, and what the simulation only imitates. */
import { describeIdleKind, idleKinds, kindNameOf } from '@one-pod/simulator/internal/cluster/idle-reasons.ts';
import { desiredPodCount } from '../manifest/workloads.ts';
import { describeClue } from '../why/causes/clue-text.ts';
import { code, formatList } from '../words.ts';
import { findUnknownKindClue } from './judge/before-the-pod.ts';
import type { DocumentOutcome } from './outcome.ts';

export function buildNotes(outcome: DocumentOutcome): string[] {
  const { run, attempts, family } = outcome;
  const owner = family.owners.at(-1)?.last;
  const wanted = (owner && desiredPodCount(owner)) ?? 0;
  const refusal = run
    .all<{ reason?: string; message?: string; involvedObject: { uid?: string } }>('Event')
    .find(({ last }) => last.reason === 'FailedCreate' && last.involvedObject?.uid === owner?.metadata.uid);
  const idle = attempts.flatMap(({ stored }) => {
    const why = stored && idleKinds[kindNameOf(stored.last)];
    return why ? [describeIdleKind(stored.last.kind, why)] : [];
  });
  const isShort = family.pods.length > 0 && family.pods.length < wanted;
  return [
    ...describeSkippedKinds(outcome),
    ...(isShort && refusal
      ? [`Only ${family.pods.length} of ${wanted} Pods could be created. ${code(refusal.last.message)}`]
      : []),
    ...new Set(idle),
  ];
}

/**
 * Describes the documents that were skipped for an unknown kind. A mistake, such as a removed API, gets its
 * own note. Custom resources share one, because the reader's cluster may define them.
 */
function describeSkippedKinds(outcome: DocumentOutcome): string[] {
  const skipped = new Map(
    outcome.attempts
      .filter((each) => each !== outcome.followed && each.outcome === 'unknown')
      .map((each) => [`${code(each.kind)} in ${code(each.apiVersion)}`, each]),
  );
  const notes: string[] = [];
  const missing: string[] = [];
  for (const [name, document] of skipped) {
    const clue = findUnknownKindClue(outcome, document);
    if (clue.blame === 'missing') missing.push(name);
    else notes.push(describeClue(clue).join(' '));
  }
  if (missing.length > 0)
    notes.push(
      `This cluster has no definition of ${formatList(missing)}, so kubectl skipped ${missing.length > 1 ? 'those kinds' : 'that kind'}.`,
    );
  return notes;
}
