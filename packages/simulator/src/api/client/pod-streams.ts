/**
 * The log, exec, attach and port-forward streams. Their route is API server, kubelet, container runtime.
 *
 * A client in the engine opens a stream with a plain request to `/api/v1/namespaces/NS/pods/NAME`:
 * - `GET …/log` returns the log's text. Its `query` can have `container`, `previous`, `tailLines`, `sinceSeconds`,
 *   `sinceTime`, `timestamps` and `limitBytes`. With `follow: 'true'`, the response's body is an OutputStream.
 * - `POST …/exec` returns a ProcessStream. Send `query: { container, tty }` and `repeatedQuery: { command: ['ls'] }`.
 *   `bodyText` is the command's input. To send more input later, add `stdin: 'true'` to the query and call `write`.
 * - `POST …/attach` is like `exec` without a command. The stream ends when the container exits or you call `close`.
 * - `POST …/portforward` returns a PortForwarder, and needs no query.
 */
import type { Channel } from '../../sim/channel.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';

export interface OutputPiece {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

export interface OutputStream {
  /** The process's output. The channel closes when the output ends. */
  readonly output: Channel<OutputPiece>;
  /** Why the connection broke, or the process couldn't start, as kubectl prints it after `error: `. */
  readonly error?: string | undefined;
  /** Ends the connection, as Ctrl-C in kubectl does. */
  close(): void;
}

export interface ProcessStream extends OutputStream {
  /** The process's exit code. It's undefined until `output` has closed. */
  readonly exitCode: number | undefined;
  /** This channel gets a message each time the process starts waiting for input. */
  readonly reads: Channel<true>;
  /** Writes to the process's standard input. */
  write(text: string): void;
  /** Closes the process's standard input, as Ctrl-D does. */
  endInput(): void;
}

/** Opens connections to a Pod's ports. `L` is the type of the server on a port, a `Listener` from linux/network.ts. */
export interface PortForwarder<L> {
  /** Connects to a port. If that fails, `error` is the message that the kubelet sends to the client. */
  connect(port: number): Promise<{ readonly listener: L } | { readonly error: string }>;
  /** The client can set this. It's called if the connection to the node breaks. */
  onLost?: () => void;
  close?(): void;
}

/** A request to the kubelet's port 10250. Source: pkg/kubelet/server/server.go, 1.36.4. */
export interface KubeletRequest {
  /** The endpoint and its target, such as `/containerLogs/NAMESPACE/POD/CONTAINER` or `/exec/…`. */
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  readonly command: readonly string[];
  readonly stdin: string;
}

/** Handles the requests to a kubelet. The body of an error response is plain text. */
export type KubeletServer = (
  request: KubeletRequest,
) => Promise<{ readonly status: number; readonly body: unknown }>;

/** Each kubelet's HTTP server (port 10250), by a name such as `kubelet/node-1`. */
export const kubeletServers: PerSimulation<Map<string, KubeletServer>> = perSimulation(() => new Map());

/**
 * The URLs that the container runtime has returned from `Exec` and `Attach`. Each one maps to a function that
 * opens the stream, and can be used only once.
 */
export const streamUrls: PerSimulation<
  Map<string, (stdin: string, more: boolean) => Promise<ProcessStream>>
> = perSimulation(() => new Map());

/** Removes a single-use URL from `urls`, and returns the function that opens its stream. */
export function openUrl<T>(urls: Map<string, T>, url: string): T {
  const connect = urls.get(url);
  if (!connect) throw new Error(`the runtime doesn't serve ${url}`);
  urls.delete(url);
  return connect;
}
