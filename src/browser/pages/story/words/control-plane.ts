/** What happened in this run, in the scenes up to the kubelet's copy. */
import {
  type Passage,
  PLUGIN_WEIGHT,
  type Story,
  type StoryNode,
  type StoryScene,
} from '../../../../programs/story/story.ts';
import { code, count, followedKind, list, number, sentences, time } from './phrases.ts';

export function send(story: Story): string {
  const { documents, followed, passage, command } = story;
  const { kind = '', name = '' } = documents[followed] ?? {};
  const when = `${time(passage?.sentAt)} after you pressed Enter`;
  if (!passage)
    return `The cluster already has the ${kind} ${code(name)}, so kubectl didn't have to create it.`;
  if (documents.length > 1)
    return `kubectl read ${count(documents.length, 'object')}, which it sends one at a time. The story follows the ${kind} ${code(name)}, which left ${when}.`;
  return /^kubectl \w+ -f \S+$/.test(command)
    ? `kubectl sent your ${kind} ${when}.`
    : `kubectl wrote the ${kind} for you, and sent it ${when}.`;
}

export function check(story: Story): string {
  const { passage, podPassage, lines, ownerLines } = story;
  if (!passage) return `The ${followedKind(story)} was already stored.`;
  const added = (ownerLines ?? lines).filter(
    ({ author, at }) => author === 'server' && at < (passage.storedAt ?? 0),
  );
  const hasToken = added.some(({ text }) => text.includes('kube-api-access'));
  return sentences(
    `You're ${code(passage.user)}, and your ${passage.kind} passed every gate.`,
    hasToken
      ? "It now has lines that you didn't write. Some give it credentials, in case it calls the API server."
      : added.length > 0 && 'It now has some defaults filled in.',
    webhook(passage),
    !passage.webhook && podPassage?.webhook && "Your webhook wasn't asked, so its turn comes with the Pod.",
  );
}

function webhook(passage: Passage | undefined): string | undefined {
  const { outcome, added = [] } = passage?.webhook ?? {};
  if (added.length > 0)
    return `Your webhook added the container${added.length > 1 ? 's' : ''} ${list(added.map(code))}.`;
  if (outcome === 'changed') return 'Your webhook changed it, too.';
  return outcome === 'unchanged' ? 'Your webhook let it through unchanged.' : undefined;
}

export function store(story: Story): string {
  const { passage, printed, pods, documents, followed } = story;
  const kind = followedKind(story);
  const stored =
    passage?.storedAt === undefined ? false : `The ${kind} was stored at ${time(passage.storedAt)}.`;
  if (!documents[followed]?.makesPods)
    return sentences(
      stored,
      `Nothing starts a container, because no controller here makes Pods from this ${kind}. Its story ends here.`,
    );
  const started = pods[0]?.containers.find(({ role }) => role === 'main')?.runs[0]?.startedAt;
  const exited = `kubectl was gone by ${time(printed.at)}`;
  if (started !== undefined && started > printed.at)
    return sentences(
      stored,
      `${exited}, and your program wouldn't start for another ${time(started - printed.at)}.`,
    );
  return sentences(
    stored,
    story.verdict && printed.exitCode === 0 && !/^Warning/m.test(printed.text)
      ? `${exited}, with no hint of the trouble ahead.`
      : `${exited}.`,
  );
}

/** A Pod that's created with a `nodeName` is bound from the start. */
const cameWithNode = ({ pods: [pod] }: Story): boolean =>
  pod?.node !== undefined && pod.boundAt === pod.storedAt;

export function watch(story: Story): string {
  const [owner] = story.owners;
  if (owner)
    return `The controller that watches ${owner.kind}s got a copy. The scheduler and the kubelets have nothing to do until there's a Pod.`;
  return cameWithNode(story)
    ? 'The scheduler got a copy. It has nothing to do, because this Pod already names its node.'
    : "The scheduler got a copy. The kubelets got nothing, because the Pod doesn't have a node yet.";
}

