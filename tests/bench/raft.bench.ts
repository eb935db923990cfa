/**
 * Measures how fast three etcd members commit, how time and memory grow with the log, and how many random
 * fault schedules the Raft tests check per second.
 */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { resolveEtcdSettings } from '@one-pod/simulator/internal/etcd/members/settings.ts';
import { ManualClock } from '@one-pod/simulator/internal/tests/etcd/manual-clock.ts';
import { seconds } from '@one-pod/simulator/sim/time.ts';
import { findFailures, seeds } from '../engine/etcd/checker/checker.ts';
import * as implementation from '../engine/etcd/checker/implementation.ts';
import type { Bench, Measures } from './bench.ts';

const WRITERS = 16;
const KEYS = 1_000;
const SCHEDULES = 200;

export const bench: Bench = {
  name: 'raft',
  async run() {
    const measures: Measures = {};
    commit(10_000); // Warms up the JIT.
    for (const entries of [10_000, 30_000, 100_000]) {
      const { ms, bytes } = commit(entries);
      measures[`${entries} entries: ms`] = Math.round(ms);
      measures[`${entries} entries: heap MB`] = Math.round(bytes / 1e5) / 10;
      measures[`${entries} entries: committed per second`] = Math.round((entries * 1_000) / ms);
    }
    const start = performance.now();
    const [failure] = findFailures(implementation, seeds(1, SCHEDULES));
    if (failure) throw failure.violation;
    return {
      ...measures,
      'schedules per second': Math.round((SCHEDULES * 1_000) / (performance.now() - start)),
    };
  },
};

/** Measures `entries` writes through the client, the network, and each member's write-ahead log and store. */
function commit(entries: number): { readonly ms: number; readonly bytes: number } {
  const before = liveBytes();
  const start = performance.now();
  const clock = new ManualClock();
  const cluster = new implementation.EtcdCluster({
    clock,
    seed: 1,
    settings: resolveEtcdSettings({ members: 3 }),
  });
  const client = new implementation.EtcdClient(cluster);
  let [sent, answered] = [0, 0];
  const write = (): void => {
    const success = [{ type: 'put', key: `key-${sent % KEYS}`, value: `value-${sent++}` }] as const;
    client.call({ type: 'txn', transaction: { success } }, { timeout: seconds(5) }, () => {
      answered++;
      if (sent < entries) write();
    });
  };
  for (let writer = 0; writer < WRITERS; writer++) write();
  clock.runUntil(Infinity, () => answered === entries);
  const ms = performance.now() - start;
  const bytes = liveBytes() - before;
  if (cluster.leader?.server?.node.state.store.revision !== entries + 1)
    throw new Error('Some writes have failed.');
  return { ms, bytes };
}

function liveBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc')();
  return process.memoryUsage().heapUsed;
}
