/**
 * CrashLoopBackOff: a container that keeps exiting waits longer before each restart.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_manager.go (`doBackOff`), 1.36.4.
 */

import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../../sim/step.ts';
import { formatDuration, type Micros, micros, seconds } from '../../sim/time.ts';
import { containersNamed, type RuntimeStatus, timeOf } from '../status/status.ts';
import type { WorkerContext } from '../worker-context.ts';
import { StartError } from './start-error.ts';

const BACKOFF_MICROS = seconds(10);
const BACKOFF_MICROS_MAX = seconds(300);
/** If a container runs for this long, its back-off is reset. */
const RESET_AFTER_MICROS = seconds(600);

/** For each container: the delay after its next crash (`span`), and the time of its last restart. */
export type CrashBackOff = Map<string, { readonly span: Micros; readonly restarted: Micros }>;

/** Throws if it's too early to restart a container. The delays are 0, 10, 20, 40, … seconds, up to 300. */
export function checkCrashBackOff(
  { sim, events }: WorkerContext,
  pod: ReadonlyPod,
  { name, image, resources }: ReadonlyContainer,
  runtime: RuntimeStatus,
  backOff: CrashBackOff,
): void {
  const finishedAt = containersNamed(runtime, name).findLast((status) => status.finishedAt)?.finishedAt;
  if (!finishedAt) return;
  const ended = timeOf(finishedAt);
  // If this key changes, the back-off starts over.
  const key = JSON.stringify([name, image, resources]);
  const last = backOff.get(key);
  const span = last && ended - last.restarted <= RESET_AFTER_MICROS ? last.span : micros(0);
  if (sim.now >= ended + span) {
    const next = Math.min(span * 2 || BACKOFF_MICROS, BACKOFF_MICROS_MAX);
    backOff.set(key, { span: micros(next), restarted: sim.now });
    return;
  }
  const podRef = `${pod.metadata.name}_${pod.metadata.namespace}(${pod.metadata.uid})`;
  sim.step = STEP.runc;
  const message = `Back-off restarting failed container ${name} in pod ${podRef}`;
  events.record(pod, 'Warning', 'BackOff', message, name);
  throw new StartError(
    'CrashLoopBackOff',
    `back-off ${formatDuration(span)} restarting failed container=${name} pod=${podRef}`,
    ended + span,
  );
}
