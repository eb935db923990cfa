/** Discards old history, so that a cluster can run for weeks without running out of memory. */
import type { ApiServer } from '../../apiserver/api-server.ts';
import type { Etcd } from '../../etcd/etcd.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { seconds } from '../../sim/time.ts';
import type { SavedState } from './saved-state.ts';

/** kube-apiserver's --etcd-compaction-interval. */
const COMPACTION_PERIOD = seconds(300);
/** Our etcd keeps its history in memory, so it's compacted early after this many writes. */
const COMPACTION_WRITES = 10_000;
/**
 * The most request counters to keep for /metrics. Even a request for a nonexistent resource adds a counter.
 */
const COUNTERS_MAX = 10_000;

/** Regularly compacts etcd up to the previous round's revision, and drops the recorded requests. */
export async function compactPeriodically({ sim, requestTotals }: ApiServer, etcd: Etcd): Promise<never> {
  let last = { revision: etcd.revision, at: sim.now };
  for (;;) {
    await sim.sleep('1s');
    sim.injections.length = 0;
    if (requestTotals.size > COUNTERS_MAX) requestTotals.clear();
    if (sim.now - last.at < COMPACTION_PERIOD && etcd.revision - last.revision < COMPACTION_WRITES) continue;
    if (last.revision > etcd.compactedRevision) await etcd.compact(last.revision);
    last = { revision: etcd.revision, at: sim.now };
  }
}

/**
 * Deletes the Events from a saved state after an hour, unless they've changed. Their etcd leases aren't
 * saved, so they wouldn't expire otherwise. As in a real etcd, a restart resets their time to live.
 */
export async function expireSavedEvents(sim: Simulation, etcd: Etcd, { writes }: SavedState): Promise<void> {
  await sim.sleep('1h');
  for (const { key, revision } of writes)
    if (key.startsWith('/registry/events/'))
      await etcd.txn({
        compare: [{ key, target: 'mod', result: '=', value: revision }],
        success: [{ type: 'delete', key }],
      });
}
