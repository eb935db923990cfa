/**
 * Rejects nodes where another Pod already uses a host port that this Pod needs.
 * Source: plugins/nodeports, 1.36.4.
 */
import {
  type FilterPlugin,
  type HostPort,
  HostPorts,
  hostPortsFragment,
  hostPortsOf,
  type PreFilterPlugin,
  type QueueingHintFunction,
  type ReadonlyPod,
  type SignPlugin,
  Status,
} from '#engine';

const reason = "node(s) didn't have free ports for the requested pod ports";
const stateKey = 'PreFilterNodePorts';

export const NodePorts = {
  name: 'NodePorts',
  preFilter(pod, _nodes, state) {
    const ports = hostPortsOf(pod);
    if (ports.length === 0) return Status.skip();
    state.write(stateKey, ports);
    return undefined;
  },
  filter(pod, node, state) {
    const ports = state.read<HostPort[]>(stateKey) ?? hostPortsOf(pod);
    return ports.some((port) => node.usedPorts.conflicts(port)) ? Status.unschedulable(reason) : undefined;
  },
  signPod: (pod) => [hostPortsFragment(pod)],
  eventsToRegister: () => [
    { resource: 'Pod', actions: ['Delete'], hint: podDeleted },
    { resource: 'Node', actions: ['Add'] },
  ],
} satisfies PreFilterPlugin & FilterPlugin & SignPlugin;

/** Asks for a retry if the deleted Pod used a host port that the waiting Pod needs. */
const podDeleted: QueueingHintFunction = (pod, before) => {
  const deleted = before as ReadonlyPod;
  if (!deleted.spec.nodeName && !deleted.status?.nominatedNodeName) return 'QueueSkip';
  const freed = new HostPorts();
  for (const port of hostPortsOf(deleted)) freed.add(port);
  return hostPortsOf(pod).some((port) => freed.conflicts(port)) ? 'Queue' : 'QueueSkip';
};
