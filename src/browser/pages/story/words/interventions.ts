/**
 * Describes what happened after the reader intervened in the story's run, such as by stopping the scheduler.
 */
import { CONTROLLERS, SCHEDULER, targetsOf } from '../../../../explain/story/interventions/intervention.ts';
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';
import { code } from '../../../../explain/words.ts';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { followedKind, joinSentences, list } from './phrases.ts';

/**
 * Sentences in display order, keyed by when the animation reaches them: at the scene's `start`, after a named
 * phase (a "beat" in beats.ts), or at its `end`.
 */
export type TimedSentences = {
  readonly [when in 'start' | 'copy 0' | 'relist' | 'notice' | 'end']?: string | false | undefined;
};

export function describeInterventionResult(story: Story, scene: StoryScene): TimedSentences {
  return scene.state === 'unreached'
    ? { start: `Now the story stops before it gets here, with ${code(story.verdict?.label)}.` }
    : (resultDescribers[scene.kind]?.(story) ?? {});
}

const statusOf = ({ pods: [pod] }: Story): string => code(pod?.statuses.at(-1)?.status);

const resultDescribers: Partial<Record<SceneKind, (story: Story) => TimedSentences>> = {
  send: (story) => ({
    start: 'kubectl has no other way into the cluster.',
    end: `Your ${followedKind(story)} stays on the laptop.`,
  }),
  check: ({ verdict }) => ({
    start: 'This request comes from Jane.',
    end: verdict?.isIntended
      ? 'She passes authentication, but no RBAC rule authorizes her to do this. Nothing is stored.'
      : 'An RBAC rule authorizes her to do this.',
  }),
  store: ({ verdict, printed }) =>
    verdict?.obstacle === 'storage'
      ? {
          start: 'Without a majority of its members, etcd stores nothing.',
          end: `kubectl waits for ${formatClusterTime(printed.at)}, and gives up.`,
        }
      : { start: 'Two of three members are still a majority.', end: 'Your object is stored as before.' },
  watch: describeWatchResult,
  schedule: (story) => {
    const node = story.pods[0]?.node;
    return {
      start: `${code('kubectl cordon')} marks ${list(targetsOf(story.interventions, 'cordon'))} as unschedulable.`,
      end: node ? `The scheduler picks ${node}.` : `No node is left, so your Pod stays ${statusOf(story)}.`,
    };
  },
  bind: ({ interventions, pods: [pod] }) => ({
    start: targetsOf(interventions, 'stop').includes(SCHEDULER)
      ? "A Pod that already names its node doesn't need the scheduler."
      : `Your Pod has ${code(`nodeName: ${pod?.node}`)} from the start, so the scheduler skips it.`,
    end: joinSentences(
      targetsOf(interventions, 'cordon').includes(pod?.node ?? '') &&
        'That bypasses your cordon, too: a cordon only affects the scheduler.',
      `The kubelet on ${pod?.node} still gets its copy.`,
    ),
  }),
  sandbox: (story) => ({
    start: 'The kubelet gets no sandbox.',
    end:
      story.verdict?.isIntended &&
      `The Pod is ${statusOf(story)}. If this lasts 30 seconds, the node becomes ${code('NotReady')}. Five minutes later, its Pods are normally evicted.`,
  }),
  image: ({ verdict, pods: [pod] }) =>
    verdict?.isIntended
      ? {
          start:
            pod?.sandbox.readyAt !== undefined && 'The Pod keeps its sandbox, but has nothing to run in it.',
          end: 'The pull fails. The kubelet will retry, and wait longer each time.',
        }
      : { start: "The node doesn't need the registry for this Pod." },
  process: ({ aftermath, pods: [pod] }) => {
    if (!aftermath) return { start: 'The process had already ended, so there was nothing to kill.' };
    const { at, noticedAt, restarts, ip, status } = aftermath;
    return {
      start: 'A container ends when its main process does.',
      end:
        noticedAt === undefined
          ? `The kubelet doesn't restart it in the next 30 seconds. STATUS is ${code(status)}.`
          : `The kubelet notices, and restarts it within ${formatClusterTime(noticedAt - at)}. RESTARTS is ${restarts}. It's the same Pod${ip === pod?.ip ? `, still at ${ip}` : ''}.`,
    };
  },
  report: (story) => {
    const { at = 0, noticedAt, evictedAt, replacedOn, status } = story.aftermath ?? {};
    return {
      start: "The kubelet can't reach the API server.",
      notice:
        noticedAt !== undefined &&
        `After ${formatClusterTime(noticedAt - at)}, its node is marked ${code('NotReady')}.`,
      end: joinSentences(
        evictedAt === undefined
          ? `The stored Pod still says ${code(status)}.`
          : `But the stored Pod says ${statusOf(story)} for ${Math.round((evictedAt - at) / 60e6)} minutes, and only then ${code(status)}.`,
        replacedOn && `A controller creates a new Pod, which goes to ${replacedOn}.`,
        'Nothing can tell the kubelet to stop the container.',
      ),
    };
  },
};

/**
 * Describes the `watch` scene. If a component was stopped, its animation plays to the end of the story, so
 * the text includes the final outcome.
 */
function describeWatchResult(story: Story): TimedSentences {
  const { interventions, verdict, olderPod } = story;
  const [pod] = story.pods;
  const [paused] = targetsOf(interventions, 'pause');
  const end = verdict
    ? `The story stops with ${code(verdict.label)}.`
    : pod && `Your Pod is ${statusOf(story)} on ${pod.node}.`;
  if (paused)
    return {
      start: `The ${paused === SCHEDULER ? 'scheduler' : 'controller manager'} starts.`,
      relist: `It lists the ${paused === SCHEDULER ? 'Pods' : 'objects'}, and finds yours. You didn't have to send it again.`,
      end,
    };
  if (!verdict?.isIntended)
    return {
      start: targetsOf(interventions, 'stop').includes(CONTROLLERS)
        ? "The controllers run in one program, the controller manager. This Pod doesn't need them to start."
        : "This Pod names its node, so it doesn't need the scheduler.",
      end,
    };
  if (!pod)
    return {
      start: 'No other component does the work of a stopped controller.',
      end: `Your ${followedKind(story)} is stored, and has no Pods.`,
    };
  const isServing = olderPod?.requests.every(({ isAnswered }) => isAnswered);
  return {
    start: olderPod && `This time, an older Pod is already running on ${olderPod.node}.`,
    'copy 0': "No other component takes over the scheduler's job.",
    end: joinSentences(
      `Your new Pod just waits, as ${statusOf(story)}.`,
      isServing && "The older Pod keeps serving, because requests don't need the scheduler.",
    ),
  };
}
