/** Fails a Pod when its `activeDeadlineSeconds` have passed. Source: pkg/kubelet/active_deadline.go, 1.36.4. */
import { EPOCH_SECONDS, micros, parseRfc3339, rfc3339, seconds } from '../../sim/time.ts';
import type { PodFailure, WorkerContext } from '../worker-context.ts';
import type { ManagedPod } from './managed-pod.ts';

export const DEADLINE_EXCEEDED: PodFailure = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

/**
 * Marks the Pod to fail with DeadlineExceeded if `activeDeadlineSeconds` have passed since its `startTime`.
 * Otherwise, sets a timer to check again when the time is up.
 */
export function checkActiveDeadline({ sim, statuses }: WorkerContext, worker: ManagedPod): void {
  const span = worker.pod.spec.activeDeadlineSeconds;
  if (span === undefined) return;
  const { startTime = rfc3339(sim.now) } = statuses.get(worker.pod);
  const left = seconds((parseRfc3339(startTime) ?? 0) - EPOCH_SECONDS + span) - sim.now;
  worker.cancelDeadline?.();
  if (left <= 0) worker.ending ??= DEADLINE_EXCEEDED;
  else worker.cancelDeadline = sim.after(micros(left), () => worker.update('sync'));
}
