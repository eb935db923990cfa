/** Infers from a Pod's events which stage of starting it has reached, such as pulling its image. */
import { type PodStage, stepOf } from '../causes/stages.ts';

export interface EventText {
  readonly type?: string | undefined;
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
}

/** For each stage, a pattern that's tested against an event's `reason: message`. The first match wins. */
const patterns: Partial<Record<PodStage, RegExp>> = {
  scheduled: /^(?:Scheduled|SuccessfulAttachVolume|SuccessfulMountVolume):/,
  'unready node': /^NodeNotReady:/,
  volume: /^Failed(?:AttachVolume|Mount|MapVolume):/,
  network: /^NetworkNotReady:|^FailedCreatePodSandBox:.*(?:set ?up .*network|pod network|\bcni\b)/is,
  sandbox: /^FailedCreatePodSandBox:/,
  pulling: /^Pulling:/,
  'not pulled':
    /^(?:ErrImageNeverPull|InspectFailed):|^(?:Failed|BackOff):.*(?:pull(?:ing)? image|ImagePull|ErrImage|InvalidImageName)/i,
  pulled: /^Pulled:/,
  created: /^Created:/,
  'backing off': /^BackOff:.*restarting/,
  'not started': /^FailedPostStartHook:|^Failed:.*(?:to start container|containerd task)/,
  error: /^Failed: Error/,
  'past start': /^Started:/,
  unhealthy: /^Unhealthy:/,
  stopped: /^(?:Killing|Evicted):/,
};

/**
 * Returns the stage that an event indicates, or undefined if the event doesn't show that the Pod has a node.
 */
export const stageAfter = ({ reason = '', message = '' }: EventText = {}): PodStage | undefined =>
  (Object.keys(patterns) as PodStage[]).find((stage) => patterns[stage]?.test(`${reason}: ${message}`));

/** Messages that only say that something is still wrong, or that it took too long. */
const vague = [
  /^Error: \w+$|^Back-off |^Stopping container/,
  /timed out waiting for the condition|timeout expired waiting|context (?:deadline exceeded|canceled)$/,
  /failed to reserve \w+ name|pull QPS exceeded|probe errored/,
];

const isVague = ({ message = '' }: EventText): boolean => vague.some((pattern) => pattern.test(message));

/**
 * Returns the last event that's neither vague nor about a later stage of startup than the final event. Falls
 * back to the final event.
 */
export function findMostInformative<E extends EventText>(events: readonly E[]): E | undefined {
  const last = events.at(-1);
  const step = stepOf(stageAfter(last)) || Infinity;
  return events.findLast((event) => !isVague(event) && stepOf(stageAfter(event)) <= step) ?? last;
}

/** Returns the most informative warning that no later event has resolved. */
export function findUnresolvedWarning<E extends EventText>(events: readonly E[]): E | undefined {
  const volumeOf = ({ message = '' }: E) => /for volume "(.+?)"/.exec(message)?.[1];
  const ends = (warning: E, later: E): boolean =>
    later.reason === 'SuccessfulAttachVolume'
      ? warning.reason === 'FailedAttachVolume' && volumeOf(warning) === volumeOf(later)
      : later.type === 'Normal' && stepOf(stageAfter(later)) > stepOf(stageAfter(warning));
  return findMostInformative(
    events.filter(
      (event, index) =>
        event.type === 'Warning' && !events.slice(index + 1).some((later) => ends(event, later)),
    ),
  );
}

/** Parses the Pod and the node from the `Scheduled` event. Old versions of Kubernetes omit the namespace. */
export function assignmentIn(
  events: readonly EventText[],
): Partial<Record<'namespace' | 'name' | 'node', string>> {
  const { message = '' } = events.findLast(({ reason }) => reason === 'Scheduled') ?? {};
  return {
    .../assigned (?:(?<namespace>[\w-]+)\/)?(?<name>[\w.-]+) to (?<node>[\w.-]*\w)/.exec(message)?.groups,
  };
}
