import type { Displayable, View } from '../../display/display.ts';
import type { MemberStatus } from './controls.ts';
import type { RaftNode } from './raft-node.ts';

export function statusOf({ raft, applied, state }: RaftNode): MemberStatus {
  const { id, role, term, lead, log } = raft;
  return {
    name: id,
    // A new member has an empty log, and doesn't know that it's a learner until it gets its first snapshot.
    role: log.conf.learners.includes(id) || log.lastIndex === 0 ? 'learner' : role,
    term,
    ...(lead !== undefined && { leader: lead }),
    lastIndex: log.lastIndex,
    synced: log.stable,
    committed: log.committed,
    applied,
    revision: state.store.revision,
  };
}

/** Adds a non-enumerable `view` method to the list, so that `display` shows it as a table. */
export function withTableView(members: MemberStatus[]): MemberStatus[] & Displayable {
  const view = (): View => ({
    kind: 'table',
    columns: [
      { title: 'Member' },
      { title: 'Role' },
      { title: 'Term', align: 'end', note: 'Each election starts a new term' },
      { title: 'Entries', align: 'end', note: 'The number of the last entry in its log' },
      { title: 'Committed', align: 'end', note: 'The last entry that it knows a majority has' },
    ],
    rows: members.map(({ name, role, term, lastIndex, committed }) => [
      { text: name },
      { text: role, tone: role === 'stopped' ? 'bad' : role === 'leader' ? 'good' : 'plain' },
      ...[term, lastIndex, committed].map((number) => ({ text: String(number) })),
    ]),
  });
  return Object.defineProperty(members, 'view', { value: view }) as MemberStatus[] & Displayable;
}
