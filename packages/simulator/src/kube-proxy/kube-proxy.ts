/**
 * One node's kube-proxy. It watches Services and EndpointSlices, and writes the node's rules a moment after they
 * change. It never handles a connection. Source: pkg/proxy/iptables/proxier.go and cmd/kube-proxy/app/server.go, 1.36.4.
 */
import type { ApiClient } from '../api/client/client.ts';
import { Informer } from '../api/client/informer.ts';
import type { Node, Service } from '../api/generated/core-v1.ts';
import type { EndpointSlice } from '../api/generated/discovery-v1.ts';
import { deepEqual, deepFreeze, objectKey } from '../api/object.ts';
import { succeeds } from '../api/status.ts';
import type { Simulation } from '../sim/simulation.ts';
import { STEP } from '../sim/step.ts';
import { type Micros, millis, seconds } from '../sim/time.ts';
import { type Emit, type Trace, UNTRACED } from '../trace/trace.ts';
import { BoundedFrequencyRunner } from './bounded-frequency-runner.ts';
import { buildServiceRules, type ProxyNode, type ServiceRule } from './rules.ts';

const MIN_SYNC_PERIOD = seconds(1);
/**
 * How long iptables-save and iptables-restore take. This is the fastest sync that we recorded from a real
 * kube-proxy (recordings/life), on a busy machine.
 */
const RESTORE_MICROS = millis(26);

export interface KubeProxyOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly client: ApiClient;
  readonly nodeName: string;
}

export class KubeProxy {
  /** The rules that the node's kernel has now. */
  rules: readonly ServiceRule[] = [];
  readonly #sim: Simulation;
  readonly #emit: Emit;
  readonly #client: ApiClient;
  #node: ProxyNode;
  readonly #services: Informer<Service>;
  readonly #slices: Informer<EndpointSlice>;
  readonly #runner: BoundedFrequencyRunner;

  constructor({ sim, trace, client, nodeName }: KubeProxyOptions) {
    const name = `kube-proxy/${nodeName}`;
    this.#sim = sim;
    this.#emit = trace.emitter(name);
    this.#client = client;
    this.#node = { name: nodeName };
    this.#services = new Informer(sim, client, '/api/v1/services', {
      labelSelector: '!service.kubernetes.io/service-proxy-name',
    });
    this.#slices = new Informer(sim, client, '/apis/discovery.k8s.io/v1/endpointslices', {
      labelSelector: '!service.kubernetes.io/headless',
    });
    this.#runner = new BoundedFrequencyRunner({
      sim,
      name,
      minInterval: MIN_SYNC_PERIOD,
      work: (requestedAt) => this.#syncProxyRules(requestedAt),
    });
  }

  /**
   * Starts the informers. A real kube-proxy would already be running, so this isn't traced, and existing
   * Services get their rules immediately.
   * @param written the Service that was just written, such as `default/web`. It has to wait for a sync.
   */
  async start(written?: string): Promise<void> {
    const { cause } = this.#sim;
    this.#sim.cause = UNTRACED;
    await this.#services.start();
    await this.#slices.start();
    this.#sim.cause = cause;

    const known = [...this.#services.store.values()].filter((service) => objectKey(service) !== written);
    this.rules = this.#rulesOf(known);
    if (written) this.#runner.run();
    this.#watch();
  }

  #watch(): void {
    const sync = (): void => this.#runner.run();
    const serviceChanged = (before: Service[], after: Service[]): void => {
      if (!deepEqual(buildServiceRules(before, [], this.#node), buildServiceRules(after, [], this.#node)))
        sync();
    };
    this.#services.handle({
      added: (service) => serviceChanged([], [service]),
      updated: (before, after) => serviceChanged([before], [after]),
      deleted: (service) => serviceChanged([service], []),
    });
    this.#slices.handle({ added: sync, updated: sync, deleted: sync });
  }

  async #syncProxyRules(requestedAt: Micros): Promise<void> {
    const startedAt = this.#sim.now;
    if (this.#needsZone()) await this.#readZone();
    // A change that arrives after this line has to wait for the next sync.
    const rules = this.#rulesOf([...this.#services.store.values()]);
    await this.#sim.sleep(RESTORE_MICROS);
    this.rules = rules;
    this.#emit('proxy.synced', STEP.cniAdd, { node: this.#node.name, rules, requestedAt, startedAt });
  }

  #needsZone(): boolean {
    return [...this.#slices.store.values()].some(({ endpoints }) =>
      endpoints?.some(({ hints }) => hints?.forZones),
    );
  }

  /**
   * Fetches the node's zone, and keeps the old value if the request fails. A real kube-proxy watches its Node
   * instead.
   */
  async #readZone(): Promise<void> {
    const { name } = this.#node;
    const read = async (): Promise<void> => {
      const { metadata } = await this.#client.get<Node>(`/api/v1/nodes/${name}`);
      this.#node = { name, zone: metadata.labels?.['topology.kubernetes.io/zone'] };
    };
    await succeeds(read());
  }

  #rulesOf(services: readonly Service[]): readonly ServiceRule[] {
    return deepFreeze(buildServiceRules(services, [...this.#slices.store.values()], this.#node));
  }
}
