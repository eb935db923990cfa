/**
 * Step 23, the status manager: gets the Pod from the API server, and patches whatever differs from the status
 * that the kubelet computed. The writes happen in the background. If several statuses are queued for a Pod,
 * only the newest is written.
 * Source: pkg/kubelet/status/status_manager.go, 1.36.4.
 */

import type { Pod, PodStatus } from '../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual, deepFreeze, objectKey } from '../api/object.ts';
import { createStatusPatch } from '../api/patch/strategic-patch.ts';
import { StatusError } from '../api/status.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Channel } from '../sim/channel.ts';
import type { Step } from '../sim/step.ts';
import { millis, seconds } from '../sim/time.ts';
import type { KubeletCore } from './kubelet-core.ts';

/** The pause before each request (GET, then PATCH) of a status update. Measured on a real cluster. */
const REQUEST_DELAY_MICROS = millis(2);

/** The conditions that the kubelet owns. It leaves the Pod's other conditions alone. */
const ownCondition =
  /^(PodResize\w+|PodReadyToStartContainers|Initialized|(Containers)?Ready|PodScheduled|AllContainersRestarting)$/;

interface Entry {
  readonly pod: ReadonlyPod;
  readonly status: DeepReadonly<PodStatus>;
  readonly version: number;
  /** The textbook step (1 to 23) that this status update belongs to. */
  readonly step: Step | undefined;
  /** Whether all containers have exited and been cleaned up, so that the Pod object can be deleted. */
  readonly finished: boolean;
}

export class StatusManager {
  readonly #context: KubeletCore;
  /** The latest status of each Pod, by the Pod's uid. */
  readonly entries: Map<string, Entry> = new Map();
  readonly #written = new Map<string, number>();
  /** Stopped Pods that the kubelet is now deleting from the API server. */
  readonly #deleting = new Set<string>();
  readonly #changed: Channel<string>;

  constructor(context: KubeletCore) {
    this.#context = context;
    this.#changed = new Channel(context.sim, 'a pod status to write');
  }

  start(): void {
    this.#changed.spawnReceiver(`${this.#context.name} status manager`, async () => {
      for (let uid = await this.#changed.receive(); uid !== undefined; uid = await this.#changed.receive())
        await this.#sync(uid);
    });
  }

  /** The status that was set last, or the one in the Pod object if none has been set. */
  get(pod: ReadonlyPod): DeepReadonly<PodStatus> {
    return this.entries.get(pod.metadata.uid ?? '')?.status ?? pod.status;
  }

  /** Sets a Pod's status. It's only written to the API server if it has changed. */
  set(pod: ReadonlyPod, status: PodStatus, finished = false): void {
    const { sim, emit } = this.#context;
    const uid = pod.metadata.uid ?? '';
    const entry = this.entries.get(uid);
    if (entry && entry.finished === finished && deepEqual(entry.status, status)) return;
    const version = (entry?.version ?? 0) + 1;
    this.entries.set(uid, { pod, status: deepFreeze(status), version, step: sim.step, finished });
    emit('status.generated', { pod: objectKey(pod), version, status });
    this.#changed.send(uid);
  }

  /** Queues the Pod's status to be written again, such as after another client has overwritten it. */
  retry(uid: string): void {
    if (this.#deleting.has(uid)) return;
    this.#written.delete(uid);
    this.#changed.send(uid);
  }

  forget(uid: string): void {
    this.entries.delete(uid);
    this.#written.delete(uid);
  }

  async #sync(uid: string): Promise<void> {
    const { sim, client } = this.#context;
    const began = sim.now;
    const entry = this.entries.get(uid);
    if (!entry || entry.version === this.#written.get(uid)) return;
    this.#written.set(uid, entry.version);
    if (this.#context.staticPods?.mirrors(entry.pod)) return;
    sim.step = entry.step;
    const { namespace, name } = entry.pod.metadata;
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    try {
      await sim.spend(REQUEST_DELAY_MICROS);
      const stored = await client.get<Pod>(path);
      if (stored.metadata.uid !== uid) return this.forget(uid);
      // After a slow GET, don't write this status if a newer one is waiting.
      if (sim.now - began > seconds(1) && entry !== this.entries.get(uid)) return;
      await sim.spend(REQUEST_DELAY_MICROS);
      const patch = createStatusPatch(stored.status, mergePodStatus(stored.status, entry.status));
      if (Object.keys(patch).length > 0) {
        await client.patch(`${path}/status`, 'application/strategic-merge-patch+json', {
          metadata: { uid },
          status: patch,
        });
      }
      if (entry.finished && stored.metadata.deletionTimestamp) {
        this.#deleting.add(uid);
        await (await sim.load(() => import('./pods/remove-pod.ts'))).removePod(client, path, uid);
        this.forget(uid);
      }
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (error.status.code === 404) return this.forget(uid);
      this.#written.delete(uid);
      sim.after(RETRY_MICROS, () => this.#changed.send(uid));
    } finally {
      this.#deleting.delete(uid);
    }
  }
}

/** How long the status manager waits before it retries a failed write. */
const RETRY_MICROS = seconds(10);

/** Merges the kubelet's status (`own`) with what other components wrote to the API server (`stored`). */
export function mergePodStatus(
  stored: DeepReadonly<PodStatus>,
  own: DeepReadonly<PodStatus>,
): DeepReadonly<PodStatus> {
  const { conditions = [], resourceClaimStatuses } = stored;
  const foreign = conditions.filter(
    ({ type }) => !ownCondition.test(type) && !own.conditions?.some((condition) => condition.type === type),
  );
  const all = [...foreign, ...(own.conditions ?? [])];
  return {
    ...own,
    ...(all.length > 0 && { conditions: all }),
    ...(resourceClaimStatuses && { resourceClaimStatuses }),
  };
}
