/** Follows one request to etcd through the members' logs. */
import type { EventData } from '#engine';

export type MemberState = EventData['raft.state'];

/** A request to etcd that kubectl or the program has caused. */
export interface TrackedEtcdCall extends Readonly<EventData['etcd.requested']> {
  /** The request's position in the Raft log, once a leader has appended it. */
  readonly entry?: { readonly index: number; readonly term: number };
  /** The members that have synced `entry` to disk. */
  readonly disks: readonly string[];
}

/**
 * Whether a request is the API server's read of a namespace's LimitRanges, which can come before storing a
 * Pod.
 */
export const isLimitRangeCheck = ({ type, path }: EventData['etcd.requested']): boolean =>
  type === 'range' && /^\/registry\/limitranges\/[^/]+\/$/.test(path ?? '');

/** Returns a copy of `call`, with `entry` and `disks` updated from one member's log. */
export function applyMemberState(
  call: TrackedEtcdCall,
  { name, tail, synced }: MemberState,
): TrackedEtcdCall {
  const entry = call.entry ?? tail.find((each) => each.call === call.call);
  if (!entry) return call;
  // The trace only has the log's tail. A later entry of the same term proves that the member has `entry`.
  const nearest = tail.find(({ index }) => index >= entry.index);
  const hasEntry =
    nearest?.term === entry.term || (nearest?.index !== entry.index && call.disks.includes(name));
  const disks = [
    ...call.disks.filter((other) => other !== name),
    ...(hasEntry && synced >= entry.index ? [name] : []),
  ];
  return { ...call, entry, disks };
}
