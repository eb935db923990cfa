import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const gate = 'example.com/warm';

/** Two Pods have the same name. The condition makes the first one Ready, and the second one never gets it. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const versions = events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/web'
      ? [event.data.value as Pod]
      : [],
  );
  const [first, second] = [...new Set(versions.map(({ metadata }) => metadata.uid))];
  const has = (uid: string | undefined, wanted: string): boolean =>
    versions.some(
      ({ metadata, status }) =>
        metadata.uid === uid &&
        status.conditions?.some(({ type, status }) => type === wanted && status === 'True'),
    );
  const warm = has(first, gate);
  const lost = versions.some(
    ({ status: { phase, conditions = [] } }) =>
      phase === 'Running' && !conditions.some(({ type }) => type === 'PodScheduled'),
  );
  const sent = events.some(
    ({ kind, data }) => kind === 'request.sent' && JSON.stringify(data.body ?? '').includes(gate),
  );
  return [
    {
      passed: warm,
      words: warm
        ? 'The first Pod is marked as warm.'
        : sent && !has(first, 'Ready')
          ? 'You sent the condition, but it wasn’t stored. Send it to the Pod’s status subresource.'
          : 'The first Pod isn’t Ready. Its readiness gate is waiting for the condition example.com/warm.',
    },
    {
      passed: warm && !lost && has(first, 'Ready'),
      words: lost
        ? 'Your patch removed the other conditions, because it replaced the whole list.'
        : has(first, 'Ready')
          ? 'The first Pod is Ready, and still has its other conditions.'
          : 'Without the condition, the first Pod isn’t Ready.',
    },
    {
      passed: second !== undefined && !has(second, gate),
      words: has(second, gate)
        ? 'The second Pod was marked as warm, but your request was meant for the first. Both Pods have the same name, so you need another way to tell them apart.'
        : 'The second Pod wasn’t marked as warm.',
      outcome: 'your patch makes the first Pod **Ready**, and leaves the second one alone.',
    },
  ];
}
