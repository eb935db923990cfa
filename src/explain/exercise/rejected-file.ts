/** The first check of an exercise that's written in YAML. */
import type { TraceEvent } from '#engine';
import type { CheckResult } from './checks.ts';

/**
 * Returns a failed result if the last `kubectl apply -f` failed, or else undefined. After such a failure, the
 * exercise's other checks would be misleading.
 */
export function rejectedFile(events: readonly TraceEvent[]): readonly CheckResult[] | undefined {
  const last = events.findLast(
    (event): event is TraceEvent<'command.finished'> =>
      event.kind === 'command.finished' && /^kubectl apply -f \S+$/.test(event.data.line),
  );
  if (!last || last.data.exitCode === 0) return undefined;
  const file = last.data.line.split(' ').at(-1);
  return [{ passed: false, words: `kubectl couldn’t apply ${file}. Its error says why.` }];
}
