/** Adds the driver's checks and log to `pickNode`. */
import { host } from '#engine';
import type { Node, Pod } from '../cluster/objects.ts';
import { pickNode as plainPickNode } from '../cluster/pick-node.ts';
import { Mistake } from '../driver/bugs.ts';
import type { Place } from '../driver/store-log.ts';
import type { NodeScore } from './chapter-log.ts';
import { causeIn, Journal } from './journal.ts';
import { noteMissingFields } from './notes/left-out.ts';
import { FunctionMistake, refusePromise } from './reader-files.ts';

export const pickNode: typeof plainPickNode = async (api, pod, filter, score) => {
  const { journal } = Object(api);
  if (!(journal instanceof Journal))
    throw new Mistake('pickNode needs api as its first argument.', 'Pass api, pod, filter and score.');
  const cause = causeIn('scheduler.ts');
  const scores = new Map<Node, NodeScore>();
  const checkedFilter = (pod: Pod, node: Node): boolean => {
    host.entering('filter');
    scores.set(node, { node: node.name });
    return checkVerdict(filter(pod, noteMissingFields('node', node, journal)), node);
  };
  const checkedScore = (pod: Pod, node: Node): number => {
    host.entering('score');
    const points = checkPoints(score(pod, node), node);
    scores.set(node, { node: node.name, points });
    return points;
  };
  try {
    const best = await plainPickNode(api, pod, checkedFilter, checkedScore);
    recordScores(journal, pod, [...scores.values()], {
      ...cause,
      functionName: (best ? score : filter).name,
    });
    return best;
  } catch (error) {
    // An error for one Pod doesn't hold up the other Pods.
    api.onError(error);
    return undefined;
  } finally {
    // A loop after this call isn't in `filter` or `score`.
    host.entering('scheduler.ts');
  }
};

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

function recordScores(journal: Journal, { metadata }: Pod, scores: NodeScore[], cause: Place): void {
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
