/**
 * Explains why a story has no Pod: kubectl failed, the API server rejected a request, or a controller created
 * none.
 */

import { causeOfRejection } from '../../manifest/diagnosis.ts';
import { clueOfUnknownKind } from '../../manifest/kinds.ts';
import { parseFieldPath } from '../../manifest/lines.ts';
import { templateOf } from '../../manifest/workloads.ts';
import { type Cause, createCause } from '../../why/causes/cause.ts';
import { type Clue, clue } from '../../why/causes/clue.ts';
import { clueOfRejection } from '../../why/messages/clues.ts';
import type { DocumentOutcome } from '../outcome.ts';
import { answerTo } from '../read/passage.ts';
import type { SentDocument } from '../story.ts';
import type { StoryVerdict } from '../verdict.ts';

export function judgeMissingPod(
  outcome: DocumentOutcome,
  webhook: string | undefined,
): StoryVerdict | undefined {
  const { run, followed, family, podSent } = outcome;
  const inDocument = (diagnosis: Cause): Cause => ({
    ...diagnosis,
    places: [
      { document: outcome.attempts.indexOf(followed), path: parseFieldPath(diagnosis.fields[0] ?? 'kind') },
    ],
  });
  const refused = podSent ?? (followed.outcome === 'rejected' ? followed.sent : undefined);
  const answer = refused && answerTo(run, refused);
  if (answer) {
    const { message: whole = '', reason: label = 'Rejected' } = answer.data;
    const message = whole.replace(/ \(e\.g\. .*?regex used for validation is '.*?'\)/g, ' …');
    const diagnosis = causeOfRejection(message, findRejectionClue(message, webhook));
    const facts = { label, at: run.since(answer.at) };
    return podSent
      ? { ...diagnosis, ...facts, obstacle: 'no pod' }
      : { ...inDocument(diagnosis), ...facts, obstacle: 'rejection' };
  }
  const at = run.timeOf(run.ofKind('command.finished')[0]) ?? 0;
  if (followed.outcome !== 'created') {
    const isUnknown = followed.outcome === 'unknown';
    const clues = [isUnknown ? findUnknownKindClue(outcome, followed) : clue('invalid document')];
    const label = isUnknown ? 'Unknown kind' : 'Not sent';
    const diagnosis = createCause({ step: 1, title: label, quote: followed.message, clues });
    return { ...inDocument(diagnosis), obstacle: 'input', label, at };
  }
  if (family.owners.length === 0) return undefined;
  const diagnosis = diagnoseIdleOwner(outcome);
  return {
    ...(diagnosis.kind === 'no pod wanted' ? inDocument(diagnosis) : diagnosis),
    obstacle: 'no pod',
    label: 'No Pod',
    at,
  };
}

/**
 * Returns the clue for a rejection. A rejection by any webhook except `webhook`, the reader's, is put down to
 * its server not being simulated.
 */
function findRejectionClue(message: string, webhook?: string): Clue {
  const rejectionClue = clueOfRejection(message);
  const isWebhook = rejectionClue.kind === 'webhook failed' || rejectionClue.kind === 'webhook denied';
  return isWebhook && rejectionClue.name !== webhook
    ? clue('no webhook server', { name: rejectionClue.name })
    : rejectionClue;
}

export function findUnknownKindClue({ attempts }: DocumentOutcome, document: SentDocument): Clue {
  const name = document.kind;
  const definesIt = (object: object): boolean =>
    (object as { spec?: { names?: { kind?: string } } }).spec?.names?.kind === name;
  if (attempts.some(({ stored }) => stored && definesIt(stored.last)))
    return clue('late definition', { name });
  return clueOfUnknownKind(document);
}

/**
 * The spec fields that can keep a workload from creating Pods, each with the value that does so, and the fix.
 */
const switches = { suspend: [true, false], paused: [true, false], replicas: [0, 1], parallelism: [0, 1] };

function diagnoseIdleOwner({ run, family: { owners } }: DocumentOutcome): Cause {
  const owner = owners.at(-1)?.last;
  const noPod = (reason: Clue): Cause =>
    createCause({ step: 26, title: 'No Pod', quote: 'No resources found', clues: [reason] });
  for (const [key, [off, on]] of Object.entries(switches)) {
    if (owner?.spec?.[key as keyof typeof switches] !== off) continue;
    const change = { field: `spec.${key}`, value: String(off), to: String(on) };
    return noPod(clue('no pod wanted', { object: owners[0]?.last.kind, ...change }));
  }
  const warning = run
    .all<{ type?: string; message?: string; involvedObject?: { uid?: string } }>('Event')
    .find(({ last }) => last.type === 'Warning' && last.involvedObject?.uid === owner?.metadata.uid)
    ?.last.message;
  if (warning) return causeOfRejection(warning, findRejectionClue(warning));
  if (owner?.kind !== 'DaemonSet') return noPod(clue('unexplained', { object: owner?.kind }));
  const labels = Object.entries(templateOf(owner)?.spec?.nodeSelector ?? {}).map((label) => label.join('='));
  return noPod(clue('no node matches', { value: labels.join() }));
}
