/**
 * Step 22, noticing container changes: PLEG, the Pod lifecycle event generator,
 * asks the runtime what's running: once a second, and right after a Pod's worker changes something.
 * Source: pkg/kubelet/pleg/generic.go, 1.36.4; feature gate PLEGOnDemandRelist.
 */

import { CriError, type CriRequest } from '../api/types/cri-v1.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../sim/step.ts';
import { millis, seconds } from '../sim/time.ts';
import type { CriClient } from './cri-client.ts';
import type { KubeletCore } from './kubelet-core.ts';
import { Mutex } from './mutex.ts';
import type { RuntimeStatus } from './status/status.ts';

const RELIST_MICROS = seconds(1);
/** The delay before the first poll ("relist") of the runtime, as recorded in recordings/story/nginx.json. */
const RELIST_PHASE_MICROS = millis(578);

const UID = 'io.kubernetes.pod.uid';

const EMPTY_STATUS: RuntimeStatus = { sandboxes: [], containers: [] };

type PlegContext = KubeletCore & {
  readonly cri: CriClient;
  readonly workers: ReadonlyMap<string, { readonly pod: ReadonlyPod }>;
};
type Labels = Readonly<Record<string, string>>;
type Listed = { readonly id: string; readonly state: string };
type PlegState = 'running' | 'exited' | 'unknown';

const plegStates: Record<string, PlegState> = { CONTAINER_RUNNING: 'running', CONTAINER_EXITED: 'exited' };

export class Pleg {
  /** The latest status of each Pod from the runtime, by the Pod's uid. */
  readonly cache: Map<string, RuntimeStatus> = new Map();
  /** When the last successful periodic relist began. A relist is one poll of the runtime's containers. */
  relistedAt = 0;
  readonly #context: PlegContext;
  /** The container and sandbox states from the last poll, by Pod uid. A sandbox holds a Pod's network. */
  readonly #states = new Map<string, Map<string, PlegState>>();
  /**
   * The result of the last poll, kept only if that poll found no changes. If the next result is the same,
   * PLEG skips comparing the Pods one by one.
   */
  #listed: readonly Listed[] | undefined;
  readonly #waiting: (() => void)[] = [];
  readonly #checking: Mutex;

  constructor(context: PlegContext) {
    this.#context = context;
    this.#checking = new Mutex(context.sim);
  }

