import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const REASON = 'node(s) had two Pods already';

/** Three nodes get two Pods each, and the seventh Pod's event says why it's Pending. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const counts = new Map<string, number>();
  for (const event of events) {
    if (event.kind === 'pod.bound') counts.set(event.data.node, (counts.get(event.data.node) ?? 0) + 1);
  }
  const bound = [...counts.values()].reduce((sum, count) => sum + count, 0);
  const full = [...counts].find(([, count]) => count > 2);
  const failed = events.findLast((event) => event.kind === 'cycle.failed');
  const isError = failed?.data.reason === 'SchedulerError';
  const isTold = !isError && failed?.data.message.includes(`3 ${REASON}`);
  return [
    {
      passed: !full,
      words: full
        ? `${full[0]} has ${full[1]} Pods. Reject any node that already has two.`
        : 'No node has more than two Pods.',
      outcome: 'each node gets **two Pods**, and your filter keeps the seventh one Pending.',
    },
    {
      passed: bound >= 6,
      words:
        bound >= 6
          ? 'Six Pods have a node.'
          : `Only ${bound} Pods have a node, but there’s room for six. Check the condition in your filter function.`,
    },
    {
      passed: isTold === true,
      words: isTold
        ? `The seventh Pod is Pending, and its event says why: ${failed?.data.message}`
        : isError
          ? 'For the seventh Pod, your filter returned an error, as if the scheduler were broken. Use Status.unschedulable.'
          : failed
            ? `The Pending Pod’s event says “${failed.data.message}”. It should say “3 ${REASON}”.`
            : 'The seventh Pod got a node, too.',
    },
  ];
}
