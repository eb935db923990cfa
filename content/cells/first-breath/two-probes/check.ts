import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

const isReady = (pod: Pod | undefined): boolean =>
  pod?.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;

const restarts = (pod: Pod | undefined): number => pod?.status.containerStatuses?.[0]?.restartCount ?? 0;

/** The shop waits for its database without a restart, and is restarted when it hangs. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  /** The Pod just before a command changed the shop's pages, or at the end of the run. */
  const podBefore = (command?: string): Pod | undefined => {
    const at = events.findIndex(
      (event) => event.kind === 'command.started' && command && event.data.line.includes(command),
    );
    return events
      .slice(0, at < 0 ? undefined : at)
      .findLast(
        (event): event is TraceEvent<'etcd.put'> =>
          event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/shop',
      )?.data.value as Pod | undefined;
  };
  const healthy = podBefore('rm /tmp/database');
  const withoutDatabase = podBefore('touch /tmp/database');
  const recovered = podBefore('rm /tmp/alive');
  if (!isReady(healthy) || restarts(healthy) > 0)
    return [
      {
        passed: false,
        words:
          'The Pod shop should be ready after 20 seconds, when nothing is wrong yet. Check each probe’s path and port.',
      },
    ];
  if (restarts(recovered) > 0)
    return [
      {
        passed: false,
        words: 'The kubelet restarted the shop because the database was down. A restart can’t fix that.',
      },
    ];
  const waits = !isReady(withoutDatabase) && isReady(recovered);
  const isRestarted = restarts(podBefore()) > 0;
  return [
    {
      passed: waits,
      words: waits
        ? 'Without its database, the shop isn’t ready, and it keeps running.'
        : 'The shop should be ready only while it can reach the database. Which probe decides that?',
    },
    {
      passed: isRestarted,
      words: isRestarted
        ? 'When the shop hangs, the kubelet restarts it.'
        : 'The shop hangs, and the kubelet doesn’t restart it. Which probe causes a restart?',
      outcome: 'the shop waits for its database, and it’s **restarted only when it hangs**.',
    },
  ];
}
