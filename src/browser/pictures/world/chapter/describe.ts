/** Puts the facts of a chapter's picture into words, for its labels and for screen readers. */
import type { KubeObject } from '../../../../compact/objects.ts';
import type { EventOf } from '../../../../explain/chapters/cluster-at.ts';
import { nameOfPart } from '../../../../explain/chapters/describe-moment.ts';
import { imageOf, statusOf, teamOf } from '../../../../explain/chapters/pod-facts.ts';
import { formatCount } from '../../../../explain/wording/format-count.ts';
import type { ChapterFacts, SandboxFacts } from './facts.ts';
import type { ChapterFrame } from './frame.ts';
import type { ChapterStage } from './stage.ts';
import { type ChapterView, nameLimitOf } from './view.ts';

/** Shortens a Pod's name in the middle, because similar names tend to differ at the end. */
export function formatName(name: string, { isSmall }: ChapterView): string {
  const length = nameLimitOf(isSmall);
  return name.length > length ? `${name.slice(0, length - 4)}…${name.slice(-3)}` : name;
}

export const formatTeam = ({ metadata }: KubeObject): string =>
  metadata.labels?.team === undefined ? 'no team' : `team=${metadata.labels.team}`;

/** Names what was rejected. If the Pod is in the database, that was only an edit, or a second Pod of that name. */
export function formatRejected(
  { pod, request }: EventOf<'rejected'>,
  { pods }: ChapterFacts,
  name = pod,
): string {
  if (request !== 'create') return `edit of ${name}`;
  return pods.some(({ metadata }) => metadata.name === pod) ? `second ${name}` : name;
}

export const formatImage = (pod: KubeObject): string => `${imageOf(pod) ?? 'missing'}`;

export const formatNode = ({ spec }: KubeObject): string => `${spec?.nodeName ?? 'no node'}`;

export const formatContainer = ({ container, restarts }: SandboxFacts): string =>
  `${container === 'created' ? 'not started' : (container ?? 'no container')}${restarts ? `, ${formatCount(restarts, 'restart')}` : ''}`;

export const describeAnswer = ({ pod, result }: EventOf<'curl'>): string =>
  ({
    'no-pod': `no Pod called ${pod}`,
    'no-address': `no address stored for ${pod}`,
    unreachable: `${pod} is unreachable`,
    refused: 'connection refused',
    welcome: 'Welcome to nginx!',
  })[result];

/** Returns the picture's text alternative, with one entry for each part of the cluster. */
export function describePicture(
  { chapters }: ChapterStage,
  { facts, lastRow, outgoing }: ChapterFrame,
): string[] {
  const { pods, rejected, scoring, nodes } = facts;
  const event = lastRow?.event;
  const stored = pods.map((pod) => {
    const team = chapters.length > 1 || teamOf(pod) ? `${formatTeam(pod)}, ` : '';
    return `${pod.metadata.name} (image ${formatImage(pod)}, ${team}${formatNode(pod)}, ${statusOf(pod)})`;
  });
  const points = scoring?.scores.map(
    ({ node, points }) => `${node} ${points === undefined ? 'was filtered out' : `got ${points}`}`,
  );
  return [
    `The cluster has an API server, and runs ${chapters.map(({ file }) => file).join(', ') || 'none of your files'}.`,
    ...facts.stopped.map((part) => `${nameOfPart(part)} is stopped.`),
    outgoing && `kubectl has written the Pod ${outgoing.pod} (image ${outgoing.image || 'missing'}).`,
    event?.type === 'watched' && `${nameOfPart(event.to)} has a copy of ${event.pod} from its watch.`,
    `The database has ${stored.join(', ') || 'no Pods'}.`,
    facts.hasDroppedStatus && 'The API server dropped the status that kubectl sent.',
    ...rejected.map((each) => `The API server rejected ${formatRejected(each, facts)}: ${each.message}`),
    event?.type === 'rejected' &&
      event.by.part !== 'kubectl' &&
      `${nameOfPart(event.by)} is refused: ${event.message}`,
    points && `The scheduler’s points for ${scoring?.pod}: ${points.join(', ') || 'none'}.`,
    ...nodes.map(({ name, traits, images, sandboxes }) => {
      const contents = [
        ...sandboxes.map(
          (each) =>
            `a sandbox for ${each.isOrphan ? 'the deleted Pod ' : ''}${each.pod} (${each.address}, ${formatContainer(each)})`,
        ),
        ...images.map((image) => `the image ${image}`),
      ].join(', ');
      return `${name} (${traits.join(', ')}) ${contents ? `has ${contents}` : 'is idle'}.`;
    }),
    event?.type === 'curl' && `curl${event.node ? ` reached ${event.node}` : ''}: ${describeAnswer(event)}`,
  ].filter((sentence) => typeof sentence === 'string');
}
