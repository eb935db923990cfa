/**
 * Logs the headers and responses on a client's connection, because the trace doesn't include them.
 * capture.ts turns this log into bytes when someone calls `cluster.wire()`.
 */
import type { ApiRequest, ApiResponse, ClientCertificate, Transport } from '../../api/client/client.ts';
import type { OutputPiece, OutputStream } from '../../api/client/pod-streams.ts';
import type { KubeObject, WatchEvent } from '../../api/object.ts';
import type { Channel } from '../../sim/channel.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Micros } from '../../sim/time.ts';

/** The parts of a client's kubeconfig and environment that affect its connection. */
export interface DialOptions {
  readonly server?: string;
  readonly tls?: {
    readonly insecure?: boolean | undefined;
    readonly serverName?: string | undefined;
    readonly authority?: string | undefined;
  };
  readonly timeout?: number | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Why the client doesn't accept the server's certificate. */
  refusal?: string;
}

/**
 * Something that a client gets back: a response, an error, or part of a watch or stream. `ended` means that
 * the server closed the watch or stream, and `stopped` means that the client did.
 */
export type Reply = ApiResponse | Error | WatchEvent | OutputPiece | 'watching' | 'ended' | 'stopped';

export interface Exchange {
  readonly at: Micros;
  readonly request: ApiRequest;
  readonly replies: [at: Micros, reply: Reply][];
}

export interface ConnectionLog extends DialOptions {
  readonly id: number;
  readonly client: string;
  readonly certificate: ClientCertificate | undefined;
  /** When the TLS handshake ended. */
  readonly at: Micros;
  /** The ID of the trace event that caused the client to connect. */
  readonly cause: number | undefined;
  readonly exchanges: Exchange[];
  /** The name of the certificate that `cluster.proxy()` showed the client, such as `impostor.crt`. */
  serverCertificate?: string;
}

/** Wraps a transport so that each request and reply is added to the connection's log. */
export function withConnectionLog(
  transport: Transport,
  { exchanges }: ConnectionLog,
  sim: Simulation,
): Transport {
  const begin = (request: ApiRequest) => {
    const replies: Exchange['replies'] = [];
    exchanges.push({ at: sim.now, request, replies });
    return (reply: Reply) => replies.push([sim.now, reply]);
  };
  const failed = (record: RecordReply) => (error: Error) => {
    record(error);
    throw error;
  };
  return {
    async roundTrip(request) {
      const record = begin(request);
      const response = await transport.roundTrip(request).catch(failed(record));
      record(response);
      const output = (response.body as Partial<OutputStream> | undefined)?.output;
      if (output?.receive) recordMessages(output, record);
      return response;
    },
    async watch<T extends KubeObject>(request: ApiRequest) {
      const record = begin(request);
      const watch = await transport.watch<T>(request).catch(failed(record));
      record('watching');
      recordMessages(watch.events, record);
      return {
        ...watch,
        stop() {
          record('stopped');
          watch.stop();
        },
      };
    },
  };
}

type RecordReply = (reply: Reply) => void;

function recordMessages<T extends Reply>(channel: Channel<T>, record: RecordReply): void {
  const receive = channel.receive.bind(channel);
  channel.receive = async () => {
    const message = await receive();
    record(message ?? 'ended');
    return message;
  };
}
