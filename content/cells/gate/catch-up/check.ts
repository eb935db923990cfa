import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** etcd-3 was back and had the writes that it had missed when etcd-2 stopped. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const states = events.filter((event) => event.kind === 'raft.state').map(({ data }) => data);
  const stopOf = (member: string): number =>
    states.findIndex(({ name, role }) => name === member && role === 'stopped');
  if (stopOf('etcd-3') < 0 || stopOf('etcd-2') < stopOf('etcd-3'))
    return [
      {
        passed: false,
        words: 'Both members have to be stopped for the update. Stop etcd-3 first, and etcd-2 later.',
      },
    ];
  const before = states.slice(0, stopOf('etcd-2'));
  const third = before.findLast(({ name }) => name === 'etcd-3');
  if (!third || third.role === 'stopped')
    return [
      { passed: false, words: 'etcd-2 and etcd-3 were down at the same time, so there was no majority.' },
    ];
  const missedUpTo = Math.max(
    ...before.flatMap(({ tail }) => tail.filter(({ path }) => path === 'count').map(({ index }) => index)),
  );
  if (missedUpTo < 0)
    return [
      { passed: false, words: 'etcd-3 had nothing to catch up on. Put back the loop that writes count.' },
    ];
  const behind = missedUpTo - third.synced;
  return [
    {
      passed: behind <= 0,
      words:
        behind > 0
          ? `When etcd-2 stopped, etcd-3 was still missing ${behind} of the writes.`
          : 'etcd-3 had caught up when etcd-2 stopped.',
      outcome: 'etcd-3 has **caught up** before etcd-2 stops.',
    },
  ];
}
