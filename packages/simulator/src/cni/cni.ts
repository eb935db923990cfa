/**
 * Step 18, CNI ADD: sets up a Pod's network. The node's configured plugins run one after another, and each
 * gets the previous plugin's result. The loopback plugin isn't part of that chain, and runs in parallel.
 * Source: containerd/go-cni 1.1, containernetworking/cni libcni; a real node's recording (recordings/story/nginx.json).
 */
import type { RandomStream } from '../sim/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import { micros, millis } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import { hostLocal } from './host-local.ts';
import { loopback } from './loopback.ts';
import type {
  CniConfig,
  CniEnvironment,
  CniPlugin,
  CniPlugins,
  CniResult,
  CniState,
  PortMapping,
} from './plugin.ts';
import { portmap } from './portmap.ts';
import { ptp } from './ptp.ts';

/** The delay between starting the loopback plugin and starting the others, as measured on a real cluster. */
const LIST_STARTS_AFTER_MICROS = millis(1);

export const addPlugins: CniPlugins = { loopback, ptp, 'host-local': hostLocal, portmap };

export const LOOPBACK: CniConfig = { cniVersion: '0.3.1', name: 'cni-loopback', type: 'loopback' };

/** The details of a sandbox that CNI plugins need. */
export interface SandboxNetwork {
  readonly id: string;
  /** The path of the sandbox's network namespace. It's empty after the namespace is removed. */
  netns: string;
  readonly pod: { readonly name: string; readonly namespace: string; readonly uid: string };
  readonly portMappings?: readonly PortMapping[] | undefined;
  result?: CniResult;
}

/** A network configuration file in /etc/cni/net.d. It lists the plugins to run, in order. */
export interface NetworkList {
  readonly cniVersion: string;
  readonly name: string;
  readonly plugins: readonly { readonly type: string; readonly [key: string]: unknown }[];
}

export class Cni implements CniState {
  readonly nodeAddress: string;
  readonly podCidr: string;
  readonly leases: CniState['leases'] = new Map();
  readonly newPairs: CniState['newPairs'] = new Map();
  readonly portMaps: CniState['portMaps'] = new Map();
  /**
   * Throws if a plugin is missing or misconfigured. This function is undefined until `installation.ts` has
   * put the plugins' files on the node's disk.
   */
  verify?: (type: string, config: CniConfig) => void;
  readonly #sim: Simulation;
  readonly #emit: Emit;
  readonly #random: RandomStream;

  constructor(sim: Simulation, trace: Trace, nodeName: string, podCidr: string, nodeAddress = '') {
    this.#sim = sim;
    this.#emit = trace.emitter(`cni/${nodeName}`);
    this.#random = sim.random(`cni/${nodeName}`);
    this.podCidr = podCidr;
    this.nodeAddress = nodeAddress;
  }

  /**
   * Returns the node's network configuration. installation.ts replaces this with a function that reads the
   * disk.
   */
  list = (): NetworkList => ({
    cniVersion: '1.0.0',
    name: 'kindnet',
    plugins: [
      {
        type: 'ptp',
        ipMasq: false,
        mtu: 1500,
        ipam: {
          type: 'host-local',
          dataDir: '/run/cni-ipam-state',
          ranges: [[{ subnet: this.podCidr }]],
          routes: [{ dst: '0.0.0.0/0' }],
        },
      },
      { type: 'portmap', capabilities: { portMappings: true } },
    ],
  });

  /** The configuration that each plugin in the list receives. */
  configs({ portMappings, result }: SandboxNetwork): CniConfig[] {
    const { plugins, ...network } = this.list();
    return plugins.map((entry) => ({
      ...network,
      ...entry,
      ...(portMappings && 'capabilities' in entry && { runtimeConfig: { portMappings } }),
      ...(result && { prevResult: result }),
    }));
  }

  /** Sets up the sandbox's network, and returns the last plugin's result. Rejects if a plugin fails. */
  async add(sandbox: SandboxNetwork): Promise<CniResult> {
    const configs = this.configs(sandbox);
    let failure: unknown;
    const addLoopback = () => this.call(addPlugins, LOOPBACK, buildCniEnvironment('ADD', sandbox, 'lo'));
    const lo = this.#sim.spawn(`cni loopback ${sandbox.id.slice(0, 12)}`, async () => {
      await addLoopback().catch((error) => (failure = error));
    });
    await this.#sim.spend(LIST_STARTS_AFTER_MICROS);
    let result: CniResult | undefined;
    for (const config of configs) {
      const input = { ...config, ...(result && { prevResult: result }) };
      result = await this.call(addPlugins, input, buildCniEnvironment('ADD', sandbox, 'eth0'));
    }
    await this.#sim.join(lo);
    if (failure) throw failure;
    return result as CniResult;
  }

  /** Runs a plugin. If the plugin fails, its name is added to the error message. */
  async call(plugins: CniPlugins, config: CniConfig, env: CniEnvironment): Promise<CniResult | undefined> {
    try {
      return await this.invoke(plugins, config.type, config, env);
    } catch (error) {
      const action = plugins === addPlugins ? 'add' : 'delete';
      throw new Error(`plugin type="${config.type}" failed (${action}): ${(error as Error).message}`);
    }
  }

  /** Runs a plugin, and records its input and output in the trace. */
  async invoke(
    plugins: CniPlugins,
    plugin: string,
    config: CniConfig,
    env: CniEnvironment,
  ): Promise<CniResult | undefined> {
    this.verify?.(plugin, config);
    const { run, micros: span } = plugins[plugin] as CniPlugin;
    const command = env.CNI_COMMAND;
    const began = this.#sim.now;
    const cause = this.#emit('cni.called', { plugin, command, env, stdin: config });
    const delegate = () => this.invoke(plugins, config.ipam?.type ?? '', config, env);
    await this.#sim.spend(micros(span / 2));
    const answer: { stdout?: CniResult; error?: string } = {};
    try {
      const result = await run(config, env, { node: this, random: this.#random, delegate });
      if (result) answer.stdout = result;
      return answer.stdout;
    } catch (error) {
      answer.error = (error as Error).message;
      throw error;
    } finally {
      await this.#sim.spend(micros(span / 2));
      this.#emit('cni.answered', { plugin, command, ...answer, micros: this.#sim.now - began }, { cause });
    }
  }
}

export function buildCniEnvironment(
  command: 'ADD' | 'DEL' | 'CHECK',
  { id, netns, pod }: SandboxNetwork,
  interfaceName: string,
): CniEnvironment {
  return {
    CNI_COMMAND: command,
    CNI_CONTAINERID: id,
    CNI_NETNS: netns,
    CNI_IFNAME: interfaceName,
    CNI_ARGS: `IgnoreUnknown=1;K8S_POD_NAMESPACE=${pod.namespace};K8S_POD_NAME=${pod.name};K8S_POD_INFRA_CONTAINER_ID=${id};K8S_POD_UID=${pod.uid}`,
    CNI_PATH: '/opt/cni/bin',
  };
}
