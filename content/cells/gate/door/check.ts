import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** When the door changes, in seconds after the first report. */
const CHANGES = [
  { state: 'shut', second: 2 },
  { state: 'open', second: 5 },
];

/** Each change of the door is stored within a second, and nothing else is. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const puts = events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key === '/registry/configmaps/default/door' ? [event] : [],
  );
  const created = puts[0]?.at ?? 0;
  const states = puts.map(({ data }) => (data.value as { data?: { state?: string } }).data?.state);
  const late = CHANGES.map(({ state, second }) => {
    const at = puts.find(
      (put, index) => index > 0 && states[index] === state && put.at >= created + second * 1e6,
    );
    return { state, second, by: at ? (at.at - created) / 1e6 - second : Number.POSITIVE_INFINITY };
  }).find(({ by }) => by > 1);
  const needless = puts.filter((_, index) => index > 0 && states[index] === states[index - 1]).length;
  return [
    {
      passed: !late,
      words: !late
        ? 'Each change was stored within a second.'
        : Number.isFinite(late.by)
          ? `The door changed to “${late.state}” at ${late.second} s, but the change was stored ${late.by.toFixed(1)} s later. Keep checking every second.`
          : `The door changed to “${late.state}” at ${late.second} s, but the change was never stored.`,
    },
    {
      passed: needless === 0,
      words:
        needless === 0
          ? `After the first version, only ${puts.length - 1} more were stored.`
          : `${needless} of ${puts.length - 1} new versions say nothing new about the door. Each one is also sent to every program that watches the door.`,
      outcome: 'etcd stores a new version **only when the door moves**.',
    },
  ];
}
