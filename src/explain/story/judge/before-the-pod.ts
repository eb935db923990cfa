/** The verdict if there's no Pod: kubectl gave up, the API server said no, or a controller had no reason to act. */

import { templateOf } from '../../manifest/workloads.ts';
import { type Cause, cause } from '../../why/causes/cause.ts';
import { causeOfRejection } from '../../why/causes/messages.ts';
import type { Outcome } from '../outcome.ts';
import { answerTo } from '../read/passage.ts';
import type { SentDocument } from '../story.ts';
import type { Finding, TimedFinding } from './finding.ts';

export async function beforeThePod(
  outcome: Outcome,
  webhook: string | undefined,
): Promise<TimedFinding | undefined> {
  const { run, followed, family, podSent } = outcome;
  const refused = podSent ?? (followed.outcome === 'rejected' ? followed.sent : undefined);
  const answer = refused && answerTo(run, refused);
  if (answer) {
    const { message: whole = '', reason: label = 'Rejected' } = answer.data;
    const message = whole.replace(/ \(e\.g\. .*?regex used for validation is '.*?'\)/g, ' …');
    const causes = [ofRejection(message, webhook)];
    return { obstacle: podSent ? 'no pod' : 'rejection', label, message, causes, at: run.since(answer.at) };
  }
  const at = run.timeOf(run.ofKind('command.finished')[0]) ?? 0;
  const input = { obstacle: 'input', message: followed.message ?? '', at } as const;
  if (followed.outcome === 'unknown')
    return { ...input, label: 'Unknown kind', causes: [await ofUnknownKind(outcome, followed)] };
  if (followed.outcome === 'rejected')
    return { ...input, label: 'Not sent', causes: [cause('invalid document')] };
  if (family.owners.length === 0) return undefined;
  return { obstacle: 'no pod', label: 'No Pod', ...idleOwner(outcome), at };
}

/** Only the reader's own webhook really runs. */
function ofRejection(message: string, webhook?: string): Cause {
  const found = causeOfRejection(message);
  const isWebhook = found.kind === 'webhook failed' || found.kind === 'webhook denied';
  return isWebhook && found.name !== webhook ? cause('no webhook server', { name: found.name }) : found;
}

export async function ofUnknownKind(
  { cluster, attempts }: Outcome,
  { kind: name, apiVersion: value }: SentDocument,
): Promise<Cause> {
  const definesIt = (object: object): boolean =>
    (object as { spec?: { names?: { kind?: string } } }).spec?.names?.kind === name;
  if (attempts.some(({ stored }) => stored && definesIt(stored.last)))
    return cause('late definition', { name });
  const rows = (await cluster.kubectl('api-resources --no-headers')).stdout
    .split('\n')
    .map((row) => row.trim().split(/ +/));
  const [to, , object] =
    rows.find((row) => row.at(-1)?.toLowerCase() === name.toLowerCase())?.slice(-3) ?? [];
  const isBuiltInGroup = !value.includes('.') || value.split('/')[0] === to?.split('/')[0];
  return isBuiltInGroup
    ? cause('wrong version', { object, name, field: 'apiVersion', value, to })
    : cause('custom kind', { name });
}

/** The fields that ask for no Pod, with the values for none and for one. */
const switches = { suspend: [true, false], paused: [true, false], replicas: [0, 1], parallelism: [0, 1] };

function idleOwner({ run, family: { owners } }: Outcome): Pick<Finding, 'message' | 'causes'> {
  const owner = owners.at(-1)?.last;
  const message = 'No resources found';
  for (const [key, [off, on]] of Object.entries(switches)) {
    if (owner?.spec?.[key as keyof typeof switches] !== off) continue;
    const change = { field: `spec.${key}`, value: String(off), to: String(on) };
    return { message, causes: [cause('no pod wanted', { object: owners[0]?.last.kind, ...change })] };
  }
  const warning = run
    .all<{ type?: string; message?: string; involvedObject?: { uid?: string } }>('Event')
    .find(({ last }) => last.type === 'Warning' && last.involvedObject?.uid === owner?.metadata.uid)
    ?.last.message;
  if (warning) return { message: warning, causes: [ofRejection(warning)] };
  if (owner?.kind !== 'DaemonSet')
    return { message, causes: [cause('unexplained', { object: owner?.kind })] };
  const labels = Object.entries(templateOf(owner)?.spec?.nodeSelector ?? {}).map((label) => label.join('='));
  return { message, causes: [cause('no node matches', { value: labels.join() })] };
}
