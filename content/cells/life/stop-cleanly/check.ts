import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

const KEY = '/registry/pods/default/worker';
const SECONDS_MAX = 10;

const failed = (words: string): CheckResult[] => [{ passed: false, words }];

/** What the stop signal did, what the worker left in its termination log, and how long the Pod stayed. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const versions = events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key === KEY
      ? [{ at: event.at, pod: event.data.value as Pod }]
      : [],
  );
  const marked = versions.find(({ pod }) => pod.metadata.deletionTimestamp);
  const gone = events.find((event) => event.kind === 'etcd.deleted' && event.data.key === KEY);
  if (!marked || !gone) return failed('The Pod worker is still there at the end of the run.');
  const end = versions.at(-1)?.pod.status.containerStatuses?.[0]?.state?.terminated;
  if (!end) return failed("The Pod was removed before its container had stopped. Don't force the deletion.");

  const [stop, kill] = events.filter(
    (event): event is TraceEvent<'container.signaled'> =>
      event.kind === 'container.signaled' && event.data.pod === 'default/worker',
  );
  if (stop && kill) {
    const after = `SIGKILL ended the container after ${Math.round((kill.at - marked.at) / 1e6)} s`;
    return failed(
      stop.data.effect === 'dropped'
        ? `PID 1 has no handler, so Linux dropped ${stop.data.signal}, and ${after}. Which script is PID 1?`
        : `PID 1 has a handler, but ${after}. What was the shell waiting for?`,
    );
  }
  if (!end.message?.includes('saved'))
    return failed(
      'The container ended before the worker had saved. When PID 1 exits, Linux kills the others.',
    );

  const seconds = Math.round((gone.at - marked.at) / 1e6);
  return [
    {
      passed: end.exitCode === 0,
      words: `The worker saved, and the container's exit code is ${end.exitCode}.`,
    },
    {
      passed: seconds < SECONDS_MAX,
      words: `Deleting took ${seconds} s${seconds < SECONDS_MAX ? '' : `, and it should take less than ${SECONDS_MAX}`}.`,
      outcome: `the worker **saves its work and exits**, and the Pod is gone after ${seconds} seconds.`,
    },
  ];
}
