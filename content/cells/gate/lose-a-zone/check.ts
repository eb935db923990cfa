import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** Each member has been down during a command, and every command worked. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const isRunning = new Map<string, boolean>();
  const tested = new Set<string>();
  let left: string[] | undefined;
  for (const { kind, data } of events) {
    if (kind === 'raft.state') isRunning.set(data.name, data.role !== 'stopped');
    if (kind !== 'command.finished') continue;
    for (const [name, runs] of isRunning) if (!runs) tested.add(name);
    if (data.exitCode !== 0) left ??= [...isRunning.keys()].filter((name) => isRunning.get(name));
  }
  const { size } = isRunning;
  const allTested = size > 0 && tested.size === size;
  return [
    {
      passed: allTested,
      words: allTested
        ? 'You tested an outage in every zone.'
        : 'Some members were never down during a command. Test an outage in every zone.',
    },
    {
      passed: !left,
      words: left
        ? `A command failed with ${left.length} of ${size} members running. A write needs a majority, which is ${Math.floor(size / 2) + 1}.`
        : 'Every command worked.',
      outcome: 'etcd **keeps its majority** in every outage.',
    },
  ];
}
