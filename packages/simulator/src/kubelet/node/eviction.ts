/**
 * Evicts Pods when the node is low on memory, or when a Pod exceeds its ephemeral storage limit.
 * Source: pkg/kubelet/eviction, 1.36.4, with the default `evictionHard`.
 */
import { canonicalQuantity } from '../../api/canonical-quantities.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { wholePodTotals } from '../../api/pod-totals.ts';
import { quantityValue } from '../../api/quantities.ts';
import type { ContainerStats } from '../../api/types/cri-v1.ts';
import { seconds } from '../../sim/time.ts';
import { containersOf } from '../containers/restart-rules.ts';
import { isCritical } from '../pods/admission.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import { describeExceededStorage, hasTinyStorageLimit } from './storage-limits.ts';

const THRESHOLD = '100Mi';
/** How long the MemoryPressure condition stays after memory recovers (`evictionPressureTransitionPeriod`). */
const TRANSITION_MICROS = seconds(300);

type Stats = readonly DeepReadonly<ContainerStats>[];

/** Returns the periodic check. If memory is low, each check evicts one Pod. */
export function createEvictionCheck(context: WorkerContext): () => Promise<void> {
  let pressureUntil = 0;
  return async () => {
    const { sim, cri, events, node, disk } = context;
    if (cri.refusal) return;
    const { stats } = await cri.poll('ListContainerStats', {});
    const candidates = [...context.workers.values()].filter(
      ({ pod, terminating }) => !terminating && !isCritical(pod),
    );
    for (const worker of candidates) {
      // Even an idle nginx writes a few kilobytes, but the simulator starts a container's program lazily.
      // Reopening the log forces it to start, so that its files count toward the limit.
      if (hasTinyStorageLimit(worker.pod))
        for (const { attributes } of statsOf(worker, stats))
          if (!cri.refusal) await cri.poll('ReopenContainerLog', { containerId: attributes.id });
      const excess = describeExceededStorage(disk, worker.pod, statsOf(worker, stats));
      if (excess) evict(context, worker, excess, false);
    }
    const available = Math.max(0, quantityValue(node.status.capacity?.memory ?? '1Ei') - usage(stats));
    const isShort = stats.length > 0 && available < quantityValue(THRESHOLD);
    if (isShort) pressureUntil = sim.now + TRANSITION_MICROS;
    context.hasMemoryPressure = sim.now < pressureUntil;
    if (!isShort) return;
    events.record(node, 'Warning', 'EvictionThresholdMet', 'Attempting to reclaim memory');
    const [victim] = rankForEviction(candidates, stats);
    if (victim) evict(context, victim, describeMemoryEviction(victim, stats, available), true);
  };
}

function evict({ events }: WorkerContext, worker: Worker, message: string, isDisruption: boolean): void {
  events.record(worker.pod, 'Warning', 'Evicted', message);
  worker.ending = { reason: 'Evicted', message, graceSeconds: 1, isDisruption };
  worker.update('kill');
}

const usage = (stats: Stats): number =>
  stats.reduce((sum, { memory }) => sum + Number(memory.workingSetBytes.value), 0);

const statsOf = ({ uid }: Worker, stats: Stats): Stats =>
  stats.filter(({ attributes }) => attributes.labels['io.kubernetes.pod.uid'] === uid);

/**
 * Sorts Pods for eviction: first those that use more memory than they requested, then by lowest priority, and
 * then by the largest excess.
 */
const rankForEviction = (workers: readonly Worker[], stats: Stats): Worker[] =>
  workers
    .map((worker) => ({
      worker,
      priority: worker.pod.spec.priority ?? 0,
      excess:
        usage(statsOf(worker, stats)) -
        quantityValue(wholePodTotals(worker.pod.spec, 'requests').memory ?? 0),
    }))
    .sort(
      (a, b) => Number(b.excess > 0) - Number(a.excess > 0) || a.priority - b.priority || b.excess - a.excess,
    )
    .map(({ worker }) => worker);

function describeMemoryEviction(worker: Worker, stats: Stats, available: number): string {
  const shown = (bytes: number): string => canonicalQuantity(`${Math.floor(bytes / 1_024)}Ki`);
  const offenders = containersOf(worker.pod).map(({ name, resources }) => {
    const used = usage(statsOf(worker, stats).filter(({ attributes }) => attributes.metadata.name === name));
    const request = resources?.requests?.memory ?? '0';
    return used > quantityValue(request)
      ? `Container ${name} was using ${shown(used)}, request is ${request}, has larger consumption of memory. `
      : '';
  });
  return `The node was low on resource: memory. Threshold quantity: ${THRESHOLD}, available: ${shown(available)}. ${offenders.join('')}`;
}
