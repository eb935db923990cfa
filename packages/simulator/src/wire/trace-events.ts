/** The trace events of connections to the API server. */

/** A request's number, the same in all events about it. */
type RequestId = number;

export interface WireEvents {
  'connection.opened': {
    readonly connection: number;
    readonly client: string;
    readonly server: string;
    readonly tls: string;
    readonly user: string;
    /** The certificate of a proxy that answered in the API server's place, such as `impostor.crt`. */
    readonly proxy?: string;
    /** The client didn't check the server's certificate. */
    readonly insecure?: true;
  };
  /** The client rejected the server's certificate, and hung up. */
  'handshake.failed': {
    readonly connection: number;
    readonly client: string;
    readonly reason: string;
    readonly proxy?: string;
  };
  'request.sent': {
    readonly request: RequestId;
    /** Requests with the same number share one TCP connection. */
    readonly connection: number;
    readonly method: string;
    readonly path: string;
    readonly body?: unknown;
  };
  'response.received': { readonly request: RequestId; readonly status: number };
}
