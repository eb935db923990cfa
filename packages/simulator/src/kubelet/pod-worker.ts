/** Makes one Pod's containers match its spec. Source: pkg/kubelet/pod_workers.go, 1.36.4. */

import { objectKey } from '../api/object.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Channel } from '../sim/channel.ts';
import type { Cancel } from '../sim/simulation.ts';
import { STEP } from '../sim/step.ts';
import { millis, rfc3339Micro } from '../sim/time.ts';
import { StartFailures } from './containers/start-failure.ts';
import type { PullBackOff } from './images/image-failures.ts';
import type { ManagedPod } from './pods/managed-pod.ts';
import { Allocation } from './pods/resize.ts';
import { Probes } from './prober/probes.ts';
import { isTerminal } from './status/pod-status.ts';
import { syncPod } from './sync-pod.ts';
import type { PodFailure, UpdateType, WorkerContext } from './worker-context.ts';

/** The delay between a Pod's arrival in the sync loop and its first sync. */
const START_MICROS = millis(4);

export class PodWorker implements ManagedPod {
  readonly uid: string;
  pod: ReadonlyPod;
  /** Whether the Pod is shutting down, so that no container will be started again. */
  terminating = false;
  /** Whether all of the Pod's containers have stopped, and its volumes are gone. */
  finished = false;
  ending: PodFailure | undefined;
  cancelDeadline: Cancel | undefined;
  readonly firstSeen: string;
  readonly allocation: Allocation;
  readonly probes: Probes;
  readonly failures: StartFailures;
  readonly nextAttempts: Map<string, number> = new Map();
  /** How long to wait before retrying a failed image pull, by image name. */
  readonly pullBackOffs: Map<string, PullBackOff> = new Map();
  readonly #context: WorkerContext;
  readonly #work: Channel<UpdateType>;
  #synced = false;
  /** The next sync waits for a container status that's newer than this time. */
  #changedAt = -1;
  /** Whether the last sync found that the containers already matched the Pod's spec. */
  #wasIdle = false;
  #cancelRetry: Cancel | undefined;

  constructor(context: WorkerContext, pod: ReadonlyPod) {
    this.#context = context;
    this.pod = pod;
    this.uid = pod.metadata.uid ?? '';
    this.firstSeen = rfc3339Micro(context.sim.now);
    this.allocation = new Allocation(context, this);
    this.probes = new Probes(context, this);
    this.failures = new StartFailures(context, this);
    this.#work = new Channel(context.sim, `work for pod ${objectKey(pod)}`);
    context.sim.spawn(`${context.name} pod ${objectKey(pod)}`, () => this.#run());
  }

  /** Asks the worker to make the containers match the spec (a "sync"). Pending calls share one sync. */
  update(type: UpdateType, pod?: ReadonlyPod): void {
    // Keep the resourceVersion from when the kubelet first saw the Pod. A real kubelet puts it in Events.
    const { resourceVersion = '' } = this.pod.metadata;
    if (pod) this.pod = { ...pod, metadata: { ...pod.metadata, resourceVersion } };
    const hasEnded = this.#synced && isTerminal(this.pod.status.phase);
    if (type === 'kill' || hasEnded || this.pod.metadata.deletionTimestamp) this.terminating = true;
    this.#work.send(type);
  }

  async #run(): Promise<void> {
    const { sim, pleg } = this.#context;
    await sim.sleep(START_MICROS);
    for (;;) {
      let type = await this.#work.receive();
      while (this.#work.length > 0) type = await this.#work.receive();
      this.#cancelRetry?.();
      if (type !== 'update' || !this.#wasIdle) await pleg.waitForNewerThan(this.#changedAt);
      if (this.terminating || !type) return this.#terminate();
      await this.#sync(type);
    }
  }

  async #sync(type: UpdateType): Promise<void> {
    const { sim, emit, pleg, statuses } = this.#context;
    const pod = objectKey(this.pod);
    const isFirst = !this.#synced;
    const step = isFirst ? STEP.syncPod : STEP.statusPatch;
    sim.step = step;
    emit('sync.started', { pod, updateType: type, phase: statuses.get(this.pod).phase ?? 'Pending' });
    this.#synced = true;
    this.#wasIdle = false;
    try {
      const acted = await syncPod(this.#context, this, isFirst);
      this.#wasIdle = !acted;
      // Restore the textbook step that trace events are tagged with, except after the first sync.
      if (!isFirst) sim.step = step;
      emit('sync.finished', { pod });
      this.#changedAt = acted && (await pleg.relist(this.uid)) ? -1 : sim.now;
    } catch (error) {
      sim.step = step;
      this.#changedAt = sim.now;
      this.#cancelRetry = this.failures.syncFailed(error);
    }
  }

  async #terminate(): Promise<void> {
    this.cancelDeadline?.();
    const { terminatePod } = await this.#context.sim.load(() => import('./pods/terminate-pod.ts'));
    await terminatePod(this.#context, this);
  }
}
