import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The first Pod finds an empty queue. Then come the urgent Pods and then the calm ones, each group in order of arrival. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const order = events.flatMap((event) =>
    event.kind === 'cycle.started' ? [event.data.pod.replace('default/', '')] : [],
  );
  const queued = order.slice(1);
  const urgent = queued.filter((name) => name.startsWith('urgent'));
  const calm = queued.filter((name) => name.startsWith('calm'));
  const isFirst = queued.slice(0, urgent.length).every((name) => name.startsWith('urgent'));
  const inOrder = (names: readonly string[]): boolean => names.join() === [...names].sort().join();
  return [
    {
      passed: urgent.length === 3 && calm.length === 5,
      words:
        urgent.length === 3 && calm.length === 5
          ? 'The scheduler tried all nine Pods.'
          : `The scheduler tried only ${order.length} of the nine Pods. Check that the program still creates nine.`,
    },
    {
      passed: isFirst,
      words: isFirst
        ? 'The urgent Pods went first.'
        : queued.at(-1)?.startsWith('urgent')
          ? `${queued.at(-1)} went last. Your less function has it backward: it should return true if Pod a goes before Pod b.`
          : `After the first Pod, the scheduler tried ${queued[0]}, even though urgent Pods were waiting.`,
      outcome: '**the three urgent Pods** leave the queue before the five others.',
    },
    {
      passed: inOrder(urgent) && inOrder(calm),
      words:
        inOrder(urgent) && inOrder(calm)
          ? 'Within each group, the Pods went in the order they arrived.'
          : isFirst && calm.join() === [...calm].sort().reverse().join()
            ? `The non-urgent Pods went in reverse order: ${calm.join(', ')}. An earlier Pod has a smaller timestamp.`
            : `The non-urgent Pods went in this order: ${calm.join(', ')}. If two Pods are equally urgent, compare their timestamps.`,
    },
  ];
}
