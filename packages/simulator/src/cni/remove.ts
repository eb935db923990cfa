/** CNI DEL: removes a sandbox's network by running the plugins in reverse order. It's safe to repeat. */
import { buildCniEnvironment, type Cni, LOOPBACK, type SandboxNetwork } from './cni.ts';
import { networkOf } from './node-network.ts';
import type { CniPlugins, CniState } from './plugin.ts';

const plugins: CniPlugins = {
  loopback: { micros: 4_000, run: () => {} },
  portmap: {
    micros: 6_000,
    run: (_, { CNI_CONTAINERID }, { node }) => void node.portMaps.delete(CNI_CONTAINERID),
  },
  ptp: {
    micros: 24_000,
    async run(_, { CNI_CONTAINERID }, { node, delegate }) {
      removeNamespace(node, CNI_CONTAINERID);
      return delegate();
    },
  },
  'host-local': {
    micros: 4_000,
    run: (_, { CNI_CONTAINERID }, { node }) => releaseAddress(node, CNI_CONTAINERID),
  },
};

/** Runs DEL on each plugin, and clears the sandbox's network details. Rejects if a plugin fails. */
export async function removeNetwork(cni: Cni, sandbox: SandboxNetwork): Promise<void> {
  const configs = cni.configs(sandbox);
  await cni.call(plugins, LOOPBACK, buildCniEnvironment('DEL', sandbox, 'lo'));
  for (const config of configs.reverse())
    await cni.call(plugins, config, buildCniEnvironment('DEL', sandbox, 'eth0'));
  sandbox.netns = '';
  delete sandbox.result;
}

/** Removes a Pod's network namespace. As in Linux, that also deletes both ends of its veth pair. */
function removeNamespace(node: CniState, id: string): void {
  const { pods } = networkOf(node);
  for (const link of pods.get(id)?.links.values() ?? []) if (link.peer) link.stack.removeLink(link);
  pods.delete(id);
}

function releaseAddress({ leases }: CniState, id: string): void {
  for (const [address, container] of leases) if (container === id) leases.delete(address);
}

/** Cleans up a partly created network directly, for cases where the plugins can't run. */
export function forgetNetwork(node: CniState, id: string): void {
  removeNamespace(node, id);
  releaseAddress(node, id);
  node.portMaps.delete(id);
}
