/** What a Pod's events say about its stage. */
import { type Stage, stepOf } from './stages.ts';

export interface EventText {
  readonly type?: string | undefined;
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
}

/** For `reason: message`. The first pattern that matches wins. */
const patterns: Partial<Record<Stage, RegExp>> = {
  scheduled: /^(?:Scheduled|SuccessfulAttachVolume|SuccessfulMountVolume):/,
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

/** Messages such as "Error: ImagePullBackOff" don't name the cause. */
export const isVague = ({ message = '' }: EventText): boolean =>
  /^Error: \w+$|^Back-off pulling/.test(message);

/** The last warning that tells something, unless the Pod has gotten past its step since then. */
export function openWarning<E extends EventText>(events: readonly E[]): E | undefined {
  const isPassed = (warning: E, index: number): boolean =>
    events
      .slice(index + 1)
      .some((later) => later.type === 'Normal' && stepOf(stageAfter(later)) > stepOf(stageAfter(warning)));
  const open = events.filter((event, index) => event.type === 'Warning' && !isPassed(event, index));
  return open.findLast((event) => !isVague(event)) ?? open.at(-1);
}