  /** Starts polling the runtime once a second. Polls are skipped while the node has no Pods and no containers. */
  start(): void {
    const { sim, name, workers, cri } = this.#context;
    sim.spawn(`${name} PLEG`, async () => {
      for (let span = RELIST_PHASE_MICROS; !this.#context.isStopped; span = RELIST_MICROS) {
        await sim.sleep(span);
        sim.cause = undefined;
        const began = sim.now;
        if ((workers.size || this.cache.size || cri.refusal) && !(await this.relist())) continue;
        this.relistedAt = began;
        for (const wake of this.#waiting.splice(0)) wake();
      }
    });
  }

  status(uid: string): RuntimeStatus {
    return this.cache.get(uid) ?? EMPTY_STATUS;
  }

  /**
   * Waits for a poll of the runtime that starts after `time`, so that `status()` returns newer data.
   * Source: `podCache.GetNewerThan`.
   */
  async waitForNewerThan(time: number): Promise<void> {
    while (this.relistedAt <= time)
      await this.#context.sim.block<void>('the PLEG to look again', (wake) => this.#waiting.push(wake));
  }

  /**
   * Polls the runtime, and tells the kubelet which Pods have changed. Pass `uid` to check only one Pod.
   * Returns whether the runtime answered.
   */
  async relist(uid?: string): Promise<boolean> {
    const { sim, emit } = this.#context;
    return sim.inStep(STEP.pleg, async () => {
      try {
        await this.#checking.run(() => this.#relist(uid));
        return true;
      } catch (error) {
        if (!(error instanceof CriError)) throw error;
        emit('pleg.checked', { changed: 0, error: String(error) });
        return false;
      }
    });
  }

  async #relist(uid: string | undefined): Promise<void> {
    const { cri, emit, updates } = this.#context;
    const request: CriRequest<'ListContainers'> =
      uid === undefined ? {} : { filter: { labelSelector: { [UID]: uid } } };
    const sandboxes = await cri.poll('ListPodSandbox', request);
    const containers = await cri.poll('ListContainers', request);
    const listed = [...sandboxes.items, ...containers.containers];
    if (uid === undefined && isSameList(listed, this.#listed))
      return void emit('pleg.checked', { changed: 0 });
    const states = new Map<string, Map<string, PlegState>>();
    const names = new Map<string, string>();
    const recordState = (id: string, labels: Labels, state: PlegState): void => {
      const pod = labels[UID] ?? '';
      names.set(pod, `${labels['io.kubernetes.pod.namespace']}/${labels['io.kubernetes.pod.name']}`);
      let seen = states.get(pod);
      if (!seen) states.set(pod, (seen = new Map()));
      seen.set(id, state);
    };
    for (const { id, labels, state } of containers.containers)
      recordState(id, labels, plegStates[state] ?? 'unknown');
    for (const { id, labels, state } of sandboxes.items)
      recordState(id, labels, state === 'SANDBOX_READY' ? 'running' : 'exited');
    for (const [pod, before] of uid ? [] : this.#states) {
      // A running container that has vanished, such as after `crictl rm -f`, counts as exited.
      for (const [id, state] of before)
        if (state === 'running' && !states.get(pod)?.has(id))
          states.set(pod, (states.get(pod) ?? new Map()).set(id, 'exited'));
      if (!states.has(pod)) {
        this.#states.delete(pod);
        this.cache.delete(pod);
      }
    }
    const changed = [...states].filter(([pod, seen]) => {
      const before = this.#states.get(pod);
      return before?.size !== seen.size || [...seen].some(([id, state]) => before.get(id) !== state);
    });
    this.#listed = uid === undefined && changed.length === 0 ? listed : undefined;
    emit('pleg.checked', { ...(uid && { pod: names.get(uid) ?? '' }), changed: changed.length });
    if (changed.length === 0) return;
    cri.traceCall('ListPodSandbox', request, sandboxes);
    cri.traceCall('ListContainers', request, containers);
    for (const [pod, seen] of changed) {
      const ids = (items: readonly { readonly id: string; readonly labels: Labels }[]): string[] =>
        items.filter(({ labels }) => labels[UID] === pod).map(({ id }) => id);
      this.cache.set(pod, await this.#inspect(ids(sandboxes.items), ids(containers.containers)));
      for (const [id, state] of seen) {
        if (this.#states.get(pod)?.get(id) === state || state === 'unknown') continue;
        const type = state === 'running' ? 'ContainerStarted' : 'ContainerDied';
        emit('pleg.event', { pod: names.get(pod) ?? '', type, container: id });
        updates.send({ operation: 'PLEG', uid: pod });
      }
      this.#states.set(pod, seen);
    }
  }

  /** Asks for the status of each sandbox and container of a Pod. */
  async #inspect(sandboxIds: readonly string[], containerIds: readonly string[]): Promise<RuntimeStatus> {
    const { sim, cri, disk, workers } = this.#context;
    const sandboxes: RuntimeStatus['sandboxes'][number][] = [];
    const containers: RuntimeStatus['containers'][number][] = [];
    for (const podSandboxId of sandboxIds)
      sandboxes.push((await cri.call('PodSandboxStatus', { podSandboxId })).status);
    for (const containerId of containerIds) {
      const { status } = await cri.call('ContainerStatus', { containerId });
      if (status.state === 'CONTAINER_EXITED') {
        const { withTerminationMessage } = await sim.load(
          () => import('./containers/termination-message.ts'),
        );
        containers.push(withTerminationMessage(disk, status, workers.get(status.labels[UID] ?? '')?.pod));
      } else containers.push(status);
    }
    return { sandboxes: sandboxes.sort(byCreation), containers: containers.sort(byCreation) };
  }
}

const isSameList = (now: readonly Listed[], before: readonly Listed[] | undefined): boolean =>
  now.length === before?.length &&
  now.every(({ id, state }, index) => id === before[index]?.id && state === before[index].state);

function byCreation(a: { readonly createdAt: string }, b: { readonly createdAt: string }): number {
  return a.createdAt < b.createdAt ? -1 : a.createdAt > b.createdAt ? 1 : 0;
}
