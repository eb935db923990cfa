import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const path = '/api/v1/namespaces/default/configmaps/visits';

/** Five visitors read at the same time, and all are counted. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const puts = events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key === '/registry/configmaps/default/visits' ? [event] : [],
  );
  const { data } = (puts.at(-1)?.data.value ?? {}) as { data?: { count?: string } };
  const firstWrite = puts[1]?.id ?? Number.POSITIVE_INFINITY;
  const received = events.filter((event) => event.kind === 'request.received' && event.data.path === path);
  const readsBefore = received.filter(
    (event) => event.kind === 'request.received' && event.data.verb === 'get' && event.id < firstWrite,
  ).length;
  const refused = events.filter(
    (event) => event.kind === 'response.sent' && (event.data.status === 409 || event.data.status === 422),
  ).length;
  const reads = received.filter(
    (event) => event.kind === 'request.received' && event.data.verb === 'get',
  ).length;
  return [
    {
      passed: readsBefore > 1,
      words:
        readsBefore > 1
          ? `${readsBefore} visitors read the count before anyone changed it.`
          : 'Your visitors arrive one after another. Real visitors don’t wait in line, so have them all arrive at once.',
    },
    {
      passed: data?.count === '5',
      words:
        data?.count === '5'
          ? 'All five visitors were counted.'
          : refused === 0
            ? `Your visitors sent ${received.length - reads} writes, but the count is ${data?.count}. They overwrote each other’s changes. Send the resourceVersion that you read.`
            : reads - 1 > 5 || refused <= 4
              ? `The count is ${data?.count}. ${refused} writes got a 409, and those visitors gave up. Have them try again.`
              : `The count is ${data?.count}. After a 409, visitors sent the same old version again. Read the ConfigMap again before each retry.`,
      outcome: '**all five visitors** are counted, and they didn’t wait in line.',
    },
  ];
}
