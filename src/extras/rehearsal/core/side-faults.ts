/** Finds faults that don't change whether a start or a rollout succeeds, such as a slow preStop hook. */
import { workloadKey } from '../../../explain/questions/fleet.ts';
import { missingRequestIn } from '../../../explain/why/messages/clues.ts';
import { code } from '../../../explain/words.ts';
import type { PlayedEvent } from './events.ts';
import type { RehearsalFault } from './fault.ts';
import type { Autoscaler } from './plan.ts';
import { extendGracePeriod, field } from './remedies.ts';

export function findSideFault(played: PlayedEvent): RehearsalFault | undefined {
  if (played.event === 'start') return findAutoscalerWithoutRequests(played);
  return played.event === 'rollout' ? findSlowHook(played) : undefined;
}

function findAutoscalerWithoutRequests({
  stage,
  subject: { autoscaler, containers },
}: PlayedEvent): RehearsalFault | undefined {
  if (!autoscaler) return undefined;
  const stored = stage.watch
    .list<Autoscaler>('HorizontalPodAutoscaler')
    .find((each) => workloadKey(each) === workloadKey(autoscaler[0]));
  const resource = missingRequestIn(JSON.stringify(stored?.status));
  if (!resource) return undefined;
  return {
    id: 'autoscaler',
    rank: 'depends',
    title: "The autoscaler can't measure the Pods.",
    text: `Its target is a share of the ${code(resource)} request, and a container has none. It won't add Pods for that.`,
    step: 26,
    places: [
      ...containers.map(({ place }) => ({ ...place, path: [...place.path, 'resources'] })),
      field(autoscaler[1], 'spec.metrics'),
    ],
    remedies: [],
  };
}

/**
 * Finds a preStop hook that uses up the grace period. The sign is that SIGTERM, which normally follows the
 * hook, only came when that period was over.
 */
function findSlowHook({ stage, subject, snapshots }: PlayedEvent): RehearsalFault | undefined {
  const grace = subject.spec.terminationGracePeriodSeconds ?? 30;
  const hooked = subject.containers.filter(({ container }) => container.lifecycle?.preStop);
  const snapshot = snapshots.find(({ fleet }) => fleet.pods.some(({ state }) => state === 'stopping'));
  const pod = snapshot?.fleet.pods.find(({ state }) => state === 'stopping');
  const began = stage.cluster.now - (snapshots.at(-1)?.micros ?? 0);
  const late = hooked.find(({ container }) => {
    const signal = stage.cluster.trace
      .ofKind('container.signaled')
      .find(({ data }) => data.pod === pod?.key && data.container === container.name);
    return signal && snapshot && signal.at - began - snapshot.micros >= grace * 1e6;
  });
  if (!late) return undefined;
  const sleep = Number(
    /sleep\D{1,12}(\d+)/.exec(JSON.stringify(late.container.lifecycle?.preStop))?.[1] ?? grace,
  );
  return {
    id: 'slow hook',
    rank: 'depends',
    title: 'The preStop hook uses up the grace period.',
    text: `After ${grace} s, the kubelet gives up on the hook. Your app then has 2 s between SIGTERM and SIGKILL.`,
    step: 25,
    places: [
      subject.at('terminationGracePeriodSeconds'),
      { ...late.place, path: [...late.place.path, 'lifecycle', 'preStop'] },
    ],
    remedies: [extendGracePeriod(subject, sleep + 30)],
  };
}
