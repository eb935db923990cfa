/** Describes the Pods that two runs schedule on different nodes. */
import { formatCount, spellCount } from '../wording/format-count.ts';
import { formatList } from '../words.ts';
import type { PodFacts } from './run-facts.ts';
import type { SentencePart } from './sentence.ts';

export interface MovedPod {
  readonly pod: PodFacts;
  readonly other: PodFacts;
}

export function describeMovedPods(
  moved: readonly MovedPod[],
  pods: readonly PodFacts[],
): readonly SentencePart[] {
  const [first] = moved;
  const nodes = new Set(pods.map(({ node }) => node));
  const [only] = nodes;
  if (pods.length > 2 && nodes.size === 1 && only)
    return [`all ${spellCount(pods.length, 'Pod')} go to `, { mark: only }];
  if (first && moved.length === 1) return describeSingleMove(first);
  if (moved.some(({ pod }) => pod.family)) return describeMoveCount(moved, pods);
  const names = moved.map(({ pod }) => pod.name);
  const targets = new Set(moved.map(({ pod: { node } }) => node));
  const [target] = targets;
  if (targets.size === 1 && names.length <= 4)
    return target
      ? [`${formatList(names)} go to `, { mark: target }, ' instead']
      : [`${formatList(names)} get `, { mark: 'no node' }];
  if (moved.length === 2)
    return moved.flatMap(({ pod: { name, node } }, index): SentencePart[] => [
      `${index === 0 ? '' : ', and '}${name} ${node ? 'goes to' : 'gets'} `,
      { mark: node ?? 'no node' },
    ]);
  return describeMoveCount(moved, pods);
}

function describeMoveCount(moved: readonly MovedPod[], pods: readonly PodFacts[]): readonly SentencePart[] {
  const unplaced = moved.filter(({ pod }) => !pod.node).length;
  const some = (count: number): string => `${count} of ${formatCount(pods.length, 'Pod')}`;
  return unplaced > 0
    ? [`${some(unplaced)} ${unplaced === 1 ? 'gets' : 'get'} `, { mark: 'no node' }]
    : [`${some(moved.length)} go to `, { mark: 'other nodes' }];
}

function describeSingleMove({ pod, other }: MovedPod): readonly SentencePart[] {
  const name = pod.name;
  if (!pod.node) return [`${name} gets `, { mark: 'no node' }, pod.unplaced ? `: ${pod.unplaced}` : ''];
  if (!other.node) return [`${name} gets a node: `, { mark: pod.node }];
  return [`${name} goes to `, { mark: pod.node }, ` instead of ${other.node}`];
}
