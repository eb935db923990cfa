import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The last read is a linearizable one that comes after the writes, while the network is still split. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const read = events
    .filter((event) => event.kind === 'etcd.requested')
    .findLast(({ actor }) => actor === 'program');
  if (read?.data.type !== 'range' || read.data.path !== 'color')
    return [{ passed: false, words: 'The program has to read the color after the last write.' }];
  const { call, serializable } = read.data;
  const member = events
    .filter((event) => event.kind === 'etcd.routed')
    .findLast(({ data }) => data.call === call)?.data.member;
  const isAnswered = events.some(
    ({ kind, data }) => kind === 'etcd.answered' && data.call === call && !data.error,
  );
  const isSplit =
    events.findLast((event) => event.kind === 'etcd.fault')?.data.cuts.includes('etcd-1>etcd-3') ?? false;
  const risk = member === 'etcd-3' ? 'which is out of date' : 'which could be out of date next time';
  return [
    {
      passed: isSplit,
      words: isSplit
        ? 'etcd-3 is still cut off.'
        : "Leave etcd-3 cut off. A client can't repair the network.",
    },
    {
      passed: isAnswered && !serializable,
      words: !isAnswered
        ? 'The read timed out. Ask a member that can reach a majority.'
        : serializable
          ? `${member} answered from its own copy, ${risk}.`
          : `${member} made sure that its copy was up to date before it answered.`,
      outcome: `${member} checks with a majority before it answers, so the read is **up to date**.`,
    },
  ];
}
