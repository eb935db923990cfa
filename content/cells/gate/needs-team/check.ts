import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

/** No Pod is ever stored without a team, and a Pod that has one can still be created and changed. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const labelsOf = (name: string): Readonly<Record<string, string>>[] =>
    events.flatMap((event) =>
      event.kind === 'etcd.put' && event.data.key === `/registry/pods/default/${name}`
        ? [(event.data.value as Pod).metadata.labels ?? {}]
        : [],
    );
  const shop = labelsOf('shop');
  if (!shop.some(({ tier }) => tier))
    return [
      {
        passed: false,
        words: 'The policy is too strict. shop has a team, so you should be able to create it and label it.',
      },
    ];
  const isStrayStored = labelsOf('stray').length > 0;
  const keepsTeam = shop.every(({ team }) => team);
  const warnings = events.filter(
    (event) => event.kind === 'command.finished' && event.data.stderr.startsWith('Warning:'),
  ).length;
  return [
    {
      passed: !isStrayStored,
      words: !isStrayStored
        ? 'stray has no team, and it’s rejected.'
        : warnings > 0
          ? 'stray broke the rule, but it only got a warning. What does the binding say should happen?'
          : 'stray was stored without a warning. The policy doesn’t look at new Pods.',
    },
    {
      passed: keepsTeam,
      words: keepsTeam
        ? 'The Pod shop can’t lose its team label.'
        : warnings > 1
          ? 'Removing shop’s team only got a warning, too.'
          : 'shop lost its team, and the policy wasn’t asked. Which operations does it match?',
      outcome: 'the API server **never stores a Pod without a team**, whether it’s new or changed.',
    },
  ];
}
