import { host } from '#engine';
import type { Node, Pod } from '../cluster/objects.ts';
import type { Place } from '../driver/store-log.ts';
import { roomOn } from '../scheduling.ts';
import type { ChapterClient } from './chapter-client.ts';
import type { NodeScore } from './chapter-log.ts';
import { causeIn } from './journal.ts';
import { noteMissingFields } from './notes/left-out.ts';
import { FunctionMistake, refusePromise } from './reader-files.ts';

/**
 * Lists the nodes, keeps those that pass `filter`, and returns
 * the one with the highest `score`. The first one wins a tie.
 */
export async function pickNode(
  api: ChapterClient,
  pod: Pod,
  filter: (pod: Pod, node: Node) => boolean,
  score: (pod: Pod, node: Node) => number,
): Promise<Node | undefined> {
  const cause = causeIn('scheduler.ts');
  const nodes = await listNodes(api);
  for (const node of nodes) noteMissingFields('node', node, api.journal);
  try {
    host.entering('filter');
    const fitting = nodes.filter((node) => checkVerdict(filter(pod, node), node));
    host.entering('score');
    const points = fitting.map((node) => checkPoints(score(pod, node), node));
    const scores = nodes.map((node): NodeScore => {
      const own = points[fitting.indexOf(node)];
      return own === undefined ? { node: node.name } : { node: node.name, points: own };
    });
    recordScores(api, pod, scores, { ...cause, functionName: (fitting.length > 0 ? score : filter).name });
    return fitting[points.indexOf(Math.max(...points))];
  } catch (error) {
    // An error for one Pod doesn't hold up the other Pods.
    api.onError(error);
    return undefined;
  }
}

async function listNodes(api: ChapterClient): Promise<Node[]> {
  const pods = await api.list('/pods');
  return (await api.list('/nodes')).map((node) => ({
    name: node.metadata.name,
    labels: node.metadata.labels ?? {},
    room: roomOn(node, pods),
    unschedulable: node.spec?.unschedulable ?? false,
    taints: node.spec?.taints ?? [],
  }));
}

function checkVerdict(verdict: unknown, node: Node): boolean {
  refusePromise('filter', verdict);
  if (typeof verdict === 'boolean') return verdict;
  throw new FunctionMistake(
    'filter',
    `A filter must say true or false, but ${node.name} got ${format(verdict)}.`,
    'Return a comparison for every node.',
  );
}

function checkPoints(points: number, node: Node): number {
  refusePromise('score', points);
  if (Number.isFinite(points)) return points;
  throw new FunctionMistake(
    'score',
    `A score must be a number, but ${node.name} got ${format(points)}.`,
    Number.isNaN(points)
      ? 'NaN comes from math with a text or a missing field.'
      : 'Return a finite number for every node.',
  );
}

const format = (value: unknown): string =>
  /string|object/.test(typeof value) ? JSON.stringify(value) : String(value);

function recordScores(
  { journal }: ChapterClient,
  { metadata }: Pod,
  scores: NodeScore[],
  cause: Place,
): void {
  if (!journal.isNews(`scores ${metadata.uid}`, scores)) return;
  const pod = metadata.name;
  const shown = scores.map(
    ({ node, points }) => `${node}: ${points === undefined ? '✗' : Number(points.toFixed(2))}`,
  );
  const words = scores.every(({ points }) => points === undefined)
    ? `no node fits ${pod}`
    : `scores ${shown.join(', ')}`;
  journal.record('scheduler', words, { type: 'scored', pod, scores }, cause);
}
