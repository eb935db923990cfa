/**
 * Reads a Pod's first write from the trace: which etcd members saved it, when, and the API server's answer.
 */

import { majorityOf } from '@one-pod/simulator/internal/raft/quorum.ts';
import type { TraceEvent } from '#engine';
import {
  podCreates,
  podCreationEventsOf,
  podsOf,
  requestBehind,
} from '../../../../../explain/questions/requests.ts';
import { nameOf, ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import {
  applyMemberState,
  isLimitRangeCheck,
  type MemberState,
  type TrackedEtcdCall,
} from './tracked-call.ts';

/** An etcd member's part in the write. Times are in microseconds since the API server first called etcd. */
export interface EtcdMemberFacts {
  readonly name: string;
  /** Whether the member was stopped when the write began. */
  readonly isStopped: boolean;
  readonly isLearner: boolean;
  /** Whether a network fault blocks the leader's messages to this member. */
  readonly isCutOff: boolean;
  readonly backAt?: number;
  readonly savedAt?: number;
  /** Whether the member saved the Pod, but a new leader then overwrote the entry. */
  readonly hasLostIt: boolean;
}

/** A change of leader: either the leader stepped down, or a member won an election. */
interface LeaderChange {
  readonly at: number;
  /** Undefined while etcd has no leader. */
  readonly leader: string | undefined;
}

export interface Facts {
  readonly pod: string;
  readonly members: readonly EtcdMemberFacts[];
  readonly majority: number;
  /** The member that appended the Pod to the Raft log. */
  readonly leader?: string;
  /** Each change of leader after the Pod was put into the log. */
  readonly leaderChanges: readonly LeaderChange[];
  /** Whether the request got stuck reading the LimitRanges, before it could write the Pod. */
  readonly isStuckInRead: boolean;
  readonly storedAt?: number;
  /**
   * The number of voters that still run at the end, and their total. Only set if etcd has lost its majority.
   */
  readonly minority?: { readonly running: number; readonly voters: number };
  /** The members that went down after the Pod was stored, and who leads at the end. Undefined if neither changed. */
  readonly afterward?: { readonly stopped: readonly string[]; readonly leader: string | undefined };
  readonly answer?: { readonly at: number; readonly error?: string };
}

export const read = (run: Run, pod: string): Facts | undefined =>
  podCreates(run)
    .filter((create) => create.pod === pod)
    .map(({ request }) => readRequest(run, pod, request))
    .findLast(Boolean);

/** Returns the voting members that saved the Pod, in the order in which they saved it. */
export const votersWithCopy = ({ members }: Facts): EtcdMemberFacts[] =>
  members
    .filter(({ savedAt, isLearner }) => savedAt !== undefined && !isLearner)
    .sort((a, b) => (a.savedAt ?? 0) - (b.savedAt ?? 0));

/** Returns the member that leads at a time, in microseconds since the API server first called etcd. */
export const leaderAt = (facts: Facts, micros: number): string | undefined =>
  (facts.leaderChanges.findLast(({ at }) => at <= micros) ?? facts).leader;

function readRequest(run: Run, pod: string, request: number): Facts | undefined {
  const events = ofRequest(run, request);
  const belongsToRequest = (event: TraceEvent): boolean => requestBehind(run, event) === request;
  const [response] = ofKind(events, 'response.sent');
  const put = writesOf(run, pod).find(belongsToRequest);
  const calls = ofKind(run.events, 'etcd.requested').filter(
    (call) =>
      (isLimitRangeCheck(call.data) || call.data.path === `/registry/pods/${pod}`) && belongsToRequest(call),
  );
  const write = calls.find(({ data }) => data.type === 'txn');
  // A dry run and a rejected Pod don't write anything.
  if (!put && (calls.length === 0 || (response && response.data.status < 500))) return undefined;
  const first = calls[0] ?? events.findLast(({ id }) => id < (put?.id ?? 0));
  const last = write ?? calls.at(-1);
  const outcome = ofKind(run.events, 'etcd.answered').find(({ data }) => data.call === last?.data.call);
  if (!first || (!write && outcome && !outcome.data.error)) return undefined;

  const error = response && response.data.status >= 500 && (response.data.message ?? 'an error');
  const common = {
    pod: nameOf(pod),
    isStuckInRead: !put && !write,
    ...(put && { storedAt: put.at - first.at }),
    ...(response && { answer: { at: response.at - first.at, ...(error && { error }) } }),
  };
  if (last)
    return {
      ...common,
      ...readMembers(run, first, last, put),
      ...minorityIn(run),
      ...(put && changesAfter(run, put)),
    };
  const name = put?.actor ?? '';
  const alone = { name, isStopped: false, isLearner: false, isCutOff: false, hasLostIt: false };
  return {
    ...common,
    members: [{ ...alone, savedAt: common.storedAt ?? 0 }],
    majority: 1,
    leader: name,
    leaderChanges: [],
  };
}

const lastStatesIn = (events: readonly TraceEvent[]): Map<string, MemberState> =>
  new Map(ofKind(events, 'raft.state').map(({ data }) => [data.name, data]));

const leaderOf = (states: ReadonlyMap<string, MemberState>): string | undefined =>
  [...states.values()].filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term)[0]?.name;

