/** The verdict if there's no Pod: kubectl gave up, the API server said no, or a controller had no reason to act. */

import { causeOfRejection } from '../../manifest/diagnosis.ts';
import { clueOfUnknownKind } from '../../manifest/kinds.ts';
import { pathOf } from '../../manifest/lines.ts';
import { templateOf } from '../../manifest/workloads.ts';
import { type Cause, cause } from '../../why/causes/cause.ts';
import { type Clue, clue } from '../../why/causes/clue.ts';
import { clueOfRejection } from '../../why/messages/clues.ts';
import type { Outcome } from '../outcome.ts';
import { answerTo } from '../read/passage.ts';
import type { SentDocument } from '../story.ts';
import type { StoryVerdict } from '../verdict.ts';

export function beforeThePod(outcome: Outcome, webhook: string | undefined): StoryVerdict | undefined {
  const { run, followed, family, podSent } = outcome;
  const inDocument = (found: Cause): Cause => ({
    ...found,
    places: [{ document: outcome.attempts.indexOf(followed), path: pathOf(found.fields[0] ?? 'kind') }],
  });
  const refused = podSent ?? (followed.outcome === 'rejected' ? followed.sent : undefined);
  const answer = refused && answerTo(run, refused);
  if (answer) {
    const { message: whole = '', reason: label = 'Rejected' } = answer.data;
    const message = whole.replace(/ \(e\.g\. .*?regex used for validation is '.*?'\)/g, ' …');
    const found = causeOfRejection(message, ofRejection(message, webhook));
    const facts = { label, at: run.since(answer.at) };
    return podSent
      ? { ...found, ...facts, obstacle: 'no pod' }
      : { ...inDocument(found), ...facts, obstacle: 'rejection' };
  }
  const at = run.timeOf(run.ofKind('command.finished')[0]) ?? 0;
  if (followed.outcome !== 'created') {
    const isUnknown = followed.outcome === 'unknown';
    const clues = [isUnknown ? ofUnknownKind(outcome, followed) : clue('invalid document')];
    const label = isUnknown ? 'Unknown kind' : 'Not sent';
    const found = cause({ step: 1, title: label, quote: followed.message, clues });
    return { ...inDocument(found), obstacle: 'input', label, at };
  }
  if (family.owners.length === 0) return undefined;
  const found = idleOwner(outcome);
  return {
    ...(found.kind === 'no pod wanted' ? inDocument(found) : found),
    obstacle: 'no pod',
    label: 'No Pod',
    at,
  };
}

/** Only the reader's own webhook really runs. */
function ofRejection(message: string, webhook?: string): Clue {
  const found = clueOfRejection(message);
  const isWebhook = found.kind === 'webhook failed' || found.kind === 'webhook denied';
  return isWebhook && found.name !== webhook ? clue('no webhook server', { name: found.name }) : found;
}

export function ofUnknownKind({ attempts }: Outcome, document: SentDocument): Clue {
  const name = document.kind;
  const definesIt = (object: object): boolean =>
    (object as { spec?: { names?: { kind?: string } } }).spec?.names?.kind === name;
  if (attempts.some(({ stored }) => stored && definesIt(stored.last)))
    return clue('late definition', { name });
  return clueOfUnknownKind(document);
}

/** The fields that ask for no Pod, with the values for none and for one. */
const switches = { suspend: [true, false], paused: [true, false], replicas: [0, 1], parallelism: [0, 1] };

function idleOwner({ run, family: { owners } }: Outcome): Cause {
  const owner = owners.at(-1)?.last;
  const noPod = (found: Clue): Cause =>
    cause({ step: 26, title: 'No Pod', quote: 'No resources found', clues: [found] });
  for (const [key, [off, on]] of Object.entries(switches)) {
    if (owner?.spec?.[key as keyof typeof switches] !== off) continue;
    const change = { field: `spec.${key}`, value: String(off), to: String(on) };
    return noPod(clue('no pod wanted', { object: owners[0]?.last.kind, ...change }));
  }
  const warning = run
    .all<{ type?: string; message?: string; involvedObject?: { uid?: string } }>('Event')
    .find(({ last }) => last.type === 'Warning' && last.involvedObject?.uid === owner?.metadata.uid)
    ?.last.message;
  if (warning) return causeOfRejection(warning, ofRejection(warning));
  if (owner?.kind !== 'DaemonSet') return noPod(clue('unexplained', { object: owner?.kind }));
  const labels = Object.entries(templateOf(owner)?.spec?.nodeSelector ?? {}).map((label) => label.join('='));
  return noPod(clue('no node matches', { value: labels.join() }));
}
