/** Records the pings and connections of a node's shell, with the interface that each one leaves through. */
import { ConnectionError, type NetworkNamespace } from '../../linux/network.ts';
import { hasCarrier } from '../../linux/network-stack.ts';
import { STEP } from '../../sim/step.ts';
import type { Node } from '../tasks/task.ts';
import type { ContainerdEvents } from '../trace-events.ts';
import { stackOf } from './routing.ts';

export function tracedNetwork(node: Node, network: NetworkNamespace): NetworkNamespace {
  const record = (packet: Omit<ContainerdEvents['packet.sent'], 'link'>): void => {
    const link = stackOf(node).routeTo(packet.to)?.link;
    const egress = link && { link: { name: link.name, isUp: hasCarrier(link) } };
    const lost = packet.outcome === 'lost' && { interfaces: [...stackOf(node).links.keys()] };
    node.emit('packet.sent', STEP.cniAdd, { ...packet, ...egress, ...lost }, { aside: true });
  };
  return {
    ...network,
    connect: async (to, port, wait) => {
      try {
        const listener = await network.connect(to, port, wait);
        record({ to, port, outcome: 'answered' });
        return listener;
      } catch (error) {
        const isRefused = error instanceof ConnectionError && error.reason === 'refused';
        record({ to, port, outcome: isRefused ? 'refused' : 'lost' });
        throw error;
      }
    },
    isReachable: async (to) => {
      const isReachable = await network.isReachable(to);
      record({ to, outcome: isReachable ? 'answered' : 'lost' });
      return isReachable;
    },
  };
}
