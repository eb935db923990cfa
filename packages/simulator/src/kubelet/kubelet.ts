/**
 * The kubelet of one node. It watches for the node's Pods, and starts a worker to keep each Pod running.
 * Source: pkg/kubelet/kubelet.go (`syncLoop`), pkg/kubelet/config, 1.36.4.
 * The order of the kubelet's actions comes from a recording of a real cluster (recordings/story/nginx.json).
 */
import { ApiClient } from '../api/client/client.ts';
import { Informer } from '../api/client/informer.ts';
import { kubeletServers } from '../api/client/pod-streams.ts';
import type { Node, Pod, Service } from '../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual, objectKey } from '../api/object.ts';
import type { Directory } from '../linux/files.ts';
import { diskOf } from '../linux/machine.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Channel } from '../sim/channel.ts';
import type { RandomStream } from '../sim/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import { STEP } from '../sim/step.ts';
import type { Emit } from '../trace/trace.ts';
import { CriClient } from './cri-client.ts';
import { ImageManager } from './images/image-manager.ts';
import type { KubeletOptions, StaticPodSource, SyncLoopUpdate } from './kubelet-core.ts';
import { Pleg } from './pleg.ts';
import { PodWorker } from './pod-worker.ts';
import { EventRecorder } from './status/events.ts';
import { isTerminal } from './status/pod-status.ts';
import { needsReadinessUpdate } from './status/readiness-gates.ts';
import { StatusManager } from './status-manager.ts';
import { VolumeManager } from './volumes/volume-manager.ts';
import type { WorkerContext } from './worker-context.ts';

/** A running kubelet. A restart creates a new instance, which starts without any state. */
export class Kubelet implements WorkerContext {
  readonly options: KubeletOptions;
  readonly sim: Simulation;
  readonly nodeName: string;
  readonly name: string;
  readonly disk: Directory;
  readonly random: RandomStream;
  readonly client: ApiClient;
  readonly cri: CriClient;
  readonly events: EventRecorder;
  readonly images: ImageManager;
  readonly pleg: Pleg;
  readonly statuses: StatusManager;
  readonly volumes: VolumeManager;
  readonly podInformer: Informer<Pod>;
  readonly serviceInformer: Informer<Service>;
  readonly updates: Channel<SyncLoopUpdate>;
  readonly workers: Map<string, PodWorker> = new Map();
  readonly emit: Emit;
  node!: DeepReadonly<Node>;
  hostIP = '';
  #hasSyncLoop = false;
  hasMemoryPressure = false;
  isStopped = false;
  declare clusterDns?: readonly string[];
  declare rejectsClients?: boolean;
  declare staticPods?: StaticPodSource;

  constructor(options: KubeletOptions) {
    const { sim, trace, client, nodeName } = options;
    this.options = options;
    this.sim = sim;
    this.nodeName = nodeName;
    this.name = `kubelet/${nodeName}`;
    this.disk = diskOf(sim, nodeName);
    this.random = sim.random(this.name);
    const toTrace = trace.emitter(this.name);
    // Keep the local `emit`. Assigning the function directly to `this.emit` delays garbage collection in V8.
    const emit: Emit = (kind, ...args) => (this.isStopped ? 0 : toTrace(kind, ...args));
    this.emit = emit;
    this.client = new ApiClient(
      {
        roundTrip: (request) => this.whileRunning(() => client.transport.roundTrip(request)),
        watch: (request) => client.transport.watch(request),
      },
      client.userAgent,
    );
    this.cri = new CriClient(this);
    this.events = new EventRecorder(this);
    this.images = new ImageManager(this);
    this.pleg = new Pleg(this);
    this.statuses = new StatusManager(this);
    this.volumes = new VolumeManager(this);
    this.updates = new Channel(sim, 'an update for the sync loop');
    this.serviceInformer = new Informer(sim, this.client, '/api/v1/services');
    this.podInformer = new Informer<Pod>(sim, this.client, '/api/v1/pods', {
      fieldSelector: `spec.nodeName=${nodeName}`,
    }).handle({
      added: (pod) => this.updates.send({ operation: 'ADD', pod }),
      updated: (before, pod) => {
        const wasRecreated = before.metadata.uid !== pod.metadata.uid;
        if (wasRecreated) this.updates.send({ operation: 'REMOVE', pod: before });
        const operation = wasRecreated ? 'ADD' : operationOf(before, pod);
        if (operation) this.updates.send({ operation, pod });
      },
      deleted: (pod) => this.updates.send({ operation: 'REMOVE', pod }),
    });
  }

