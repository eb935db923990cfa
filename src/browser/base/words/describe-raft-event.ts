/** Describes each trace event of etcd's Raft protocol in one sentence. */
import type { EventData, TraceEvent } from '#engine';
import { formatClusterTime } from '../../../runtime/format-time.ts';

type RaftEvent = TraceEvent<
  'etcd.requested' | 'etcd.routed' | 'etcd.answered' | 'etcd.fault' | 'raft.state' | 'raft.sent'
>;

export function describeRaftEvent({ actor, kind, data }: RaftEvent): string {
  switch (kind) {
    case 'etcd.requested':
      return `${actor === 'program' ? 'Your program' : 'The API server'} sends etcd a ${data.type} request${data.path ? ` for ${data.path}` : ''}`;
    case 'etcd.routed':
      return data.member ? `${data.member} gets the request` : 'The request waits for a leader';
    case 'etcd.answered':
      return data.error ? `The request fails: ${data.error}` : 'etcd answers the request';
    case 'etcd.fault':
      return describeEtcdFault(data);
    case 'raft.state':
      return `${actor} (${data.role}, term ${data.term}) has ${data.lastIndex} entries: ${data.synced} on disk, ${data.committed} committed, ${data.applied} applied`;
    case 'raft.sent':
      return `${actor} sends ${data.type}${data.reject ? ' (rejected)' : ''} to ${data.to}${data.arrivesAt === undefined ? ', but it gets lost' : ''}`;
  }
}

function describeEtcdFault({ fault, members, cuts, slowDisks, flaky }: EventData['etcd.fault']): string {
  const [one = '', other] = members;
  const latency = slowDisks[one];
  switch (fault) {
    case 'crash':
      return `${one} stops`;
    case 'restart':
      return `${one} starts again`;
    case 'partition':
      return 'The network splits';
    case 'cut':
      return cuts.includes(`${other}>${one}`)
        ? `The link between ${one} and ${other} is cut`
        : `Messages from ${one} to ${other} get lost`;
    case 'heal':
      return other ? `The link between ${one} and ${other} works again` : 'The network works again';
    case 'slowDisk':
      return latency
        ? `${one}'s disk takes ${formatClusterTime(latency, { isPrecise: true })} for each write`
        : `${one}'s disk is fast again`;
    case 'flakyNetwork':
      return flaky ? 'The network becomes unreliable' : 'The network is reliable again';
  }
}
