/** The settings of etcd's members. The defaults are those of etcd 3.6. */
import { type Micros, millis, seconds } from '../../sim/time.ts';

/** How to run etcd: `new Cluster({ etcd: { members: 3 } })`. */
export interface EtcdOptions {
  /** The number of members, from 1 to 7. They're called etcd-1, etcd-2 and so on, and etcd-1 is the first leader. */
  readonly members?: number;
  /** A member saves a snapshot after this many entries. The default is 10,000. */
  readonly snapshotCount?: number;
  /** How many entries a member keeps after a snapshot, so that others can catch up. The default is 5,000. */
  readonly snapshotCatchUpEntries?: number;
  /** How many entries fit into one message. The default is 512. */
  readonly maxEntriesPerMsg?: number;
  /** How many messages with entries a member may leave unanswered. The default is 512. */
  readonly maxInflightMsgs?: number;
  /**
   * With `ReadOnlySafe`, the default, the leader checks with a majority before each read. With `ReadOnlyLeaseBased`, it
   * relies on recent heartbeats. etcd's Raft library offers both, but etcd itself only uses the first.
   */
  readonly readOnlyOption?: 'ReadOnlySafe' | 'ReadOnlyLeaseBased';
}

export type EtcdSettings = Required<EtcdOptions>;

export const MEMBERS_MAX = 7;
/** The length of a Raft tick (`--heartbeat-interval`). */
export const TICK: Micros = millis(100);
/** The election timeout (`--election-timeout`), in ticks. */
export const ELECTION_TICKS = 10;
/**
 * How long a member works on a request: 5 seconds plus two election timeouts. Source: etcd
 * server/config/config.go, `ReqTimeout`.
 */
export const REQUEST_TIMEOUT: Micros = seconds(7);

const defaults: EtcdSettings = {
  members: 1,
  snapshotCount: 10_000,
  snapshotCatchUpEntries: 5_000,
  maxEntriesPerMsg: 512,
  maxInflightMsgs: 512,
  readOnlyOption: 'ReadOnlySafe',
};

/** Fills in the defaults and validates the options. Throws an Error that names an invalid option. */
export function resolveEtcdSettings(options: EtcdOptions = {}): EtcdSettings {
  const settings = { ...defaults, ...options };
  const { readOnlyOption, ...counts } = settings;
  for (const [name, count] of Object.entries(counts)) {
    const max = name === 'members' ? MEMBERS_MAX : 1_000_000;
    if (!Number.isInteger(count) || count < 1 || count > max)
      throw new Error(
        `etcd.${name} must be a whole number from 1 to ${max}, but it's ${JSON.stringify(count)}.`,
      );
  }
  if (readOnlyOption !== 'ReadOnlySafe' && readOnlyOption !== 'ReadOnlyLeaseBased')
    throw new Error("etcd.readOnlyOption must be 'ReadOnlySafe' or 'ReadOnlyLeaseBased'.");
  return settings;
}
