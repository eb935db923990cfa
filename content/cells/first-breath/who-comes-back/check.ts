import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** How often each program was started, by the Pod's name. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const starts = (pod: string): number =>
    events.filter(
      ({ kind, data }) =>
        kind === 'container.state' &&
        data.pod === `default/${pod}` &&
        data.state === 'running' &&
        data.container !== 'pause',
    ).length;
  const expected = (pod: string, again: boolean, good: string, bad: string): CheckResult => {
    const count = starts(pod);
    const passed = again ? count > 1 : count === 1;
    return {
      passed,
      words: count === 0 ? `The Pod ${pod} never ran. Keep all six Pods.` : passed ? good : bad,
    };
  };
  return [
    expected(
      'web-0',
      true,
      'web restarted after exit code 0.',
      "web didn't restart after exit code 0, so the server is down.",
    ),
    expected('web-1', true, 'web restarted after it failed.', "web didn't restart after it failed."),
    expected(
      'copy-0',
      false,
      'copy ran once and succeeded.',
      'copy ran again, even though it had succeeded.',
    ),
    expected('copy-1', true, 'copy was retried after it failed.', "copy failed and wasn't retried."),
    expected(
      'letter-0',
      false,
      'letter ran once and succeeded.',
      'letter ran again after it succeeded, so the mail went out twice.',
    ),
    {
      ...expected(
        'letter-1',
        false,
        "letter didn't run again after it failed.",
        'letter ran again after it failed, so some people may have gotten the mail twice.',
      ),
      outcome:
        'the kubelet **restarts only what it should**: web always, copy after a failure, and letter never.',
    },
  ];
}
