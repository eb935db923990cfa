/** Well-known Raft and etcd bugs that checker.ts must detect. Each is one edit to a copy of the source. */
import { join } from 'node:path';
import { rolldown } from 'rolldown';
import type { Property } from './invariants.ts';
import type { Implementation } from './trial.ts';

export interface BrokenVersion {
  readonly mistake: string;
  /** The file to edit, relative to packages/simulator/src. */
  readonly file: string;
  readonly edit: readonly [right: string, wrong: string];
  readonly violates: Property;
  /** The first random seed that the test tries, chosen so that it finds the bug quickly. */
  readonly seed: number;
}

export const brokenVersions: readonly BrokenVersion[] = [
  {
    mistake: "counts the replicas of an earlier term's entry",
    file: 'raft/leadership.ts',
    edit: ['if (log.term(index) !== this.#term) return;', ''],
    violates: 'leader completeness',
    seed: 29,
  },
  {
    mistake: 'acknowledges entries before fsync',
    file: 'etcd/members/raft-node.ts',
    edit: [
      'const message of ready.messages)',
      'const message of [...ready.messages, ...ready.messagesAfterSync])',
    ],
    violates: 'leader completeness',
    seed: 9,
  },
  {
    mistake: 'votes twice in a term',
    file: 'raft/raft.ts',
    edit: ['(this.#vote ?? from) === from', 'true'],
    violates: 'election safety',
    seed: 4,
  },
  {
    mistake: 'forgets its vote in a restart',
    file: 'raft/raft.ts',
    edit: ['this.#vote = persisted.hardState.vote;', ''],
    violates: 'election safety',
    seed: 99,
  },
  {
    mistake: 'reads with a lease that has expired',
    file: 'raft/leadership.ts',
    edit: ['electionTick - LEASE_MARGIN_TICKS', '3 * electionTick'],
    violates: 'linearizability',
    seed: 234,
  },
  {
    mistake: 'skips the log-match check',
    file: 'raft/raft.ts',
    edit: ['!log.has(prev)', 'prev.index > log.lastIndex'],
    violates: 'log matching',
    seed: 3,
  },
  {
    mistake: 'votes for the longer log instead of the newer one',
    file: 'raft/log.ts',
    edit: ['other.term > term || (other.term === term && other.index >= index)', 'other.index >= index'],
    violates: 'leader completeness',
    seed: 29,
  },
  {
    mistake: "commits a follower's entries that haven't been compared",
    file: 'raft/leadership.ts',
    edit: ['Math.min(progress.match, this.#log.committed)', 'this.#log.committed'],
    violates: 'state machine safety',
    seed: 7,
  },
  {
    mistake: 'reads without asking a majority',
    file: 'raft/leadership.ts',
    edit: ['round <= confirmed', 'true'],
    violates: 'linearizability',
    seed: 234,
  },
  {
    mistake: 'reads before it has applied the read index',
    file: 'etcd/members/server.ts',
    edit: ['index <= applied', 'index < Infinity'],
    violates: 'linearizability',
    seed: 20,
  },
  {
    mistake: 'takes half of the members for a majority',
    file: 'raft/quorum.ts',
    edit: ['Math.floor(voters / 2) + 1', 'Math.ceil(voters / 2)'],
    violates: 'leader completeness',
    seed: 53,
  },
  {
    mistake: "keeps its own keys when it gets a leader's snapshot",
    file: 'etcd/members/raft-node.ts',
    edit: ['if (snapshot) {\n      this.state = snapshot.state.copy();', 'if (snapshot) {'],
    violates: 'state machine safety',
    seed: 15,
  },
  {
    mistake: 'leaves a torn tail in the log',
    file: 'etcd/members/wal.ts',
    edit: ['this.#disk.truncate(length);', ''],
    violates: 'no panic',
    seed: 3,
  },
  {
    mistake: 'repeats a write that may have been stored',
    file: 'etcd/members/client.ts',
    edit: ["type !== 'range' && type !== 'leaseKeepAlive'", "type !== 'range' && type !== 'txn'"],
    violates: 'linearizability',
    seed: 47,
  },
  {
    mistake: "resumes a watch at the new member's revision",
    file: 'etcd/members/client.ts',
    edit: ['revision: watcher.revision,', 'revision: server.node.state.store.revision,'],
    violates: 'watch without gaps',
    seed: 2,
  },
];

/** Bundles the implementation with the mistake in it, in memory. */
export async function buildBrokenVersion({
  file,
  edit: [right, wrong],
}: BrokenVersion): Promise<Implementation> {
  let matchCount = 0;
  const transform = (code: string, id: string): string | undefined => {
    if (!id.replaceAll('\\', '/').endsWith(`packages/simulator/src/${file}`)) return undefined;
    matchCount = code.split(right).length - 1;
    return code.replace(right, wrong);
  };
  const bundle = await rolldown({
    input: join(import.meta.dirname, 'implementation.ts'),
    plugins: [{ name: 'mistake', transform }],
  });
  const { output } = await bundle.generate({ format: 'iife', name: 'implementation' });
  await bundle.close();
  if (matchCount !== 1)
    throw new Error(`Expected \`${right}\` once in ${file}, but it's there ${matchCount} times.`);
  return new Function(`${output[0].code}; return implementation;`)();
}
