/**
 * Puts a cluster together: etcd, the API server, the scheduler, and each node's kubelet and container runtime.
 * As in a real cluster, the scheduler never talks to a kubelet directly. Both talk to the API server.
 */
import { ApiClient } from '../api/client/client.ts';
import { parseReference } from '../api/image-reference.ts';
import { deepEqual } from '../api/object.ts';
import { createAdmissionChain } from '../apiserver/admission/chain.ts';
import { ApiServer } from '../apiserver/api-server.ts';
import { Containerd } from '../containerd/containerd.ts';
import { isInCatalog, Registry } from '../containerd/images/registry.ts';
import { systemd } from '../containerd/tasks/task.ts';
import { Etcd } from '../etcd/etcd.ts';
import { Kubelet } from '../kubelet/kubelet.ts';
import type { ClusterNetwork } from '../linux/cluster-network.ts';
import { Scheduler } from '../scheduler/scheduler.ts';
import { type Process, Simulation } from '../sim/simulation.ts';
import { standInsOf } from '../sim/stand-ins.ts';
import { Trace } from '../trace/trace.ts';
import { Network } from '../wire/dial-tcp-tls.ts';
import { startControllers } from './controllers.ts';
import type { FaultChange } from './faults.ts';
import { initialObjects, nodeAddressOf, podCidrOf, resolveNodeOptions } from './initial-objects.ts';
import type { NodeOptions } from './node-options.ts';
import type { ClusterOptions } from './options.ts';
import type { ClusterParts } from './parts.ts';
import { provideNetwork } from './provide-network.ts';
import { watchForUnsimulatedFields } from './simulated/watch-fields.ts';

export class Components implements ClusterParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly server: ApiServer;
  readonly network: Network;
  readonly scheduler: Scheduler;
  readonly kubelets: Kubelet[];
  /** The cluster's options, including the current custom hooks and plugins. */
  options: ClusterOptions;
  readonly #nodes: readonly NodeOptions[];
  #startUp: Process | undefined;
  /** The error that kept the cluster from starting, if any. */
  #startupError: unknown;

  /** Builds the components without starting them. Throws an Error if an option is invalid. */
  constructor(options: ClusterOptions) {
    const { admission = {}, authorizers = [], scheduler = {}, images = {}, standIns = {} } = options;
    const nodes = resolveNodeOptions(options.nodes, images, options.nodeLabels);
    this.options = options;
    this.#nodes = nodes;
    const sim = (this.sim = new Simulation(options));
    const trace = (this.trace = new Trace(sim));
    this.etcd = new Etcd(sim, trace);
    this.server = new ApiServer({
      sim,
      trace,
      etcd: this.etcd,
      admission: createAdmissionChain(admission),
      auditPolicy: options.audit,
      authorizers,
      aggregatedRoles: true,
    });
    const registry = new Registry(standIns.nonRoot, options.registries);
    const pod = (key: string) => this.etcd.peek(`/registry/pods/${key}`)?.value;
    const knowsUserOf = (image: string): boolean => isInCatalog(parseReference(image));
    Object.assign(standInsOf(sim), { options: standIns, pod, knowsUserOf });
    this.server.seed(initialObjects(nodes, registry));
    this.network = new Network(sim, trace, this.server);
    systemd(sim).change = (change) => this.changeFaults(change);
    provideNetwork(sim, () => this.#loadServiceNetwork());
    const client = this.#createClient('kube-scheduler', 'system:kube-scheduler');
    this.scheduler = new Scheduler({ ...scheduler, sim, trace, client });
    this.kubelets = nodes.map((node, index) => this.#createKubelet(node, index, registry));
  }

  /** Starts the components once, and waits until they're up. Rejects if the startup failed. */
  async ensureStarted(): Promise<void> {
    this.#startUp ??= this.sim.spawn('start-up', () => this.#start());
    await this.sim.join(this.#startUp);
    if (this.#startupError) throw this.#startupError;
  }

  /** Switches to the custom hooks, custom plugins and faults (simulated failures) in `options`. */
  use(options: ClusterOptions): void {
    const { faults } = options;
    if (!deepEqual(faults, this.options.faults))
      this.sim.spawn('operator', () => this.changeFaults(faults ?? []));
    this.options = options;
    this.server.use(createAdmissionChain(options.admission), options.authorizers);
    this.scheduler.use(options.scheduler);
  }

  async changeFaults(change: FaultChange): Promise<void> {
    const { changeFaults } = await this.sim.load(() => import('./faults.ts'));
    await changeFaults(change, this);
  }

  async #start(): Promise<void> {
    const { sim, trace } = this;
    trace.paused = true;
    try {
      await this.scheduler.start();
      for (const kubelet of this.kubelets) await kubelet.start();
      if (this.options.controllers ?? this.options.admission)
        (await sim.load(() => import('./date-in-hooks.ts'))).useClusterDate();
      if (this.options.controllers) {
        const { startOwnControllers } = await sim.load(() => import('../controllers/own/start.ts'));
        await startOwnControllers(this, this.#createClient.bind(this));
      }
    } catch (error) {
      this.#startupError = error;
      return;
    }
    sim.resetClock();
    trace.paused = false;
    watchForUnsimulatedFields(sim, trace);
    const notifyWrite = startControllers(
      trace,
      this.#nodes,
      { sim, connect: this.#createClient.bind(this) },
      (service) =>
        sim.spawn('kube-proxy', async () => {
          (await sim.load(() => import('./kube-proxies.ts'))).startKubeProxies(sim, this.network, service);
        }),
    );
    const { faults, etcd, kubeSystem } = this.options;
    try {
      if (kubeSystem)
        await (await sim.load(() => import('./kube-system/install.ts'))).installKubeSystem(this, notifyWrite);
      if (etcd) await (await sim.load(() => import('./on-demand.ts'))).ensureEtcdOperator(this, etcd);
      if (faults) await this.changeFaults(faults);
    } catch (error) {
      this.#startupError = error;
    }
  }

  /** Loads the network that containers use to reach Services and other Pods. */
  async #loadServiceNetwork(): Promise<ClusterNetwork> {
    const { serviceNetwork } = await this.sim.load(() => import('./service-network.ts'));
    return serviceNetwork(this.sim, this.network);
  }

  #createClient(name: string, commonName: string, organizations: readonly string[] = []): ApiClient {
    return new ApiClient(this.network.connectInstantly(name, { commonName, organizations }), name);
  }

  #createKubelet({ name: nodeName, images = [] }: NodeOptions, index: number, registry: Registry): Kubelet {
    const { sim, trace } = this;
    const client = this.#createClient(`kubelet/${nodeName}`, `system:node:${nodeName}`, ['system:nodes']);
    const [podCidr, address] = [podCidrOf(index), nodeAddressOf(index)];
    const runtime = new Containerd({ sim, trace, nodeName, podCidr, address, registry, images });
    return new Kubelet({ sim, trace, client, nodeName, runtime });
  }
}
