/** Records what a Pod's programs do on the network: the names they look up, their connections, and their ports. */
import { ConnectionError, type Listener, type Ports, type ServiceRoute } from '../../linux/network.ts';
import { STEP } from '../../sim/step.ts';
import type { Micros } from '../../sim/time.ts';
import type { Emit } from '../../trace/trace.ts';
import { type Node, nodeNameOf, podKey, type Sandbox } from '../tasks/task.ts';
import type { ContainerdEvents } from '../trace-events.ts';

type Traffic = ContainerdEvents['traffic.sent'];

const ASIDE = { aside: true };

/**
 * The pending `port.opened` event of each listener, which is emitted on its first connection. Idle servers
 * start lazily (deferred-program.ts), and the trace must be the same no matter when that happens.
 */
const pendingOpenEvents = new WeakMap<Listener, () => void>();

export function flushPortOpened(listener: Listener): void {
  pendingOpenEvents.get(listener)?.();
  pendingOpenEvents.delete(listener);
}

export class TrafficEvents {
  readonly #node: Node;
  readonly #emit: Emit;
  readonly #emitDns: Emit;
  /** The Pod's `namespace/name`, or undefined for the node's own programs. */
  readonly #pod: string | undefined;
  readonly #answers = new Map<string, string>();

  constructor(node: Node, sandbox: Sandbox | undefined) {
    this.#node = node;
    this.#emit = node.trace.emitter(`kernel/${nodeNameOf(node)}`);
    this.#emitDns = node.trace.emitter('coredns');
    this.#pod = sandbox && podKey(sandbox.config);
  }

  /**
   * Records a DNS lookup, unless the answer is the same as last time, so that a loop doesn't flood the trace.
   */
  recordLookup(name: string, tried: readonly string[], addresses: readonly string[]): void {
    if (!this.#pod || this.#answers.get(name) === addresses.join()) return;
    this.#answers.set(name, addresses.join());
    this.#emitDns('dns.answered', STEP.cniAdd, { client: this.#pod, name, tried, addresses }, ASIDE);
  }

  /** Opens a connection with `connect`, and traces the outcome, such as `answered` or `refused`. */
  async traceConnection(
    { to, port }: Pick<Traffic, 'to' | 'port'>,
    route: ServiceRoute | undefined,
    connect: () => Promise<Listener>,
  ): Promise<Listener> {
    // Skip a node's own connections unless they go to a Service. traced-network.ts records them as
    // `packet.sent`.
    if (!this.#pod && !route) return connect();
    const sent = {
      ...(this.#pod && { client: this.#pod }),
      node: nodeNameOf(this.#node),
      to,
      port,
      ...(route && { service: route.service }),
      ...(route?.endpoint && { endpoint: route.endpoint }),
      sentAt: this.#node.sim.now,
    };
    const record = (outcome: Traffic['outcome']): void => {
      this.#emit('traffic.sent', STEP.cniAdd, { ...sent, outcome }, ASIDE);
    };
    try {
      const listener = await connect();
      record('answered');
      return listener;
    } catch (error) {
      if (error instanceof ConnectionError) record(outcomeOf(error, route));
      throw error;
    }
  }

  /**
   * Wraps a Pod's port table so that it emits `port.opened` and `port.closed`. `now` is its programs' clock.
   */
  tracePorts(listeners: Map<number, Listener>, now: () => Micros): Ports {
    const pod = this.#pod;
    if (!pod) return listeners;
    return {
      has: (port) => listeners.has(port),
      entries: () => listeners.entries(),
      set: (port, listener) => {
        const since = now();
        const opened = () => this.#emit('port.opened', STEP.runc, { pod, port, since }, ASIDE);
        if (listener.isTraced) opened();
        else pendingOpenEvents.set(listener, opened);
        listeners.set(port, listener);
      },
      delete: (port) => {
        const listener = listeners.get(port);
        listeners.delete(port);
        if (listener && !pendingOpenEvents.has(listener))
          this.#emit('port.closed', STEP.runc, { pod, port }, ASIDE);
      },
    };
  }
}

function outcomeOf({ reason }: ConnectionError, route: ServiceRoute | undefined): Traffic['outcome'] {
  if (reason === 'refused') return route && !route.endpoint ? 'no endpoints' : 'refused';
  return reason === 'timeout' ? 'timed out' : 'unreachable';
}
