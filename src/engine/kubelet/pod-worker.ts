/** Works on one pod, one sync at a time, until it has ended. Source: pkg/kubelet/pod_workers.go, 1.36.4. */
import type { Pod, PodStatus } from '../api/core-v1.ts';
import { type DeepReadonly, objectKey } from '../api/object.ts';
import { Channel } from '../sim/channel.ts';
import type { Cancel } from '../sim/simulation.ts';
import { millis } from '../sim/time.ts';
import { specText } from './container-config.ts';
import type { PullBackOff } from './image-failures.ts';
import { PodRuntime } from './pod-runtime.ts';
import type { PodWatch } from './pod-watch.ts';
import { generateStatus, type RuntimeStatus, withTransition } from './status.ts';
import type { UpdateType, Worker, WorkerContext } from './worker-context.ts';

/** Between SyncLoop ADD and the first look at the pod. */
const START_MICROS = millis(4);

/** Fields of a pod's spec or status that only a PodWatch understands. */
const unusualFields =
  /(Probe|Containers|Statuses|DeadlineSeconds|Secrets|Rules|Gates|requests|Selector|Affinity|hostPort|sysctls|ArmorProfile|ReadOnly|"os)":/;

export class PodWorker implements Worker<PodWatch> {
  readonly uid: string;
  pod: DeepReadonly<Pod>;
  /** Undefined as long as the pod's containers just start and run. */
  watch: PodWatch | undefined;
  /** No container will be started again. */
  terminating = false;
  /** Nothing of the pod runs any more. */
  finished = false;
  /** By the image's name. */
  readonly pullBackOffs: Map<string, PullBackOff> = new Map();
  readonly #context: WorkerContext;
  readonly #work: Channel<UpdateType>;
  readonly #runtime: PodRuntime;
  #synced = false;
  /** What PLEG knew before this time is out of date. */
  #changedAt = -1;
  /** The last sync found nothing to do. */
  #wasIdle = false;
  #cancelRetry: Cancel | undefined;

  constructor(context: WorkerContext, pod: DeepReadonly<Pod>) {
    this.#context = context;
    this.pod = pod;
    this.uid = pod.metadata.uid ?? '';
    this.#runtime = new PodRuntime(context, this);
    this.#work = new Channel(context.sim, `work for pod ${objectKey(pod)}`);
    context.sim.spawn(`${context.name} pod ${objectKey(pod)}`, () => this.#run());
  }

  /**
   * Tells the worker to look at its pod; while it is busy only the newest word counts. The pod keeps the
   * resourceVersion with which the kubelet first saw it: its Events carry that one for ever, as recorded.
   */
  update(type: UpdateType, pod?: DeepReadonly<Pod>): void {
    const { resourceVersion = '' } = this.pod.metadata;
    if (pod) this.pod = { ...pod, metadata: { ...pod.metadata, resourceVersion } };
    if (type === 'kill' || this.pod.metadata.deletionTimestamp) this.terminating = true;
    this.#work.send(type);
  }

  async watched(): Promise<PodWatch> {
    const { PodWatch } = await this.#context.sim.load(() => import('./pod-watch.ts'));
    return (this.watch ??= new PodWatch(this.#context, this));
  }

  // region: work
  async #run(): Promise<void> {
    const { sim, pleg } = this.#context;
    await sim.sleep(START_MICROS);
    for (;;) {
      let type = await this.#work.receive();
      while (this.#work.length > 0) type = await this.#work.receive();
      this.#cancelRetry?.();
      if (type !== 'update' || !this.#wasIdle) await pleg.newerThan(this.#changedAt);
      if (this.terminating || !type) return (await this.watched()).terminate();
      await this.#sync(type);
    }
  }
  // endregion

  async #sync(type: UpdateType): Promise<void> {
    const { sim, emit, pleg, statuses, hostIP } = this.#context;
    const pod = objectKey(this.pod);
    const step = this.#synced ? 23 : 16;
    sim.step = step;
    const previous = statuses.get(this.pod);
    const runtime = pleg.status(this.uid);
    emit('sync.started', { pod, updateType: type, phase: previous.phase ?? 'Pending' });
    if (this.watch || this.#isUnusual(runtime)) await (await this.watched()).beginSync(!this.#synced);
    else statuses.set(this.pod, generateStatus(this.pod, runtime, previous, hostIP, sim.now));
    this.#synced = true;
    this.#wasIdle = false;
    try {
      const acted = !this.terminating && (await this.#runtime.reconcile(runtime));
      this.#wasIdle = !acted;
      // The first sync ends in the step in which the last container started.
      if (step === 23) sim.step = step;
      emit('sync.finished', { pod });
      this.#changedAt = acted && (await pleg.relist(this.uid)) ? -1 : sim.now;
    } catch (error) {
      sim.step = step;
      this.#changedAt = sim.now;
      this.#cancelRetry = (await this.watched()).failures.syncFailed(error);
    }
  }

  /** Also a pod that has changed, that no scheduler has looked at, or of which something has ended. */
  #isUnusual({ sandboxes, containers }: RuntimeStatus): boolean {
    const { metadata, spec, status } = this.pod;
    return (
      this.#context.hasMemoryPressure ||
      this.#context.networkError !== undefined ||
      (metadata.generation ?? 1) > 1 ||
      !status.conditions ||
      metadata.labels?.['kubernetes.io/os'] !== undefined ||
      (!this.#synced && unusualFields.test(specText(spec) + JSON.stringify(status))) ||
      [...sandboxes, ...containers].some(({ state }) => !/_(READY|RUNNING)/.test(state))
    );
  }

  /** The sandbox has its network: of the status only the condition that says so changes at this moment. */
  reportSandbox(): void {
    const { sim, statuses } = this.#context;
    const previous = statuses.get(this.pod);
    const conditions = (previous.conditions ?? []).map((condition) =>
      condition.type === 'PodReadyToStartContainers'
        ? withTransition({ ...condition, status: 'True' }, previous, sim.now)
        : condition,
    );
    statuses.set(this.pod, { ...previous, conditions } as PodStatus);
  }
}
