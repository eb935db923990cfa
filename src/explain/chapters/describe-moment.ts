/** Describes one row of a chapter's log, for the picture's caption and the slider. */
import type { ChapterLog, Sender } from '../../compact/chapters/chapter-log.ts';
import { code, formatList, withPeriod } from '../words.ts';
import { type ClusterState, clusterAt, type EventOf, rowsOf } from './cluster-at.ts';
import { imageOf, statusOf } from './pod-facts.ts';

/** Names a part at the start of a sentence. */
export const nameOfPart = ({ part, node }: Sender): string =>
  ({ kubectl: 'kubectl', scheduler: 'The scheduler', kubelet: `${node}’s kubelet` })[part];

/** Says what has just happened at a moment. Backticks mark code. */
export function describeMoment(log: ChapterLog, moment: number): string {
  const rows = rowsOf(log);
  const row = rows[Math.min(moment, rows.length) - 1];
  if (!row) return 'kubectl hasn’t sent anything yet.';
  const { event, words, detail } = row;
  switch (event?.type) {
    case undefined:
      return withPeriod([log.columns[row.column]?.title, words, detail].filter(Boolean).join(': '));
    case 'sent':
      return `kubectl sends ${event.pod} to the API server.`;
    case 'status-dropped':
      return `The API server drops the \`status\` that came with ${event.pod}.`;
    case 'mutated':
      return `\`mutate\` changes ${event.pod}: it ${words.replace(/\S+=[^\s,]*/g, code)}.`;
    case 'rejected':
      return withPeriod(
        `${event.at === 'server' ? 'The API server' : code(event.at)} rejects ${event.pod}: ${event.message}`,
      );
    case 'stored':
      return describeWrite(event, clusterAt(log, moment - 1));
    case 'deleted':
      return `The API server deletes ${event.object.metadata.name} from the database.`;
    case 'watched':
      return event.change === 'DELETED'
        ? `${nameOfPart(event.to)} learns that ${event.pod} was deleted.`
        : `${nameOfPart(event.to)} gets a copy of ${event.pod} through its watch.`;
    case 'scored': {
      const scores = event.scores.map(({ node, points }) =>
        points === undefined ? `${node} is ruled out` : `${node} gets ${Number(points.toPrecision(6))}`,
      );
      return `Points for ${event.pod}: ${formatList(scores) || 'there are no nodes to score'}.`;
    }
    case 'runtime':
      return describeRuntimeCall(event, clusterAt(log, moment));
    case 'stopped':
      return `${nameOfPart(event.part)} stops, and its watch ends.`;
    case 'started':
      return `${nameOfPart(event.part)} starts again.`;
    case 'curl':
      return {
        'no-pod': `\`curl\` finds no Pod called ${event.pod}.`,
        'no-address': `\`curl\` fails, because ${event.pod} has no address.`,
        unreachable: `\`curl\` gets no answer from ${event.pod}.`,
        refused: `\`curl\` reaches ${event.node}, but the connection is refused.`,
        welcome: `${event.pod} answers from ${event.node}.`,
      }[event.result];
  }
}

function describeWrite({ by, object }: EventOf<'stored'>, before: ClusterState): string {
  const { name } = object.metadata;
  if (object.kind !== 'Pod')
    return `The API server stores ${before.nodes.has(name) ? 'a change to ' : ''}${name}.`;
  const [old, node, status] = [before.pods.get(name), object.spec?.nodeName, code(statusOf(object))];
  if (!old) return `The API server stores ${name} as ${status}.`;
  if (node !== old.spec?.nodeName) return `${nameOfPart(by)} binds ${name} to ${node}.`;
  if (JSON.stringify(object.status) !== JSON.stringify(old.status))
    return `${nameOfPart(by)} reports ${name} as ${status}.`;
  return `The API server stores a change to ${name}.`;
}

function describeRuntimeCall(
  { pod, node, action, refusal }: EventOf<'runtime'>,
  { pods }: ClusterState,
): string {
  if (action === 'exit') return `${pod}’s container exits on ${node}.`;
  const image = imageOf(pods.get(pod));
  const [verb, object] = {
    sandbox: ['create', `a sandbox for ${pod}`],
    pull: ['pull', image ? `the image ${code(image)}` : `${pod}’s image`],
    create: ['create', `a container for ${pod}`],
    start: ['start', `${pod}’s container`],
    remove: ['remove', pod],
  }[action];
  return `${node}’s runtime ${refusal ? `can’t ${verb} ${object}: ${refusal}` : `${verb}s ${object}`}.`;
}
