import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The program's watch gets the Pods of team web that have a node, and no others. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const sent = events.flatMap((event) =>
    event.kind === 'watch.sent' && event.data.watcher === 'kubernetes-admin'
      ? [event.data.object as unknown as Pod]
      : [],
  );
  const heardOf = new Set(sent.map(({ metadata }) => metadata.name));
  const missing = ['shop', 'cart'].filter((name) => !heardOf.has(name));
  const withoutNode = sent.find(({ spec }) => !spec.nodeName);
  const hearsOthers = heardOf.has('ledger');
  return [
    {
      passed: missing.length === 0,
      words:
        missing.length === 0
          ? 'shop and cart have a node, and your watch got both.'
          : heardOf.size === 0
            ? 'Your watch didn’t get any Pods. Open it before the Pods are created.'
            : `Your watch didn’t get ${missing.join(' and ')}, which can be on any node. Don’t name a node in the selector.`,
    },
    {
      passed: !hearsOthers,
      words: hearsOthers
        ? 'Your watch also got ledger, which has the label team=books. Use a labelSelector.'
        : 'Your watch didn’t get any Pods from other teams.',
    },
    {
      passed: !withoutNode,
      words: withoutNode
        ? `Your watch got ${withoutNode.metadata.name} before it had a node. ${hearsOthers ? 'A selector can prevent that, too' : 'Add a fieldSelector'}.`
        : 'Every Pod that your watch got had a node.',
      outcome: 'your watch gets **only the web team’s Pods**, and only once they have a node.',
    },
  ];
}
