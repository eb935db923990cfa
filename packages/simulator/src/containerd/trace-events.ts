import type { LogSummary } from '../linux/log-files.ts';
import type { Micros } from '../sim/time.ts';

/** The trace events of containerd, and of the programs in its containers. */
export interface ContainerdEvents {
  'namespace.created': { readonly path: string };
  'registry.requested': { readonly method: string; readonly uri: string };
  'registry.answered': {
    readonly uri: string;
    readonly status: number;
    readonly bytes: number;
    readonly mediaType?: string;
  };
  'layer.unpacked': { readonly digest: string; readonly bytes: number; readonly micros: number };
  'image.created': { readonly image: string; readonly id: string };
  'container.state': {
    readonly pod: string;
    readonly container: string;
    readonly id: string;
    readonly state: 'created' | 'running' | 'exited';
    readonly exitCode?: number;
    /** The last line in the log of a container that has failed. */
    readonly lastLine?: string;
    /** The command line of a container that was just created. `image` is set at the same time. */
    readonly args?: readonly string[];
    readonly image?: {
      readonly entrypoint: readonly string[];
      readonly cmd: readonly string[];
      /** The compressed size of each layer, the base first. */
      readonly layerBytes: readonly number[];
    };
  };
  /** The stop signal, or SIGKILL, has reached a container's first process. */
  'container.signaled': {
    readonly pod: string;
    readonly container: string;
    readonly id: string;
    /** The signal's name, such as `SIGTERM`. */
    readonly signal: string;
    readonly effect: 'handled' | 'dropped' | 'fatal';
    /**
     * The state of a shell's trap handler for an earlier signal. A trap waits for the current command to end.
     */
    readonly trap?: 'waiting' | 'running' | 'returned';
    /**
     * The container's processes, main one first. Empty if they were never simulated (deferred-program.ts).
     */
    readonly processes: readonly { readonly pid: number; readonly command: string }[];
  };
  /** runc has started an extra command in a container, as for `kubectl exec`. */
  'exec.started': {
    readonly pod: string;
    readonly container: string;
    readonly id: string;
    readonly command: readonly string[];
    /** The container's log at this moment, unless its file is missing. */
    readonly log?: LogSummary;
  };
  /** An extra command in a container has ended. This event's `cause` is the matching `exec.started`. */
  'exec.finished': {
    readonly pod: string;
    readonly container: string;
    readonly id: string;
    readonly exitCode: number;
    readonly log?: LogSummary;
  };
  /** A container's log file has disappeared during a command in `cluster.ssh`. */
  'log.removed': {
    readonly pod: string;
    readonly container: string;
    readonly id: string;
    readonly path: string;
  };
  /** A command in `cluster.ssh` has tried to reach an address. A ping has no port. */
  'packet.sent': {
    readonly to: string;
    readonly port?: number;
    /** The interface that the node's routes chose, and whether both of its ends were up. */
    readonly link?: { readonly name: string; readonly isUp: boolean };
    /** The names of all the node's interfaces. Only set if the packet was lost. */
    readonly interfaces?: readonly string[];
    readonly outcome: 'answered' | 'refused' | 'lost';
  };
  /** DNS has answered a container. The same answer to the same question doesn't get another event. */
  'dns.answered': {
    readonly client: string;
    /** The name that the program asked for, such as `web`. */
    readonly name: string;
    /** The full names that its resolver tried, in order. */
    readonly tried: readonly string[];
    /** The resolved IP addresses. Empty if there's no such name. */
    readonly addresses: readonly string[];
  };
  /** A connection from a Pod, or from a node to a Service, has been accepted or has failed. */
  'traffic.sent': {
    /**
     * The Pod that opened the connection, such as `default/client`. Undefined for a node's own connection.
     */
    readonly client?: string;
    /** The client's node. */
    readonly node: string;
    readonly to: string;
    readonly port: number;
    /** The Service whose kube-proxy rule matched. `endpoint` is the backend that the rule picked. */
    readonly service?: string;
    readonly endpoint?: { readonly address: string; readonly port: number; readonly pod?: string };
    readonly sentAt: Micros;
    readonly outcome: 'answered' | 'refused' | 'no endpoints' | 'timed out' | 'unreachable';
  };
  /**
   * A port in a Pod has had its first connection or probe, and its program has been listening since `since`. Port 0
   * stands for all ports.
   */
  'port.opened': { readonly pod: string; readonly port: number; readonly since: Micros };
  /** The program has stopped listening on a port that had a `port.opened`. */
  'port.closed': { readonly pod: string; readonly port: number };
}
