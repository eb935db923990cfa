import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The program has been given its flag and no other, and has run once. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const clock = events
    .flatMap((event) =>
      event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/clock'
        ? [event.data.value as Pod]
        : [],
    )
    .at(-1);
  if (!clock) {
    const words = "The Pod clock wasn't created. kubectl rejected the command and didn't send anything.";
    return [{ passed: false, words }];
  }
  const [container] = clock.spec.containers;
  const argv = [...(container?.command ?? []), ...(container?.args ?? [])];
  const restarts = clock.status?.containerStatuses?.[0]?.restartCount ?? 0;
  const isRight = argv.join('|') === 'date|-u';
  return [
    { passed: isRight, words: isRight ? 'The container runs date -u.' : wrong(argv) },
    {
      passed: restarts === 0,
      words:
        restarts === 0
          ? 'It ran once.'
          : "The container was restarted after date finished. Check the Pod's restart policy.",
      outcome: 'clock runs date -u **exactly once**.',
    },
  ];
}

function wrong(argv: readonly string[]): string {
  if (argv.some((word) => word.startsWith('--restart')))
    return '--restart went to date, because it comes after the two dashes. Put it before them.';
  if (argv.some((word) => word.includes(' ')))
    return "With the quotes, date -u is a single word, and there's no program with that name.";
  return `The container should run date -u, but it runs ${argv.join(' ') || "the image's default program"}.`;
}