function changesAfter({ events }: Run, put: TraceEvent): Pick<Facts, 'afterward'> {
  const [before, last] = [lastStatesIn(events.slice(0, put.id)), lastStatesIn(events)];
  const stopped = [...last.keys()].filter(
    (name) => last.get(name)?.role === 'stopped' && before.get(name)?.role !== 'stopped',
  );
  const leader = leaderOf(last);
  return stopped.length > 0 || leader !== leaderOf(before) ? { afterward: { stopped, leader } } : {};
}

function minorityIn(run: Run): Pick<Facts, 'minority'> {
  const last = lastStatesIn(run.events);
  const voters = [...last.values()].toSorted((a, b) => b.committed - a.committed)[0]?.conf.voters ?? [];
  const running = voters.filter((name) => last.get(name)?.role !== 'stopped').length;
  return running < majorityOf(voters.length) ? { minority: { running, voters: voters.length } } : {};
}

function readMembers(
  run: Run,
  first: TraceEvent,
  call: TraceEvent<'etcd.requested'>,
  put: TraceEvent | undefined,
): Pick<Facts, 'members' | 'majority' | 'leader' | 'leaderChanges'> {
  const states = ofKind(run.events, 'raft.state');
  const before = new Map<string, MemberState>();
  const latest = new Map<string, MemberState>();
  const leaderChanges: LeaderChange[] = [];
  const backAt = new Map<string, number>();
  const savedAt = new Map<string, number>();
  let progress: TrackedEtcdCall = { ...call.data, disks: [] };
  let leader: string | undefined;
  for (const { id, at, data } of states) {
    const { name, role, synced, committed } = data;
    const previousLeader = leaderOf(latest);
    latest.set(name, data);
    if (leader && leaderOf(latest) !== previousLeader)
      leaderChanges.push({ at: at - first.at, leader: leaderOf(latest) });
    if (id < first.id) {
      before.set(name, data);
      continue;
    }
    if (role !== 'stopped' && !backAt.has(name)) backAt.set(name, at - first.at);
    progress = applyMemberState(progress, data);
    if (!progress.entry) continue;
    leader ??= name;
    const hasCaughtUp = put && Math.min(synced, committed) >= progress.entry.index;
    if ((progress.disks.includes(name) || hasCaughtUp) && !savedAt.has(name))
      savedAt.set(name, at - first.at);
  }

  const known = [...before.values()].filter(({ role }) => role !== 'removed');
  const voters = known.toSorted((a, b) => b.committed - a.committed)[0]?.conf.voters ?? [];
  const cuts = ofKind(run.events, 'etcd.fault').findLast(({ id }) => id < call.id)?.data.cuts ?? [];
  const members = known.map(({ name, role }): EtcdMemberFacts => {
    const [saved, back] = [savedAt.get(name), role === 'stopped' ? backAt.get(name) : undefined];
    return {
      name,
      isStopped: role === 'stopped',
      isLearner: !voters.includes(name),
      isCutOff: cuts.includes(`${leader}>${name}`),
      hasLostIt: saved !== undefined && !put && !progress.disks.includes(name),
      ...(saved !== undefined && { savedAt: saved }),
      ...(back !== undefined && { backAt: back }),
    };
  });
  return { members, majority: majorityOf(voters.length), leaderChanges, ...(leader && { leader }) };
}

/** The run's Pods, without those that only had a dry run. */
export const subjects = (run: Run): string[] =>
  podsOf(run).filter(
    (pod) =>
      writesOf(run, pod).length > 0 ||
      ofKind(podCreationEventsOf(run, pod), 'response.sent')[0]?.data.status !== 201,
  );
