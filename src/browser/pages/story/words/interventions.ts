/** The invitation in each scene, and what happened in the run with the reader's intervention. */
import { CONTROLLERS, SCHEDULER, targetsOf } from '../../../../explain/story/interventions/intervention.ts';
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';
import { timeWords } from '../../../../runtime/time-words.ts';
import { code, followedKind, list, sentences } from './phrases.ts';

export function invitationIn(story: Story, { kind }: StoryScene): string {
  const [pod] = story.pods;
  const main = pod?.containers.find(({ role }) => role === 'main');
  const isShut = targetsOf(story.interventions, 'stop').includes(SCHEDULER);
  const invitations: Partial<Record<SceneKind, string>> = {
    send: 'Switch off the API server.',
    check: 'Swap your badge for Jane’s.',
    store:
      targetsOf(story.interventions, 'stop').length > 0
        ? 'Switch off another one.'
        : 'Switch off one of etcd’s disks.',
    watch: isShut ? 'Now open its eye again.' : 'Shut the scheduler’s eye.',
    schedule: pod?.node ? `Tape off ${pod.node}.` : 'Take the tape off a node.',
    bind:
      targetsOf(story.interventions, 'assign').length > 0
        ? 'Now shut the scheduler’s eye.'
        : 'Write that line yourself.',
    sandbox: 'Stop containerd’s gear.',
    image: 'Close the registry.',
    process: `Pop the ${main?.name} process.`,
    report: `Cut ${pod?.node}’s road.`,
  };
  return invitations[kind] ?? '';
}

export interface Result {
  readonly words: string;
  /** Kubernetes' own message. */
  readonly quote?: string | undefined;
}

export function resultIn(story: Story, scene: StoryScene): Result {
  const { verdict, scenes } = story;
  const reached = scenes.findIndex(({ state }) => state === 'stuck');
  const stopsEarlier = reached >= 0 && reached < scenes.indexOf(scene);
  const words = stopsEarlier
    ? `Now the story stops before it gets here, with ${code(verdict?.label)}.`
    : (results[scene.kind]?.(story) ?? '');
  return { words, quote: (verdict?.isIntended && verdict.quote) || undefined };
}

const statusOf = ({ pods: [pod] }: Story): string => code(pod?.statuses.at(-1)?.status);

/** How the story ends for a Pod that the intervention didn't stop. */
const ending = ({ verdict, pods: [pod] }: Story): string =>
  verdict
    ? `Later, the story stops with ${code(verdict.label)}.`
    : pod
      ? `Your Pod runs on ${pod.node}.`
      : '';

const results: Partial<Record<SceneKind, (story: Story) => string>> = {
  send: (story) => `kubectl has no other way in. Your ${followedKind(story)} stays on the laptop.`,
  check: ({ verdict }) =>
    verdict?.isIntended
      ? 'The first gate knows who Jane is, but no rule lets her do this. Nothing is stored.'
      : 'A rule lets Jane do this, so she passes too.',
  store: ({ verdict, printed }) =>
    verdict?.obstacle === 'storage'
      ? `Without a majority, etcd stores nothing. kubectl waits for ${timeWords(printed.at)}, and gives up.`
      : 'Two of three are still a majority, so it’s stored as before.',
  watch,
  schedule: (story) => {
    const taped = list(targetsOf(story.interventions, 'cordon'));
    const node = story.pods[0]?.node;
    return sentences(
      `That's ${code('kubectl cordon')}: no new Pods on ${taped}.`,
      node ? `Yours goes to ${node}.` : `No node is left, so yours stays ${statusOf(story)}.`,
    );
  },
  bind: (story) =>
    targetsOf(story.interventions, 'stop').includes(SCHEDULER)
      ? `The scheduler is stopped, and it makes no difference. ${ending(story)}`
      : `The kubelet doesn't care who wrote the line. ${ending(story)}`,
  sandbox: (story) =>
    story.verdict?.isIntended
      ? `The Pod has a node, but no address. STATUS stays ${statusOf(story)}, and the kubelet keeps trying.`
      : ending(story),
  image: (story) =>
    story.verdict?.isIntended
      ? sentences(
          story.pods[0]?.sandbox.readyAt !== undefined &&
            'The Pod keeps its sandbox, but has nothing to run in it.',
          'The kubelet tries again and again, and waits longer each time.',
        )
      : `The node didn't need the registry. ${ending(story)}`,
  process: ({ aftermath, pods: [pod] }) => {
    if (!aftermath) return 'It had already ended, so there was nothing to kill.';
    const { at, noticedAt, restarts, ip, status } = aftermath;
    return noticedAt === undefined
      ? `The kubelet doesn't start it again in the next 30 seconds. STATUS is ${code(status)}.`
      : `The kubelet notices, and starts it again within ${timeWords(noticedAt - at)}. RESTARTS is ${restarts}. It's the same Pod${ip === pod?.ip ? `, still at ${ip}` : ''}.`;
  },
  report: (story) => {
    const { at = 0, noticedAt, evictedAt, replacedOn, status } = story.aftermath ?? {};
    return sentences(
      noticedAt !== undefined && `After ${timeWords(noticedAt - at)}, the node is marked NotReady.`,
      evictedAt === undefined
        ? `Seven minutes later, the stored Pod still says ${code(status)}.`
        : `But the stored Pod says ${statusOf(story)} for ${Math.round((evictedAt - at) / 60e6)} minutes, and only then ${code(status)}.`,
      'Nothing can tell the node to stop the container.',
      replacedOn && `A controller replaces it on ${replacedOn}.`,
    );
  },
};

function watch(story: Story): string {
  const { interventions, verdict, pods } = story;
  const [stopped, [paused]] = [targetsOf(interventions, 'stop'), targetsOf(interventions, 'pause')];
  if (paused)
    return `The ${paused === SCHEDULER ? 'scheduler starts, lists the Pods' : 'controller manager starts, lists the objects'}, and finds yours. Nothing had to be sent again. ${ending(story)}`;
  if (verdict?.isIntended && pods.length === 0)
    return `Nothing fails, and no other program steps in. Your ${followedKind(story)} is stored, and has no Pods.`;
  if (verdict?.isIntended)
    return `Nothing fails, and no other program steps in. Your new Pod just waits, as ${statusOf(story)}. Pods that already run keep running.`;
  return stopped.includes(CONTROLLERS)
    ? `The controllers are one program, so both eyes shut. This Pod doesn't need them. ${ending(story)}`
    : `This Pod names its node, so it doesn't need the scheduler. ${ending(story)}`;
}
