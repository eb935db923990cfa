/** What a Pod's events say about its stage. */
import { type Stage, stepOf } from '../causes/stages.ts';

export interface EventText {
  readonly type?: string | undefined;
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
}

/** For `reason: message`. The first pattern that matches wins. */
const patterns: Partial<Record<Stage, RegExp>> = {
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

/** Undefined for an event that a Pod can also get without a node. */
export const stageAfter = ({ reason = '', message = '' }: EventText = {}): Stage | undefined =>
  (Object.keys(patterns) as Stage[]).find((stage) => patterns[stage]?.test(`${reason}: ${message}`));

/** Messages that only say that something is still wrong, or that it took too long. */
const vague = [
  /^Error: \w+$|^Back-off |^Stopping container/,
  /timed out waiting for the condition|timeout expired waiting|context (?:deadline exceeded|canceled)$/,
  /failed to reserve \w+ name|pull QPS exceeded|probe errored/,
];

const isVague = ({ message = '' }: EventText): boolean => vague.some((pattern) => pattern.test(message));

/** The last event. If that one is vague, the last that says more, unless it's about a later step. */
export function mostTelling<E extends EventText>(events: readonly E[]): E | undefined {
  const last = events.at(-1);
  const step = stepOf(stageAfter(last)) || Infinity;
  return events.findLast((event) => !isVague(event) && stepOf(stageAfter(event)) <= step) ?? last;
}

/** The most telling warning among those that the Pod hasn't gotten past. */
export function openWarning<E extends EventText>(events: readonly E[]): E | undefined {
  const volumeOf = ({ message = '' }: E) => /for volume "(.+?)"/.exec(message)?.[1];
  const ends = (warning: E, later: E): boolean =>
    later.reason === 'SuccessfulAttachVolume'
      ? warning.reason === 'FailedAttachVolume' && volumeOf(warning) === volumeOf(later)
      : later.type === 'Normal' && stepOf(stageAfter(later)) > stepOf(stageAfter(warning));
  return mostTelling(
    events.filter(
      (event, index) =>
        event.type === 'Warning' && !events.slice(index + 1).some((later) => ends(event, later)),
    ),
  );
}

/** What the `Scheduled` event says. Old versions leave out the namespace. */
export function assignmentIn(
  events: readonly EventText[],
): Partial<Record<'namespace' | 'name' | 'node', string>> {
  const { message = '' } = events.findLast(({ reason }) => reason === 'Scheduled') ?? {};
  return {
    .../assigned (?:(?<namespace>[\w-]+)\/)?(?<name>[\w.-]+) to (?<node>[\w.-]*\w)/.exec(message)?.groups,
  };
}
