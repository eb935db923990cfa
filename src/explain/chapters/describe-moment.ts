/** Describes one row of a chapter's log, for the picture's caption and the slider. */
import type { ChapterEvent, ChapterLog, Sender } from '../../compact/chapters/chapter-log.ts';
import { diffFields } from '../../compact/chapters/field-changes.ts';
import { code, formatList, withPeriod } from '../words.ts';
import { type ClusterState, clusterAt, type EventOf, rowsOf } from './cluster-at.ts';
import { describeFields } from './edits/describe-fields.ts';
import { formatPoints, imageOf, statusOf } from './pod-facts.ts';

/** A sentence in parts, so that a caption can put "now" or "no longer" in front of its verb. */
export interface Clause {
  readonly subject: string;
  readonly action: string;
  /** Only follows the action in a sentence that's about nothing else. */
  readonly context?: string;
  /** Follows a colon, such as the message of a refusal. */
  readonly detail?: string | undefined;
}

const SERVER = 'The API server';

/** Names a part at the start of a sentence. */
export const nameOfPart = ({ part, node }: Sender): string =>
  ({ kubectl: 'kubectl', scheduler: 'The scheduler', kubelet: `${node}’s kubelet` })[part];

/** Prepares a sentence for the middle of another. A Pod's name is already in lowercase. */
export const lowerFirstWord = (sentence: string): string =>
  sentence.replace(/^[A-Z]/, (letter) => letter.toLowerCase());

export const formatClause = ({ subject, action, detail }: Clause): string =>
  withPeriod(`${subject} ${action}${detail ? `: ${detail}` : ''}`);

/** Says what has just happened at a moment. Backticks mark code. */
export function describeMoment(log: ChapterLog, moment: number): string {
  const rows = rowsOf(log);
  const row = rows[Math.min(moment, rows.length) - 1];
  if (!row) return 'kubectl hasn’t sent anything yet.';
  const { event, words, detail } = row;
  if (!event) return withPeriod([log.columns[row.column]?.title, words, detail].filter(Boolean).join(': '));
  const clause = buildClause(event, clusterAt(log, moment - 1));
  if (event.type !== 'mutated')
    return formatClause({ ...clause, action: clause.action + (clause.context ?? '') });
  return formatClause({
    ...clause,
    detail: `it ${words.replace(/(?<=adds |sets |removes )(?!a )[^\s,]+/g, code)}`,
  });
}

/** @param before the cluster just before the event */
export function buildClause(event: ChapterEvent, before: ClusterState): Clause {
  switch (event.type) {
    case 'sent':
      return { subject: 'kubectl', action: `sends ${event.pod}`, context: ' to the API server' };
    case 'status-dropped':
      return { subject: SERVER, action: `drops the \`status\` that came with ${event.pod}` };
    case 'mutated':
      return { subject: '`mutate`', action: `changes ${event.pod}` };
    case 'rejected':
      return buildRejection(event);
    case 'stored':
      return buildWrite(event, before);
    case 'deleted':
      return { subject: SERVER, action: `deletes ${event.object.metadata.name} from the database` };
    case 'watched': {
      const subject = nameOfPart(event.to);
      if (event.change === 'DELETED') return { subject, action: `learns that ${event.pod} was deleted` };
      const action = `gets ${event.isRepeat ? 'another' : 'a'} copy of ${event.pod}`;
      return { subject, action, context: ' through its watch' };
    }
    case 'scored': {
      const scores = event.scores.map(({ node, points }) =>
        points === undefined ? `${node} is ruled out` : `${node} gets ${formatPoints(points)}`,
      );
      const detail = formatList(scores) || 'there are none';
      return { subject: 'The scheduler', action: `scores the nodes for ${event.pod}`, detail };
    }
    case 'runtime':
      return buildRuntimeCall(event, before);
    case 'stopped':
      return { subject: nameOfPart(event.part), action: 'stops, and its watch ends' };
    case 'started':
      return { subject: nameOfPart(event.part), action: 'starts again' };
    case 'curl':
      return buildAnswer(event);
  }
}

function buildRejection({ at, request, pod, message }: EventOf<'rejected'>): Clause {
  const action = {
    create: `rejects ${pod}`,
    update: `rejects a change to ${pod}`,
    bind: `refuses to bind ${pod}`,
    status: `rejects a report on ${pod}`,
    delete: `refuses to delete ${pod}`,
  }[request];
  // Kubernetes starts each Conflict with words that only repeat the request.
  const detail = message.replace(/^Operation cannot be fulfilled on [^:]*: /, '');
  return { subject: at === 'server' ? SERVER : code(at), action, detail };
}

function buildWrite({ by, object }: EventOf<'stored'>, before: ClusterState): Clause {
  const { name } = object.metadata;
  const [node, status] = [object.spec?.nodeName, code(statusOf(object))];
  const old = (object.kind === 'Node' ? before.nodes : before.pods).get(name);
  if (!old && object.kind !== 'Pod') return { subject: SERVER, action: `stores the ${object.kind} ${name}` };
  if (!old) return { subject: SERVER, action: `stores ${name} as ${status}` };
  if (node !== old.spec?.nodeName) return { subject: nameOfPart(by), action: `binds ${name} to ${node}` };
  if (object.kind === 'Pod' && JSON.stringify(object.status) !== JSON.stringify(old.status))
    return { subject: nameOfPart(by), action: `reports ${name} as ${status}` };
  return { subject: SERVER, action: `stores ${name} ${describeFields(diffFields(old, object)) || 'again'}` };
}

function buildRuntimeCall(
  { pod, node, action, refusal }: EventOf<'runtime'>,
  { pods, runtimes }: ClusterState,
): Clause {
  if (action === 'exit') return { subject: `${pod}’s container`, action: `exits on ${node}` };
  const image = imageOf(pods.get(pod));
  const again = runtimes.get(node)?.images.includes(image ?? '') ? ', although the node has it' : '';
  const [verb, object] = {
    sandbox: ['create', `a sandbox for ${pod}`],
    pull: ['pull', image ? `${pod}’s image, ${code(image)}${again}` : `${pod}’s image`],
    create: ['create', `a container for ${pod}`],
    start: ['start', `${pod}’s container`],
    remove: ['remove', pod],
  }[action];
  const call = refusal ? `fails to ${verb}` : `${verb}s`;
  return { subject: `${node}’s runtime`, action: `${call} ${object}`, detail: refusal };
}

function buildAnswer({ pod, node, result }: EventOf<'curl'>): Clause {
  if (result === 'welcome') return { subject: pod, action: `answers from ${node}` };
  const action = {
    'no-pod': `finds no Pod called ${pod}`,
    'no-address': `fails, because ${pod} has no address`,
    unreachable: `gets no answer from ${pod}`,
    refused: `reaches ${node}, but the connection is refused`,
  }[result];
  return { subject: '`curl`', action };
}
