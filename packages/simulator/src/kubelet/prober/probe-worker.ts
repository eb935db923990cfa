/**
 * Runs one of a container's three probes periodically. A result only counts once it reaches the probe's threshold.
 * Source: pkg/kubelet/prober/worker.go, 1.36.4; times as in recordings/story/scenarios/readiness.json.
 */

import type { ContainerStatus, PodStatus, Probe } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, objectKey } from '../../api/object.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Cancel } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import { micros, seconds } from '../../sim/time.ts';
import { retryDelay } from '../containers/start-failure.ts';
import { isTerminal, statusOf } from '../status/pod-status.ts';
import type { WorkerContext } from '../worker-context.ts';
import { type ProbeResult, type ProbeTarget, runProbe } from './probe.ts';
import { isTrusted, restartTimeOf, startTimeOf } from './restart-times.ts';

export type ProbeKind = 'startup' | 'readiness' | 'liveness';

const titles = { startup: 'Startup', readiness: 'Readiness', liveness: 'Liveness' };
/** The result that each kind of probe has before it first runs. */
const initial = { startup: undefined, readiness: false, liveness: true };

/** The kubelet's `syncFrequency`. */
const SYNC_MICROS = seconds(60);

const CANCELED: ProbeResult = {
  result: 'unknown',
  output: 'rpc error: code = Canceled desc = context canceled',
};

export interface ProbedPod {
  pod(): ReadonlyPod;
  /** Whether each probe passes, after applying its thresholds. The keys are `CONTAINER_ID KIND`. */
  readonly results: Map<string, boolean | undefined>;
  /** Whether a probe isn't needed anymore. */
  isProbeFinished(container: ReadonlyContainer, kind: ProbeKind): boolean;
  /** Whether the Pod has begun to terminate, which cancels its exec probes. */
  isCanceled(): boolean;
  /** Called when an entry in `results` changes. */
  onResultChanged(container: string, kind: ProbeKind, passes: boolean): void;
  /** Cancels the Pod's next regular sync. */
  cancelSync?: Cancel;
}

export class ProbeWorker {
  readonly kind: ProbeKind;
  readonly container: ReadonlyContainer;
  readonly #context: WorkerContext;
  readonly #probed: ProbedPod;
  readonly #probe: DeepReadonly<Probe>;
  #containerId = '';
  #last: string | undefined;
  #inARow = 0;
  #onHold = false;
  #wake: (() => void) | undefined;
  /** Whether an immediate probe was requested while the worker was busy. */
  #triggered = false;

  constructor(
    context: WorkerContext,
    probed: ProbedPod,
    container: ReadonlyContainer,
    kind: ProbeKind,
    probe: DeepReadonly<Probe>,
  ) {
    this.#context = context;
    this.#probed = probed;
    this.container = container;
    this.kind = kind;
    this.#probe = probe;
    const name = `${context.name} ${kind} probe of ${container.name} in ${objectKey(probed.pod())}`;
    context.sim.spawn(name, () => this.#run());
  }

  /**
   * Called when a sync finds that the container isn't ready. Schedules another sync. Unless `skipsProbe` is
   * true, also probes right away, and restarts the period from there.
   */
  handleNotReady(skipsProbe: boolean): void {
    this.#syncLater();
    if (skipsProbe) return;
    if (this.#wake) this.#wake();
    else this.#triggered = true;
  }

  /**
   * Schedules the Pod's periodic sync. A real kubelet syncs every Pod 60 to 90 seconds after its last sync,
   * but ours only does while a container waits for its readiness probe. Source: pkg/kubelet/pod_workers.go
   * (`completeWork`).
   */
  #syncLater(): void {
    const { sim, name, statuses, updates } = this.#context;
    const { cause } = sim;
    const pod = this.#probed.pod();
    const delay = retryDelay({ sim, random: sim.random(`${name} regular syncs`) }, SYNC_MICROS);
    this.#probed.cancelSync?.();
    this.#probed.cancelSync = sim.after(delay, () => {
      if (this.#probed.isProbeFinished(this.container, this.kind)) return;
      const status = statusOf(statuses.get(pod), this.container.name);
      if (!status?.started || status.ready) return;
      sim.spawn(`${name} regular sync`, async () => {
        sim.cause = cause;
        updates.send({ operation: 'SYNC', uid: pod.metadata.uid ?? '' });
      });
    });
  }

