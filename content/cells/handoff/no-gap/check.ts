import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The watch starts where the list ended: it misses nothing and repeats nothing. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const sent = events.flatMap((event) =>
    event.kind === 'watch.sent' && event.data.watcher === 'kubernetes-admin'
      ? [{ type: event.data.type, name: event.data.object.metadata?.name ?? '' }]
      : [],
  );
  const added = (name: string): boolean => sent.some((each) => each.type === 'ADDED' && each.name === name);
  const stale = sent.find(({ type, name }) => type === 'DELETED' && name === 'one');
  const again = sent.filter(({ type, name }) => type === 'ADDED' && name !== 'between' && name !== 'later');
  return [
    {
      passed: added('between'),
      words: added('between')
        ? 'Your watch got the ConfigMap “between”, which was created after the list and before the watch.'
        : added('later')
          ? 'Your watch missed the ConfigMap “between”. It was created after your list, but your watch started even later.'
          : 'Your watch missed the ConfigMap “between”, which was created after your list.',
    },
    {
      passed: added('later'),
      words: added('later')
        ? 'Your watch got the ConfigMap “later”.'
        : 'Your watch missed the ConfigMap “later”. Open a watch, and keep it open.',
    },
    {
      passed: again.length === 0,
      words:
        again.length === 0
          ? 'Your watch didn’t repeat anything from the list.'
          : `Your watch repeated ConfigMaps that you had already listed: ${again.map(({ name }) => name).join(', ')}. Start the watch where the list left off.`,
      outcome: 'your watch **starts where the list ended**. It misses nothing and repeats nothing.',
    },
    {
      passed: !stale,
      words: stale
        ? 'Your watch reported that the ConfigMap “one” was deleted, but that happened before your list. You used an item’s resourceVersion, which is older than the list’s.'
        : 'Your watch didn’t report anything from before the list.',
    },
  ];
}
