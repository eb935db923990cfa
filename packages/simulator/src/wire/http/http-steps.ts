/** The events on an HTTP connection, such as a request or a body chunk, independent of the HTTP version. */
import type { LabeledBytes, Side } from '../capture/fields.ts';
import type { Header } from '../http2/header-table.ts';

export interface RequestStep {
  readonly kind: 'request';
  readonly method: string;
  readonly authority: string;
  /** The path with the query. */
  readonly target: string;
  readonly headers: readonly Header[];
  readonly body: Uint8Array;
  /** Whether the client streams the body, and so sends no Content-Length. */
  readonly isStreamed?: boolean;
}

export interface ResponseStep {
  readonly kind: 'response';
  readonly status: number;
  /**
   * The headers, sorted by name. Content-Length and Date are left out, because Go's server adds them later.
   */
  readonly headers: readonly Header[];
  readonly date: string;
  /** The complete body. Undefined for a streamed response, whose body follows as `chunk` steps. */
  readonly body?: Uint8Array;
}

export type HttpStep = {
  /** Microseconds on the cluster's clock. */
  readonly at: number;
  /** The index of the request that this step belongs to, from 0. */
  readonly exchange: number;
} & (
  | RequestStep
  | ResponseStep
  | { readonly kind: 'chunk'; readonly body: Uint8Array }
  /** The server ends a response, the client gives up on one, or the server begins to shut down. */
  | { readonly kind: 'end' | 'cancel' | 'shutdown' }
);

/** Bytes that one side hands to TLS at once. */
export interface Write {
  readonly at: number;
  readonly from: Side;
  readonly content: LabeledBytes;
  /** `content` before a WebSocket client masked it. */
  readonly unmasked?: LabeledBytes;
}

export interface ConnectionEnd {
  readonly at: number;
  /** The side that closed the connection, or undefined while it's open. */
  readonly by?: Side;
  /** Whether the closing side sends TLS's `close_notify` first. A process that just exits doesn't. */
  readonly notifies?: boolean;
}

/**
 * Whether the response is served like a file, with a known length. That applies to uncompressed OpenAPI
 * documents.
 */
export const isFile = ({ headers }: ResponseStep): boolean =>
  headers.some(([name]) => name === 'accept-ranges') &&
  !headers.some(([name]) => name === 'content-encoding');

/**
 * Returns a request's Content-Length header, if any. Go omits it for an empty body, except with POST, PUT and
 * PATCH.
 */
export const contentLengthHeader = ({ method, body, isStreamed }: RequestStep): Header[] =>
  !isStreamed && (body.length > 0 || ['POST', 'PUT', 'PATCH'].includes(method))
    ? [['content-length', String(body.length)]]
    : [];
