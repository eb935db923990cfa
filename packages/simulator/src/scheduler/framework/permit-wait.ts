/** Tracks Pods that wait in Permit. Source: framework/runtime/waiting_pods_map.go, 1.36.4. */
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { type Duration, formatDuration, micros, parseDuration, seconds } from '../../sim/time.ts';

/** The longest that a Permit plugin may make a Pod wait. */
const TIMEOUT_MICROS_MAX = seconds(15 * 60);

/** A Pod whose binding waits for Permit plugins to allow it. */
export class PermitWait {
  readonly pod: ReadonlyPod;
  readonly #sim: Simulation;
  readonly #pending = new Map<string, () => void>();
  #verdict: { status: Status | undefined } | undefined;
  #wake: (() => void) | undefined;

  /** @param waits each plugin's timeout, as a duration or in seconds. Undefined means the maximum. */
  constructor(sim: Simulation, pod: ReadonlyPod, waits: ReadonlyMap<string, string | number | undefined>) {
    this.pod = pod;
    this.#sim = sim;
    for (const [plugin, timeout] of waits) {
      const span = micros(Math.min(spanOf(timeout), TIMEOUT_MICROS_MAX));
      const why = `rejected due to timeout after waiting ${formatDuration(span)} at plugin ${plugin}`;
      const cancel = sim.after(span, () => this.reject(plugin, why));
      this.#pending.set(plugin, cancel);
    }
  }

  get pendingPlugins(): string[] {
    return [...this.#pending.keys()].sort();
  }

  allow(plugin: string): void {
    this.#pending.get(plugin)?.();
    this.#pending.delete(plugin);
    if (this.#pending.size === 0) this.#settle(undefined);
  }

  reject(plugin: string, message: string): void {
    this.#settle(Status.unschedulable(message).withPlugin(plugin));
  }

  /** Ends the wait with an error, so the Pod is retried after its back-off. False if the wait is already over. */
  preempt(): boolean {
    if (this.#verdict) return false;
    this.#settle(Status.error('waiting on permit for pod: preempted'));
    return true;
  }

  settled(): Promise<Status | undefined> {
    if (this.#verdict) return Promise.resolve(this.#verdict.status);
    return this.#sim
      .block<void>(`Permit of ${this.pendingPlugins.join(', ')}`, (wake) => {
        this.#wake = () => wake(undefined);
      })
      .then(() => this.#verdict?.status);
  }

  #settle(status: Status | undefined): void {
    for (const cancel of this.#pending.values()) cancel();
    this.#verdict ??= { status };
    this.#wake?.();
  }
}

function spanOf(timeout: string | number | undefined): number {
  if (timeout === undefined) return TIMEOUT_MICROS_MAX;
  return typeof timeout === 'number' ? seconds(timeout) : parseDuration(timeout as Duration);
}
