import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The first Pod waits until the second has a node, too. Then both are bound. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const bound = new Map<string, number>();
  const assumed = new Map<string, number>();
  for (const event of events) {
    if (event.kind === 'pod.bound') bound.set(event.data.pod, event.at);
    if (event.kind === 'pod.assumed' && !assumed.has(event.data.pod)) assumed.set(event.data.pod, event.at);
  }
  const [left, right] = ['default/left', 'default/right'].map((pod) => bound.get(pod));
  const secondIsThere = assumed.get('default/right') ?? Number.POSITIVE_INFINITY;
  const isHeld = left === undefined || left >= secondIsThere;
  const refused = events.find((event) => event.kind === 'cycle.failed');
  return [
    {
      passed: isHeld,
      words: isHeld
        ? 'The Pod “left” waited until “right” had a node, too.'
        : refused
          ? 'The Pod “left” timed out before “right” arrived. The scheduler tried it again, and your plugin counted it twice. Use a timeout longer than three seconds.'
          : 'The Pod “left” was bound before “right” had a node. Return Status.wait() from permit.',
      outcome: 'left **waits for right**, and then both Pods are bound.',
    },
    {
      passed: left !== undefined,
      words:
        left !== undefined
          ? 'The Pod “left” is bound.'
          : refused
            ? `The Pod “left” was rejected: ${refused.data.message}`
            : 'The Pod “left” is still waiting. When “right” arrives, call handle.waitingPod(uid)?.allow(name) with the waiting Pod’s uid and your plugin’s name.',
    },
    {
      passed: right !== undefined,
      words:
        right !== undefined
          ? 'The Pod “right” is bound.'
          : left !== undefined
            ? 'The Pod “right” is still waiting, even though both Pods have arrived. For the second Pod, return undefined from permit.'
            : 'The Pod “right” isn’t bound either.',
    },
  ];
}
