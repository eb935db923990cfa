/**
 * Mirror Pods, the copies of static Pods in the API server. They only show what's running: changing or deleting one
 * doesn't affect its containers. Source: pkg/kubelet/kubelet.go (`tryReconcileMirrorPods`), pod/mirror_client.go, 1.36.4.
 */
import type { Node, Pod } from '../../api/generated/core-v1.ts';
import { createStatusPatch } from '../../api/patch/strategic-patch.ts';
import { StatusError } from '../../api/status.ts';
import type { Log } from '../../linux/klog.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Channel } from '../../sim/channel.ts';
import { STEP } from '../../sim/step.ts';
import { seconds } from '../../sim/time.ts';
import { removePod } from '../pods/remove-pod.ts';
import { mergePodStatus } from '../status-manager.ts';
import type { WorkerContext } from '../worker-context.ts';

/**
 * Two annotations that hold the static Pod's uid. Both Pods have `HASH`. Only the mirror Pod has `MIRROR`.
 */
export const HASH = 'kubernetes.io/config.hash';
export const MIRROR = 'kubernetes.io/config.mirror';

const RETRY_MICROS = seconds(10);

export class MirrorPods {
  readonly #kubelet: WorkerContext;
  readonly #staticPods: ReadonlyMap<string, ReadonlyPod>;
  readonly #log: Log;
  readonly #queue: Channel<string>;
  readonly #queued = new Set<string>();
  readonly #failed = new Set<string>();

  /** @param staticPods The running static Pods, by `namespace/name`. */
  constructor(kubelet: WorkerContext, staticPods: ReadonlyMap<string, ReadonlyPod>, log: Log) {
    this.#kubelet = kubelet;
    this.#staticPods = staticPods;
    this.#log = log;
    this.#queue = new Channel(kubelet.sim, 'a mirror pod to write');
  }

  start(): void {
    this.#queue.spawnReceiver(`${this.#kubelet.name} mirror pods`, async () => {
      for (let key = await this.#queue.receive(); key; key = await this.#queue.receive())
        await this.#syncWithRetry(key);
    });
  }

  /** Makes the mirror Pod with this `namespace/name` match its static Pod, in the background. */
  update(key: string): void {
    if (this.#queued.has(key)) return;
    this.#queued.add(key);
    this.#queue.send(key);
  }

  async #syncWithRetry(key: string): Promise<void> {
    const { sim } = this.#kubelet;
    this.#queued.delete(key);
    sim.step = STEP.statusPatch;
    try {
      await this.#sync(key);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (this.#failed.has(key)) return;
      this.#failed.add(key);
      sim.after(RETRY_MICROS, () => {
        this.#failed.delete(key);
        this.update(key);
      });
    }
  }

  async #sync(key: string): Promise<void> {
    const { client, statuses, nodeName } = this.#kubelet;
    const [namespace, name] = key.split('/');
    const pods = `/api/v1/namespaces/${namespace}/pods`;
    const path = `${pods}/${name}`;
    // List instead of get: a kubelet isn't authorized to get a Pod that doesn't exist, but may list its own.
    const fieldSelector = `spec.nodeName=${nodeName},metadata.name=${name}`;
    let mirror: Pod | undefined = (await client.list<Pod>(pods, { fieldSelector })).items[0];
    const pod = this.#staticPods.get(key);
    const { annotations = {}, deletionTimestamp, uid = '' } = mirror?.metadata ?? {};
    if (
      annotations[MIRROR] !== undefined &&
      (annotations[MIRROR] !== pod?.metadata.uid || deletionTimestamp)
    ) {
      await removePod(client, path, uid);
      mirror = undefined;
    }
    if (!pod) return;
    if (!mirror || annotations[MIRROR] === undefined) mirror = await this.#create(key, pod);
    const status = createStatusPatch(mirror.status, mergePodStatus(mirror.status, statuses.get(pod)));
    // Skip a patch that only reorders the conditions (`$setElementOrder`).
    if (Object.keys(status).every((field) => field.startsWith('$'))) return;
    await client.patch(`${path}/status`, 'application/strategic-merge-patch+json', {
      metadata: { uid: mirror.metadata.uid },
      status,
    });
  }

  async #create(key: string, { metadata: { uid, ...metadata }, spec }: ReadonlyPod): Promise<Pod> {
    const { client, nodeName } = this.#kubelet;
    const node = await client.get<Node>(`/api/v1/nodes/${nodeName}`);
    const owner = {
      apiVersion: 'v1',
      kind: 'Node',
      name: nodeName,
      uid: node.metadata.uid,
      controller: true,
    };
    this.#log('I kubelet.go:3499', 'Creating a mirror pod for static pod', { pod: key });
    try {
      return await client.create<Pod>(`/api/v1/namespaces/${metadata.namespace}/pods`, {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: {
          ...metadata,
          annotations: { ...metadata.annotations, [MIRROR]: uid },
          ownerReferences: [owner],
        },
        spec,
      });
    } catch (error) {
      if (error instanceof StatusError)
        this.#log('E kubelet.go:3501', 'Failed creating a mirror pod', { err: error.message, pod: key });
      throw error;
    }
  }
}
