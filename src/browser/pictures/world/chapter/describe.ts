/** Puts the facts of a chapter's picture into words, for its labels and for screen readers. */
import type { KubeObject } from '../../../../compact/objects.ts';
import type { EventOf } from '../../../../explain/chapters/cluster-at.ts';
import type { SandboxFacts } from './facts.ts';
import type { ChapterFrame } from './frame.ts';
import type { ChapterStage } from './stage.ts';

export const formatTeam = ({ metadata }: KubeObject): string =>
  metadata.labels?.team === undefined ? 'no team' : `team=${metadata.labels.team}`;

export const formatImage = ({ spec }: KubeObject): string =>
  `image ${spec?.containers?.[0]?.image ?? 'missing'}`;

export const formatNode = ({ spec }: KubeObject): string => `${spec?.nodeName ?? 'no node'}`;

export const formatStatus = ({ status }: KubeObject): string =>
  `${status?.reason ?? status?.phase ?? 'Pending'}`;

export const formatContainer = ({ container, restarts }: SandboxFacts): string =>
  `${container ?? 'no container'}${restarts ? `, ${restarts} restart${restarts > 1 ? 's' : ''}` : ''}`;

export const describeAnswer = ({ pod, result }: EventOf<'curl'>): string =>
  ({
    'no-pod': `no Pod called ${pod}`,
    'no-address': `${pod} has no address`,
    unreachable: `${pod} is unreachable`,
    refused: 'refused',
    welcome: 'Welcome to nginx!',
  })[result];

/** Returns the picture's text alternative, with one entry for each part of the cluster. */
export function describePicture({ files }: ChapterStage, { facts, lastRow }: ChapterFrame): string[] {
  const { pods, rejected, scoring, nodes } = facts;
  const event = lastRow?.event;
  const stored = pods.map(
    (pod) =>
      `${pod.metadata.name} (${formatImage(pod)}, ${formatTeam(pod)}, ${formatNode(pod)}, ${formatStatus(pod)})`,
  );
  const points = scoring?.scores.map(
    ({ node, points }) => `${node} ${points === undefined ? 'was filtered out' : `got ${points}`}`,
  );
  return [
    `The cluster has an API server, and runs ${files.join(', ') || 'none of your files'}.`,
    `The database has ${stored.join(', ') || 'no Pods'}.`,
    facts.hasDroppedStatus && 'The API server dropped the status that kubectl sent.',
    ...rejected.map(({ pod, message }) => `The API server rejected ${pod}: ${message}`),
    points && `The scheduler’s points for ${scoring?.pod}: ${points.join(', ') || 'none'}.`,
    ...nodes.map(({ name, traits, isCordoned, images, sandboxes }) => {
      const contents = [
        ...sandboxes.map(
          (each) =>
            `a sandbox for ${each.isOrphan ? 'the deleted Pod ' : ''}${each.pod} (${each.address}, ${formatContainer(each)})`,
        ),
        ...images.map((image) => `the image ${image}`),
      ].join(', ');
      return `${name} (${traits.join(', ')}${isCordoned ? ', cordoned' : ''}) ${contents ? `has ${contents}` : 'is idle'}.`;
    }),
    event?.type === 'curl' && `curl${event.node ? ` reached ${event.node}` : ''}: ${describeAnswer(event)}`,
  ].filter((sentence) => typeof sentence === 'string');
}
