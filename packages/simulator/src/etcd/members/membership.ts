/** Validates a request to add, promote or remove an etcd member. Source: etcd server/etcdserver/server.go. */
import type { ConfState } from '../../raft/messages.ts';
import { majorityOf } from '../../raft/quorum.ts';
import { EtcdError } from '../key-value-store.ts';
import type { MemberChange } from '../requests.ts';

/** The share of the leader's Raft log that a learner (a non-voting member) needs before it's promoted. */
const READY_SHARE = 0.9;

interface Peers {
  isConnected(member: string): boolean;
  /** How much of the leader's log the member has, from 0 to 1. */
  shareOfLog(member: string): number;
}

/** Returns the Raft configuration after the change, or an error if the change isn't allowed. */
export function applyMemberChange(
  conf: ConfState,
  { type, member }: MemberChange,
  peers: Peers,
): ConfState | EtcdError {
  const refuse = (reason: string): EtcdError => new EtcdError(`etcdserver: ${reason}`);
  const isLearner = conf.learners.includes(member);
  const exists = isLearner || conf.voters.includes(member);
  const voters = conf.voters.filter((name) => name !== member);
  const learners = conf.learners.filter((name) => name !== member);
  if (type === 'memberAdd') {
    if (exists) return refuse('Peer URLs already exists');
    if (!voters.every(peers.isConnected)) return refuse('unhealthy cluster');
    if (learners.length > 0) return refuse('too many learner members in cluster');
    return { ...conf, learners: [member] };
  }
  if (!exists) return refuse('member not found');
  if (type === 'memberPromote') {
    if (!isLearner) return refuse('can only promote a learner member');
    if (peers.shareOfLog(member) < READY_SHARE)
      return refuse('can only promote a learner member which is in sync with leader');
    return { ...conf, voters: [...voters, member], learners };
  }
  if (voters.length === 0) return refuse('re-configuration failed due to not enough started members');
  if (voters.filter(peers.isConnected).length < majorityOf(voters.length)) return refuse('unhealthy cluster');
  return { ...conf, voters, learners };
}