  /** All Services that the kubelet knows about, by `namespace/name`. */
  get services(): ReadonlyMap<string, DeepReadonly<Service>> {
    return this.serviceInformer.store;
  }

  /** Starts the kubelet's background loops. Call this from a simulated process (see `sim.spawn`). */
  async start(): Promise<void> {
    const { sim, name } = this;
    this.node ??= await this.client.get<Node>(`/api/v1/nodes/${this.nodeName}`);
    kubeletServers(sim).set(name, async (request) =>
      (await sim.load(() => import('./server/server.ts'))).serve(this, request),
    );
    await this.serviceInformer.start();
    this.statuses.start();
    this.events.start();
    this.startSyncLoop();
    sim.spawn(`${name} housekeeping`, async () => {
      await sim.sleep('10s');
      (await sim.load(() => import('./node/housekeeping.ts'))).startHousekeeping(this);
    });
    await this.podInformer.start();
  }

  /**
   * Starts the sync loop and PLEG, which polls the runtime for container changes, unless they're already
   * running. They work without the API server, and are all that static Pods need.
   */
  startSyncLoop(): void {
    const { name, updates } = this;
    if (this.#hasSyncLoop) return;
    this.#hasSyncLoop = true;
    this.hostIP ||= this.node.status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
    this.pleg.start();
    updates.spawnReceiver(`${name} sync loop`, async () => {
      for (let update = await updates.receive(); update; update = await updates.receive())
        this.#handle(update);
    });
  }

  /**
   * Runs `ask`, a call to the API server or the runtime. If the kubelet has been stopped by the time the
   * answer arrives, the promise never settles, so a stopped kubelet does no more work.
   */
  async whileRunning<T>(ask: () => Promise<T>): Promise<T> {
    try {
      return this.isStopped ? (undefined as never) : await ask();
    } finally {
      if (this.isStopped) await this.sim.block('nothing', () => {});
    }
  }

  #handle(update: SyncLoopUpdate): void {
    const { sim, emit, workers } = this;
    if (!('pod' in update)) {
      const worker = workers.get(update.uid);
      if (!worker || worker.terminating) return;
      if (update.operation === 'SYNC') {
        sim.step = STEP.syncPod;
        emit('kubelet.pod', { pod: objectKey(worker.pod), operation: 'SYNC' });
      }
      // A change to the status alone doesn't reach the worker, but a sync has to see a terminal phase.
      const stored = this.podInformer.store.get(objectKey(worker.pod));
      worker.update(
        'sync',
        stored?.metadata.uid === worker.uid && isTerminal(stored.status.phase) ? stored : undefined,
      );
      return;
    }
    const { operation, pod } = update;
    // Don't run a mirror Pod, the API server's copy of a static Pod. Only the copy has a resourceVersion.
    if (pod.metadata.resourceVersion && this.staticPods?.mirrors(pod)) return;
    const uid = pod.metadata.uid ?? '';
    sim.step = operation === 'RECONCILE' && pod.status.phase !== 'Pending' ? STEP.statusPatch : STEP.syncPod;
    emit('kubelet.pod', { pod: objectKey(pod), operation });
    const worker = workers.get(uid);
    if (operation === 'REMOVE') {
      worker?.update('kill');
      workers.delete(uid);
      this.statuses.forget(uid);
    } else if (!worker) {
      const started = new PodWorker(this, pod);
      workers.set(uid, started);
      started.update('create', pod);
    } else if (worker.finished) {
      if (operation === 'DELETE') this.statuses.retry(uid);
    } else if (operation !== 'RECONCILE' || needsReadinessUpdate(pod)) {
      worker.update('update', pod);
    }
  }
}

/**
 * Classifies a change to a Pod. UPDATE means that its spec, labels or annotations changed. DELETE means that
 * its deletion has begun. RECONCILE means that only its status changed, usually because the kubelet wrote it.
 * Other changes, such as a new finalizer, return undefined and are ignored.
 */
function operationOf(before: ReadonlyPod, after: ReadonlyPod) {
  if (!deepEqual(settings(before), settings(after)))
    return after.metadata.deletionTimestamp ? 'DELETE' : 'UPDATE';
  return deepEqual(before.status, after.status) ? undefined : 'RECONCILE';
}

const settings = ({ spec, metadata }: ReadonlyPod): unknown[] => [
  spec,
  metadata.labels,
  metadata.annotations,
  metadata.deletionGracePeriodSeconds,
];
