/**
 * Deletes Pods (the victims) to make room for a more important Pod (the preemptor). Scheduling continues
 * meanwhile. The preemptor can be retried once all victims are terminating, even before they're gone.
 * Source: pkg/scheduler/framework/preemption/executor.go, 1.36.4.
 */
import { objectKey } from '../../api/object.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { ExecutorOptions } from './preemption-executor.ts';

export interface PreemptionOptions extends ExecutorOptions {
  /** Returns the scheduler's latest version of `pod`. */
  livePod(pod: ReadonlyPod): ReadonlyPod | undefined;
  /** Moves a Pod to the active queue, no matter which plugin rejected it. */
  activate(pod: ReadonlyPod): void;
}

export class Preemption {
  readonly #options: PreemptionOptions;
  /**
   * The preemptions in progress. Maps the preempting Pod's uid to the last Pod that it will delete.
   * The value is undefined until that last deletion is about to start.
   */
  readonly #running = new Map<string, ReadonlyPod | undefined>();

  constructor(options: PreemptionOptions) {
    this.#options = options;
  }

  /** Whether the preempting Pod is still deleting its victims. False once the last victim is terminating. */
  isRunning(preemptorUid: string): boolean {
    if (!this.#running.has(preemptorUid)) return false;
    const last = this.#running.get(preemptorUid);
    const live = last && this.#options.livePod(last);
    return !last || (live !== undefined && live.metadata.deletionTimestamp === undefined);
  }

  /** Starts deleting the victims in the background. */
  start(preemptor: ReadonlyPod, all: readonly ReadonlyPod[], nodeName: string): void {
    const victims = all.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
    if (victims.length === 0) return;
    const { sim, activate } = this.#options;
    const uid = preemptor.metadata.uid ?? '';
    this.#running.set(uid, undefined);
    sim.spawn(`kube-scheduler preemption for ${objectKey(preemptor)}`, async () => {
      const { preemptAll } = await sim.load(() => import('./preemption-executor.ts'));
      const onLastVictim = (last: ReadonlyPod): void => void this.#running.set(uid, last);
      const gone = await preemptAll({ ...this.#options, preemptor, nodeName, onLastVictim }, victims);
      this.#running.delete(uid);
      if (!gone) activate(preemptor);
    });
  }
}