export function owners(story: Story, scene: StoryScene): string {
  const owner = story.owners[scene.owner ?? 0];
  if (!owner) return '';
  const { kind, makes, madeAt, wants } = owner;
  const made = story.owners[(scene.owner ?? 0) + 1];
  if (made) {
    const byHand = story.writes.some(
      (write) => write.creates && write.kind === makes && write.author === 'kubectl',
    );
    return byHand
      ? `The CronJob wasn't due within a minute, so we skipped ahead, and created the Job ${code(made.name)} with kubectl.`
      : `The controller wrote the ${makes} ${code(made.name)}${kind === 'CronJob' ? ' when it was due, after' : ' at'} ${time(madeAt)}.`;
  }
  const [pod, ...others] = story.pods;
  const isFirst = others.every(({ storedAt }) => storedAt >= (pod?.storedAt ?? 0));
  const stuck = story.verdict && !isFirst ? ', because that one gets stuck' : '';
  return sentences(
    wants !== undefined &&
      `The ${kind} asks for ${count(wants, 'Pod')}${kind === 'Job' && wants > 1 ? ' at a time' : ''}.`,
    others.length > 0 || (wants ?? 1) > 1
      ? `The story follows ${code(pod?.name)}${stuck}. It was stored at ${time(madeAt)}.`
      : `${code(pod?.name)} was stored at ${time(madeAt)}.`,
    webhook(story.podPassage),
  );
}

/** What a plugin's points are for, after "because". */
const advantages: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'it has more room left',
  NodeResourcesBalancedAllocation: 'the Pod uses its CPU and memory more evenly',
  TaintToleration: 'it has no taint',
  PodTopologySpread: 'that spreads the Pods out',
  NodeAffinity: 'the Pod prefers its labels',
  InterPodAffinity: "that suits the Pod's rules about its neighbors",
  ImageLocality: 'it already has the image',
};

export function schedule(story: Story): string {
  const { nodes, pods } = story;
  const [pod] = pods;
  if (cameWithNode(story))
    return `This Pod came with ${code(`nodeName: ${pod?.node}`)}, so the scheduler left it alone.`;
  const winner = nodes.find(({ name }) => name === pod?.node);
  const [second] = nodes
    .filter((node) => node !== winner && node.total !== undefined)
    .sort((a, b) => (b.total ?? 0) - (a.total ?? 0));
  const isOffLimits = nodes.some(
    ({ isControlPlane, refused }) => isControlPlane && refused?.plugin === 'TaintToleration',
  );
  const avoided = nodes.find(
    ({ taint, total, points }) =>
      taint === 'PreferNoSchedule' &&
      total !== undefined &&
      !points.some(({ plugin }) => plugin === 'TaintToleration'),
  );
  return sentences(
    winner && second
      ? victory(winner, second)
      : `${pod?.node} was the only choice, so there was nothing to score.`,
    isOffLimits &&
      'A taint is a mark that keeps Pods away. The control plane, where the API server runs, has the taint `NoSchedule`.',
    isOffLimits && avoided && `${avoided.name} has the milder \`PreferNoSchedule\`, which costs points.`,
  );
}

function victory(winner: StoryNode, second: StoryNode): string {
  const lead = (winner.total ?? 0) - (second.total ?? 0);
  if (lead <= 0)
    return `${winner.name} and ${second.name} had the same total, and the Pod went to ${winner.name}.`;
  const leadIn = ({ plugin, points }: StoryNode['points'][number]): number =>
    points - (second.points.find((each) => each.plugin === plugin)?.points ?? 0);
  const [best] = winner.points.toSorted((a, b) => leadIn(b) - leadIn(a));
  const because = best?.isReaders
    ? `your plugin's ${best.points / PLUGIN_WEIGHT} points count ${number(PLUGIN_WEIGHT)} times`
    : advantages[best?.plugin ?? ''];
  return `${winner.name} beat ${second.name} by ${lead} point${lead === 1 ? '' : 's'}${because ? `, because ${because}` : ''}.`;
}

export function bind(story: Story): string {
  const [pod, ...others] = story.pods;
  const elsewhere = [
    ...new Set(others.flatMap(({ node }) => (node && node !== pod?.node ? node : []))),
  ].sort();
  const away = others.filter(({ node }) => node && node !== pod?.node).length;
  return sentences(
    cameWithNode(story)
      ? 'This Pod had that line from the start.'
      : `The choice was stored at ${time(pod?.boundAt)}.`,
    `The kubelet on ${pod?.node} got a copy of this Pod, and no other kubelet did.`,
    away > 0 && `${away === 1 ? 'Another Pod' : `Another ${number(away)}`} went to ${list(elsewhere)}.`,
  );
}
