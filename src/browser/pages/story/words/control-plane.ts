/**
 * Describes what happened in the reader's run in each control plane scene, from kubectl's request to the
 * binding.
 */
import type { Passage, Story, StoryNode, StoryScene } from '../../../../explain/story/story.ts';
import { formatCount } from '../../../../explain/wording/format-count.ts';
import { code } from '../../../../explain/words.ts';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { count, followedKind, formatNumber, joinSentences, list } from './phrases.ts';

export function describeSend(story: Story): string {
  const { documents, followed, passage } = story;
  const { kind = '', name = '' } = documents[followed] ?? {};
  if (!passage)
    return `The cluster already has the ${kind} ${code(name)}, so kubectl didn't have to create it.`;
  if (documents.length > 1)
    return `kubectl sends your ${count(documents.length, 'document')} one at a time. The story follows the ${kind} ${code(name)}.`;
  return `${kind === 'Pod' ? '' : `Your document is a ${kind}. `}This cluster is simulated, so you can break it.`;
}

export function describeCheck(story: Story): string {
  const { passage, podPassage } = story;
  if (!passage) return `The ${followedKind(story)} was already stored.`;
  return joinSentences(
    describeWebhook(passage),
    !passage.webhook && podPassage?.webhook && "Your webhook wasn't asked, so its turn comes with the Pod.",
  );
}

function describeWebhook(passage: Passage | undefined): string | undefined {
  const { outcome, added = [] } = passage?.webhook ?? {};
  if (added.length > 0)
    return `Your webhook added the container${added.length > 1 ? 's' : ''} ${list(added.map(code))}.`;
  if (outcome === 'changed') return 'Your webhook changed it, too.';
  return outcome === 'unchanged' ? 'Your webhook let it through unchanged.' : undefined;
}

export function describeStore(story: Story): string {
  const { documents, followed } = story;
  return documents[followed]?.makesPods
    ? ''
    : `Nothing does, because no controller here makes Pods from this ${followedKind(story)}. Its story ends here.`;
}

/** Whether the Pod was created with a `nodeName`, and so was bound from the start. */
const cameWithNode = ({ pods: [pod] }: Story): boolean =>
  pod?.node !== undefined && pod.boundAt === pod.storedAt;

export function describeWatch(story: Story): string {
  const [owner] = story.owners;
  if (owner)
    return `The controller that watches ${owner.kind}s got a copy. The scheduler and the kubelets have nothing to do until there's a Pod.`;
  return cameWithNode(story) ? 'This Pod already names its node, so that kubelet’s watch matches too.' : '';
}

export function describeOwners(story: Story, scene: StoryScene): string {
  const owner = story.owners[scene.owner ?? 0];
  if (!owner) return '';
  const { kind, makes, madeAt, wants } = owner;
  const child = story.owners[(scene.owner ?? 0) + 1];
  if (child) {
    const byHand = story.writes.some(
      (write) => write.creates && write.kind === makes && write.author === 'kubectl',
    );
    return byHand
      ? `The CronJob wasn't due within a minute, so we skipped ahead, and created the Job ${code(child.name)} with kubectl.`
      : `The controller wrote the ${makes} ${code(child.name)}${kind === 'CronJob' ? ` when it was due, after ${formatClusterTime(madeAt ?? 0)}` : ''}.`;
  }
  const [pod, ...others] = story.pods;
  const isFirst = others.every(({ storedAt }) => storedAt >= (pod?.storedAt ?? 0));
  const stuck = story.verdict && !isFirst ? ', because that one gets stuck' : '';
  return joinSentences(
    wants !== undefined &&
      `The ${kind} asks for ${count(wants, 'Pod')}${kind === 'Job' && wants > 1 ? ' at a time' : ''}.`,
    `The story follows ${code(pod?.name)}${stuck}.`,
    describeWebhook(story.podPassage),
  );
}

/**
 * The reason why each scoring plugin favors a node. It completes "node-1 beat node-2 by 5 points, because …".
 */
const advantages: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'more of its CPU and memory stay free',
  NodeResourcesBalancedAllocation: 'the Pod uses its CPU and memory more evenly',
  TaintToleration: 'it has no taint',
  PodTopologySpread: 'that spreads the Pods out',
  NodeAffinity: 'the Pod prefers its labels',
  InterPodAffinity: "that suits the Pod's rules about its neighbors",
  ImageLocality: 'it already has the image',
};

export function describeSchedule(story: Story): string {
  const { nodes, pods } = story;
  const [pod] = pods;
  if (cameWithNode(story))
    return `This Pod came with ${code(`nodeName: ${pod?.node}`)}, so the scheduler left it alone.`;
  const winner = nodes.find(({ name }) => name === pod?.node);
  const [second] = nodes
    .filter((node) => node !== winner && node.total !== undefined)
    .sort((a, b) => (b.total ?? 0) - (a.total ?? 0));
  return winner && second
    ? describeWin(winner, second)
    : `${pod?.node} was the only choice, so there was nothing to score.`;
}

function describeWin(winner: StoryNode, second: StoryNode): string {
  const lead = (winner.total ?? 0) - (second.total ?? 0);
  if (lead <= 0)
    return `${winner.name} and ${second.name} had the same total, and the Pod went to ${winner.name}.`;
  const leadIn = ({ plugin, points }: StoryNode['points'][number]): number =>
    points - (second.points.find((each) => each.plugin === plugin)?.points ?? 0);
  const [best] = winner.points.toSorted((a, b) => leadIn(b) - leadIn(a));
  const because = best?.weight
    ? `your plugin's ${best.points / best.weight} points count ${best.weight === 1 ? 'once' : `${formatNumber(best.weight)} times`}`
    : advantages[best?.plugin ?? ''];
  return `${winner.name} beat ${second.name} by ${formatCount(lead, 'point')}${because ? `, because ${because}` : ''}.`;
}

export function describeBind(story: Story): string {
  const [pod, ...others] = story.pods;
  const elsewhere = [
    ...new Set(others.flatMap(({ node }) => (node && node !== pod?.node ? node : []))),
  ].sort();
  const away = others.filter(({ node }) => node && node !== pod?.node).length;
  return joinSentences(
    cameWithNode(story) && 'This Pod had a `nodeName` from the start.',
    away > 0 && `${away === 1 ? 'Another Pod' : `Another ${formatNumber(away)}`} went to ${list(elsewhere)}.`,
  );
}
