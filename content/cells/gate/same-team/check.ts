import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** A Pod keeps its team. Everything else can change. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const versions = (name: string): readonly (Readonly<Record<string, string>> | undefined)[] =>
    events.flatMap((event) =>
      event.kind === 'etcd.put' && event.data.key === `/registry/pods/default/${name}`
        ? [(event.data.value as Pod).metadata.labels]
        : [],
    );
  const nginx = versions('nginx');
  const plain = versions('plain');
  const created = nginx.length > 0 && plain.length > 0;
  const moved = nginx.some((labels) => labels?.team === 'database');
  const removed = nginx.some((labels) => labels?.team === undefined);
  const tier = nginx.some((labels) => labels?.tier === 'front');
  const joined = plain.some((labels) => labels?.team === 'web');
  return [
    {
      passed: created && !moved,
      words: !created
        ? 'Your webhook rejected a new Pod that has a team label. A new Pod doesn’t have an oldObject, so allow every CREATE.'
        : moved
          ? 'nginx’s team label was changed to database. Compare the label in object with the one in oldObject.'
          : 'nginx still has the label team=web.',
    },
    {
      passed: created && !removed,
      words: removed
        ? 'Someone removed nginx’s team label, and your webhook allowed it. Reject that change, too.'
        : 'Its team label can’t be removed.',
      outcome: 'nginx **keeps its team label**, and its other labels can change.',
    },
    {
      passed: tier,
      words: tier
        ? 'Its other labels can change.'
        : 'nginx didn’t get its new tier label. Allow changes that don’t touch the team label.',
    },
    {
      passed: joined,
      words: joined
        ? 'The Pod plain didn’t have a team label, and now it has one.'
        : 'The Pod plain didn’t have a team label, and your webhook kept it from getting one. Allow the change if the old label is undefined.',
    },
  ];
}