  async #run(): Promise<void> {
    const { sim, random } = this.#context;
    sim.step = STEP.statusPatch;
    const period = seconds(this.#probe.periodSeconds ?? 10);
    // Add a random delay, so that a kubelet that has just restarted doesn't run all probes at once.
    if (sim.now - restartTimeOf(this.#context) < period) await sim.sleep(micros(random.below(period)));
    for (let next = sim.now; await this.#check();) {
      next = Math.max(next + period, sim.now) as typeof next;
      if (!this.#triggered && next > sim.now)
        await sim.block<void>('the next probe', (wake) => {
          const cancel = sim.after((next - sim.now) as typeof next, () => wake(undefined));
          this.#wake = () => {
            cancel();
            next = sim.now;
            wake(undefined);
          };
        });
      else if (this.#triggered) next = sim.now;
      this.#wake = undefined;
      this.#triggered = false;
    }
  }

  /** Runs the probe once if it's due. Returns false if the worker should stop. */
  async #check(): Promise<boolean> {
    const { statuses } = this.#context;
    const pod = this.#probed.pod();
    if (this.#probed.isProbeFinished(this.container, this.kind)) return false;
    const status = statuses.get(pod);
    if (isTerminal(status.phase)) return false;
    const container = statusOf(status, this.container.name);
    const id = container?.containerID;
    if (!container || !id) return true;
    if (id !== this.#containerId) {
      const { results } = this.#probed;
      results.delete(`${this.#containerId} ${this.kind}`);
      this.#containerId = id;
      this.#onHold = false;
      if (!isTrusted(this.#context, container) || !results.has(`${id} ${this.kind}`))
        this.#set(initial[this.kind]);
    }
    if (this.#onHold || !container.state?.running) return true;
    if (!this.#isDue(container)) return true;
    return this.#probeOnce(pod, status, id.replace('containerd://', ''));
  }

  #isDue(container: DeepReadonly<ContainerStatus>): boolean {
    const age = Math.floor((this.#context.sim.now - startTimeOf(container)) / 1_000_000);
    if (age < (this.#probe.initialDelaySeconds ?? 0)) return false;
    // A startup probe only runs until the container has started, and the other probes only run afterward.
    return (this.kind === 'startup') !== (container.started === true);
  }

  async #probeOnce(
    pod: ReadonlyPod,
    { podIP = '' }: DeepReadonly<PodStatus>,
    containerId: string,
  ): Promise<boolean> {
    const { pleg, emit, events } = this.#context;
    // The probe goes to the address in the status, which may be that of an earlier sandbox.
    const podSandboxId = pleg
      .status(pod.metadata.uid ?? '')
      .sandboxes.findLast(({ network }) => pod.spec.hostNetwork || network.ip === podIP)?.id;
    const target: ProbeTarget = { container: this.container, containerId, podSandboxId, podIP };
    const isCanceled = (): boolean => this.#probe.exec !== undefined && this.#probed.isCanceled();
    const probeResult = isCanceled() ? CANCELED : await runProbe(this.#context, this.#probe, target);
    const { result, output, warns } = isCanceled() ? CANCELED : probeResult;
    const about = { pod: objectKey(pod), container: this.container.name, probe: this.kind };
    if (result !== 'success' || this.#last !== result) emit('probe.finished', { ...about, result, output });
    if (warns) {
      const message = `${titles[this.kind]} probe warning: ${output}`;
      events.record(pod, 'Warning', 'ProbeWarning', message, this.container.name);
    }
    if (result !== 'success') {
      const outcome = result === 'failure' ? 'failed' : 'errored and resulted in unknown state';
      const message = `${titles[this.kind]} probe ${outcome}: ${output}`;
      events.record(pod, 'Warning', 'Unhealthy', message, this.container.name);
      if (result === 'unknown') return true;
    }
    this.#inARow = result === this.#last ? this.#inARow + 1 : 1;
    this.#last = result;
    const { failureThreshold = 3, successThreshold = 1 } = this.#probe;
    if (this.#inARow < (result === 'success' ? successThreshold : failureThreshold)) return true;
    this.#set(result === 'success');
    if (this.kind === 'startup' || (this.kind === 'liveness' && result === 'failure')) {
      this.#onHold = true;
      this.#inARow = 0;
    }
    return true;
  }

  #set(result: boolean | undefined): void {
    const { results, onResultChanged } = this.#probed;
    const key = `${this.#containerId} ${this.kind}`;
    if (results.has(key) && results.get(key) === result) return;
    results.set(key, result);
    onResultChanged(this.container.name, this.kind, result === true);
  }
}
