import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** There are two seats. unlucky gives one back when its binding fails, ann and bea get both, and cat gets none. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const bound = events.flatMap((event) =>
    event.kind === 'pod.bound' ? [event.data.pod.replace('default/', '')] : [],
  );
  const has = (name: string): boolean => bound.includes(name);
  const wasRefused = events.some(
    (event) => event.kind === 'cycle.failed' && event.data.message.includes('no seats left'),
  );
  return [
    {
      passed: has('ann') && has('bea'),
      words:
        has('ann') && has('bea')
          ? 'ann and bea each have a seat.'
          : has('ann')
            ? 'bea didn’t get a seat. ann has one, and the Pod unlucky is still holding the other. Free that seat in unreserve.'
            : 'Not even ann got a seat. Check the condition in your reserve function.',
      outcome: 'unlucky **gives its seat back**, so bea gets one. cat has to wait.',
    },
    {
      passed: !has('unlucky'),
      words: has('unlucky')
        ? 'The Pod unlucky got a node, but it’s supposed to fail. Put the preBind function back the way it was.'
        : 'The Pod unlucky failed in preBind, as planned.',
    },
    {
      passed: !has('cat'),
      words: !has('cat')
        ? 'cat is Pending, because both seats are taken.'
        : wasRefused
          ? 'cat got a third seat. The scheduler also calls unreserve for a rejected Pod, so your plugin freed a seat that the Pod never had.'
          : 'cat got a third seat, because your reserve function never rejected a Pod. Check how it counts the occupied seats.',
    },
  ];
}
