/**
 * The cluster behind `one-pod serve`. It has the same components as a `Cluster`, but it starts from saved
 * objects and any clock time, can leave components out, and keeps no trace.
 *
 * It's separate from `Cluster` so that browsers don't download these features. Add any new component both
 * here and in components.ts. This cluster may run for weeks, so every cache in a component needs a size limit
 * (`npm run bench -- serve-memory`).
 */
import { ApiClient } from '../../api/client/client.ts';
import type { Node } from '../../api/generated/core-v1.ts';
import { StatusError } from '../../api/status.ts';
import { createAdmissionChain } from '../../apiserver/admission/chain.ts';
import type { ApiServer } from '../../apiserver/api-server.ts';
import { Containerd } from '../../containerd/containerd.ts';
import { Registry } from '../../containerd/images/registry.ts';
import {
  type OutsideSigner,
  outsideSigner,
} from '../../controllers/certificates/certificatesigningrequest-signing-controller.ts';
import { ControllerManager } from '../../controllers/controller-manager.ts';
import { Etcd, EtcdError } from '../../etcd/etcd.ts';
import { Kubelet } from '../../kubelet/kubelet.ts';
import { Scheduler } from '../../scheduler/scheduler.ts';
import { Simulation } from '../../sim/simulation.ts';
import type { Micros } from '../../sim/time.ts';
import { Trace } from '../../trace/trace.ts';
import { Network } from '../../wire/dial-tcp-tls.ts';
import { OutsideClients, type ServeOptions } from '../../wire/http/outside-clients.ts';
import { describeIdleKind, idleKinds, kindNameOf } from '../idle-reasons.ts';
import { startKubeProxies } from '../kube-proxies.ts';
import { provideNetwork } from '../provide-network.ts';
import { serviceNetwork } from '../service-network.ts';
import { reconcileDefaultRoles } from './default-roles.ts';
import { compactPeriodically, expireSavedEvents } from './housekeeping.ts';
import {
  ALL_KEYS,
  openBuiltInKinds,
  restoreServer,
  type SavedState,
  type SavedWrite,
  toSavedWrite,
} from './saved-state.ts';

export interface StandaloneOptions extends Pick<ServeOptions, 'wallClock'> {
  /** The random seed. Use a new one for each start, or UIDs will repeat. */
  readonly seed: number;
  readonly now: Micros;
  readonly state: SavedState;
  /**
   * The key that signs service account tokens. It's derived from the CA's key, since `seed` has only 32 bits.
   */
  readonly tokenKey: readonly number[];
  /** The names of the nodes to start a kubelet for. A name without a Node object is skipped. */
  readonly kubelets: readonly string[];
  readonly scheduler: boolean;
  readonly controllers: boolean;
  readonly disabledAdmissionPlugins: readonly string[];
  readonly sign: OutsideSigner;
  /** Called with each write, before any client learns about it. */
  onWrite(write: SavedWrite): void;
  /** Called with an unexpected error in a request, or in one of the cluster's processes. */
  onError(error: unknown): void;
  /** Called with each line of the components' log. */
  log(line: string): void;
}

interface Parts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly server: ApiServer;
  connect(name: string, user: string, groups?: readonly string[]): ApiClient;
}

export async function startStandalone(options: StandaloneOptions): Promise<OutsideClients> {
  const sim = new Simulation({ seed: options.seed });
  sim.log = options.log;
  outsideSigner(sim).sign = options.sign;
  const clients = await sim.call('start-up', async () => {
    await sim.sleep(options.now);
    return new OutsideClients(sim, await startComponents(sim, options), options);
  });
  // The simulation reports errors by rejecting pending calls, so always keep one call pending.
  const listenForFailure = (): void =>
    void sim
      .call('the cluster', () => sim.block('a failure', () => {}))
      .catch((error: unknown) => {
        options.onError(error);
        listenForFailure();
      });
  listenForFailure();
  void clients.ended.then(() => sim.letGo());
  return clients;
}

async function startComponents(sim: Simulation, options: StandaloneOptions): Promise<Network> {
  const { state } = options;
  const trace = new Trace(sim);
  trace.paused = true;
  const etcd = new Etcd(sim, trace);
  const admission = createAdmissionChain({ disabled: options.disabledAdmissionPlugins });
  const server = await restoreServer(state, { sim, trace, etcd, admission });
  server.tokens.key = options.tokenKey;
  server.failed = (error) => {
    if (!(error instanceof StatusError || error instanceof EtcdError)) options.onError(error);
  };
  const network = new Network(sim, trace, server);
  provideNetwork(sim, () => serviceNetwork(sim, network));
  const connect: Parts['connect'] = (name, commonName, organizations = []) =>
    new ApiClient(network.connectInstantly(name, { commonName, organizations }), name);

  const controllers = options.controllers ? new ControllerManager({ sim, connect }) : undefined;
  const notifyControllers = ({ key, object }: SavedWrite): void =>
    controllers?.written(key.split('/')[2] ?? '', object);
  const noteIdleKind = createIdleKindLogger(sim);
  followWrites(etcd, server, (write) => {
    options.onWrite(write);
    noteIdleKind(write);
    notifyControllers(write);
  });
  openBuiltInKinds(server);
  await reconcileDefaultRoles(server);
  state.writes.forEach(notifyControllers);
  if (options.scheduler)
    await new Scheduler({ sim, trace, client: connect('kube-scheduler', 'system:kube-scheduler') }).start();
  await startKubelets(options.kubelets, { sim, trace, server, connect });
  startKubeProxies(sim, network);
  sim.spawn('compaction', () => compactPeriodically(server, etcd));
  sim.spawn('expiry of saved Events', () => expireSavedEvents(sim, etcd, state));
  return network;
}

/** Returns a function that logs, once for each built-in kind, that its objects have no effect. */
function createIdleKindLogger(sim: Simulation): (write: SavedWrite) => void {
  const seen = new Set<string>();
  return ({ object }) => {
    const why = object && !seen.has(object.kind) && idleKinds[kindNameOf(object)];
    if (!why) return;
    seen.add(object.kind);
    sim.log(describeIdleKind(object.kind, why));
  };
}

function followWrites(etcd: Etcd, { sim, storage }: ApiServer, onWrite: (write: SavedWrite) => void): void {
  const { responses } = etcd.watch(ALL_KEYS);
  sim.spawn('writes to etcd', async () => {
    for (let response = await responses.receive(); response; response = await responses.receive())
      for (const { kv } of response.events) onWrite(toSavedWrite(kv, storage));
  });
}

async function startKubelets(names: readonly string[], parts: Parts): Promise<void> {
  const { sim, trace, server, connect } = parts;
  const registry = new Registry();
  for (const nodeName of names) {
    const node = server.lookup<Node>('', 'nodes', '', nodeName);
    const podCidr = node?.spec.podCIDR;
    const address = node?.status.addresses?.[0]?.address ?? '';
    if (!podCidr) continue;
    const runtime = new Containerd({ sim, trace, nodeName, podCidr, address, registry, images: [] });
    const client = connect(`kubelet/${nodeName}`, `system:node:${nodeName}`, ['system:nodes']);
    await new Kubelet({ sim, trace, client, nodeName, runtime }).start();
  }
}
