/**
 * Says what the reader's admission.ts and scheduler.ts did on the detailed engine. The sentences about a file
 * leave out their subject, such as "Your scheduler.ts", so that a page can mark it up.
 */
import { formatList } from '../words.ts';
import { hasFavorite, type Placement, type PodOutcome } from './pod-outcome.ts';

/** Says how the Pods end up, as in "nginx runs on node-1, and redis on node-2." */
export function describeFates(pods: readonly PodOutcome[]): string {
  const [first, second] = pods;
  if (!first?.isReady || !second?.isReady) return `${pods.map(describeFate).join(', and ')}.`;
  return first.node === second.node
    ? `${first.name} and ${second.name} run on ${first.node}.`
    : `${describeFate(first)}, and ${second.name} on ${second.node}.`;
}

function describeFate({ name, rejection, node, isReady, failure }: PodOutcome): string {
  if (rejection) return `${name} is rejected`;
  if (!node) return `${name} stays Pending`;
  return isReady ? `${name} runs on ${node}` : `${name} ${failure ? 'fails' : 'isn’t ready'} on ${node}`;
}

/** Says what admission.ts did to each Pod, as in "labeled nginx team=web. It let redis in unchanged." */
export function describeAdmission(pods: readonly PodOutcome[]): string {
  const sentences = pods.map(({ name, rejection, labels, fields }) => {
    if (rejection?.isByReader)
      return `rejected ${name}${rejection.message ? `: “${rejection.message}”` : ''}.`;
    const changes = [
      ...(labels.length > 0 ? [`labeled ${name} ${formatList(labels)}`] : []),
      ...(fields.length > 0 ? [`changed ${name}’s ${formatList(fields)}`] : []),
    ];
    const done = changes.join(', and ') || `let ${name} in unchanged`;
    return rejection ? `${done}, but the API server refused that Pod: “${rejection.message}”.` : `${done}.`;
  });
  return sentences.join(' It ');
}

/** Says what scheduler.ts did to a Pod, and whether that decided its node. */
export function describeScheduling({ name, rejection, placement, node }: PodOutcome): string {
  if (!placement)
    return `never saw ${name}, which ${rejection ? 'wasn’t stored' : node ? 'already had a node' : 'didn’t get as far as the filters'}.`;
  const { ruledOut, scores } = placement;
  const filtered = ruledOut.length > 0 ? `ruled out ${formatList(ruledOut)} for ${name}.` : '';
  if (scores.length > 0) return `${filtered && `${filtered} It `}${describeScores(name, placement, node)}`;
  if (filtered)
    return `${filtered} ${node ? `Only ${node} was left, so it needed no points.` : 'No node was left.'}`;
  return `didn’t score ${name}, because the built-in filters left ${node ? `only ${node}` : 'no node'}.`;
}

function describeScores(pod: string, placement: Placement, winner: string | undefined): string {
  const [best, ...others] = placement.scores;
  if (!best || !hasFavorite(placement))
    return `gave each node the same points for ${pod}: ${best?.returned}. Without a favorite, that counts as 0, so the built-in plugins picked ${winner}.`;
  const favorites = placement.scores.filter(({ points }) => points === best.points).map(({ node }) => node);
  const next = others.find(({ points }) => points < best.points);
  // Scores such as 0.2 and 0.1 are both rounded to 0, which wouldn't explain anything.
  const numbers =
    next && next.returned < best.returned
      ? `: ${best.returned}, against ${next.node}’s ${next.returned}`
      : '';
  const preference = `gave ${formatList(favorites)} the most points for ${pod}${numbers}.`;
  if (favorites.includes(winner ?? ''))
    return favorites.length > 1
      ? `${preference} Of those, the built-in plugins picked ${winner}.`
      : preference;
  return best.taintCost > 0
    ? `${preference} But here, ${best.node} has a taint that costs it ${best.taintCost} points, so ${winner} won.`
    : `${preference} But the built-in plugins outvoted it, so ${winner} won.`;
}

/** Says what happened to a Pod that has moved, in the run of the book's files. */
export function describeBookPlacement(
  { name, node, placement }: PodOutcome,
  book: PodOutcome | undefined,
): string {
  if (!node || !placement || !book || node === book.node) return '';
  const [now, before] = [placement, book.placement].map((each) =>
    each?.scores.find((score) => score.node === node),
  );
  const points =
    now && before && now.returned !== before.returned ? `${node} got ${before.returned}, and ` : '';
  return `With the book’s files, ${points}${name} went to ${book.node}.`;
}

/** Explains step 14's bricks: how the reader's points became the plugin's, and what a taint is. */
export function explainBricks({ placement }: PodOutcome, pluginName: string): string {
  const best = placement?.scores[0];
  if (!placement || !best) return '';
  const tainted = placement.scores.find(({ taintCost }) => taintCost > 0);
  // Don't quote a score that was rounded to the same number as the worst one.
  const hasExactPoints = best.returned !== placement.scores.at(-1)?.returned;
  const ranks = formatList(placement.scores.map(({ points }) => `${points / placement.weight}`));
  const points = hasFavorite(placement)
    ? `which ranks the nodes by those points, and gives them ${ranks}. That counts ${placement.weight} times, so ${best.node}’s ${hasExactPoints ? best.returned : 'lead'} became ${best.points}`
    : 'which ranks the nodes, so equal points became 0';
  const taint = tainted
    ? `${tainted.node} has one, so it misses ${tainted.taintCost} points`
    : 'these nodes get points because none keeps the Pod away';
  return `In the picture, scheduler.ts is the plugin “${pluginName}”, ${points}. “Room” is free CPU and memory. A taint is a mark that asks the scheduler to avoid a node, and ${taint}.`;
}

/** Returns the index of the Pod that best shows what the reader's scheduler.ts did, such as one that it moved. */
export function choosePodToShow(pods: readonly PodOutcome[], book: readonly PodOutcome[]): number {
  const ranks = pods.map(({ node, placement }, at): number => {
    if (!placement) return 0;
    if (node !== book[at]?.node) return 3;
    return JSON.stringify(placement) === JSON.stringify(book[at]?.placement) ? 1 : 2;
  });
  return ranks.indexOf(Math.max(...ranks));
}
