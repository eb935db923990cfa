/** The client that components use to send requests to the API server and to open watches. */
import type { Channel } from '../../sim/channel.ts';
import type { Step } from '../../sim/step.ts';
import type { KubeList, KubeObject, WatchEvent } from '../object.ts';
import { type ApiStatus, StatusError } from '../status.ts';

/** The content types that a PATCH request can have. Source: apimachinery/pkg/types/patch.go. */
export type PatchType =
  | 'application/json-patch+json'
  | 'application/merge-patch+json'
  | 'application/strategic-merge-patch+json'
  | 'application/apply-patch+yaml';

/** A client certificate. The common name is the username, and the organizations are groups. */
export interface ClientCertificate {
  readonly commonName: string;
  readonly organizations: readonly string[];
  /** The common name of the CA that signed the certificate. The default is the cluster's, `kubernetes`. */
  readonly issuer?: string;
  /** When the certificate expires, such as `2027-11-23T21:23:06Z`. By default, it never expires. */
  readonly notAfter?: string;
}

/** Where the API server listens. */
export const apiServerAddress = '172.18.0.2:6443';

/** An HTTP request to the API server. */
export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD' | 'OPTIONS' | 'TRACE';
  /** The path without the query, such as `/api/v1/namespaces/default/pods/nginx/status`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  /** All values of each query parameter that appears more than once. `query` only has the first value. */
  readonly repeatedQuery?: Readonly<Record<string, readonly string[]>>;
  /** Headers such as `accept`, `content-type`, `user-agent` and `authorization`, with their names in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  /** All values of each header that appears more than once. `headers` only has the first value. */
  readonly repeatedHeaders?: Readonly<Record<string, readonly string[]>>;
  /** The body as a JSON value. Don't change it after you've sent the request. */
  readonly body?: unknown;
  /** The body as text, instead of `body`. It has to match the content type. */
  readonly bodyText?: string;
  /** The body as bytes, for protobuf. */
  readonly bodyBytes?: Uint8Array;
  /** Set if a cluster component sent the request. The API server trusts the body's field types. */
  readonly typed?: true;
  /** Set if the connection can't switch from HTTP to a stream. Exec, attach and port-forward then fail. */
  readonly cannotUpgrade?: true;
  /** Whether to return managedFields. Default: false for components such as the kubelet, otherwise true. */
  readonly managedFields?: boolean;
  /** The request's number in the trace. You don't need to set it. */
  readonly id?: number;
  /** Labels this request's trace events with a step number from the textbook (1 to 23). Optional. */
  readonly step?: Step;
}

/** The API server's response. If the request was rejected, its body is a Status. */
export interface ApiResponse {
  readonly status: number;
  /** The headers, with their names in lower case. `warning` is a list with one string for each warning. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  /** The body, usually a JSON value. Depending on the content type, it can also be text or bytes. */
  readonly body: unknown;
}

/** An open watch. The `events` channel closes when the server ends the watch, or when you call `stop`. */
export interface Watch<T extends KubeObject = KubeObject> {
  readonly events: Channel<WatchEvent<T>>;
  /** The response's headers, if the transport provides them. */
  readonly headers?: ApiResponse['headers'];
  stop(): void;
}

/** One connection to the API server, as one user. */
export interface Transport {
  roundTrip(request: ApiRequest): Promise<ApiResponse>;
  /** Opens a watch, which is a GET with `watch=true`. Rejects with a StatusError if the server refuses it. */
  watch<T extends KubeObject>(request: ApiRequest): Promise<Watch<T>>;
}

/** A client for the API server. Its methods reject with a StatusError if the API server rejects the request. */
export class ApiClient {
  readonly transport: Transport;
  readonly userAgent: string;

  constructor(transport: Transport, userAgent: string) {
    this.transport = transport;
    this.userAgent = userAgent;
  }

  async request<T>(request: ApiRequest): Promise<T> {
    const response = await this.transport.roundTrip({
      ...request,
      typed: true,
      headers: { 'user-agent': this.userAgent, ...request.headers },
    });
    if (response.status >= 400) throw statusError(response.body);
    return response.body as T;
  }

  get<T extends KubeObject>(path: string, step?: Step): Promise<T> {
    return this.request<T>({ method: 'GET', path, ...(step && { step }) });
  }

  list<T extends KubeObject>(
    path: string,
    query: Readonly<Record<string, string>> = {},
  ): Promise<KubeList<T>> {
    return this.request<KubeList<T>>({ method: 'GET', path, query });
  }

  watch<T extends KubeObject>(path: string, query: Readonly<Record<string, string>> = {}): Promise<Watch<T>> {
    return this.transport.watch<T>({
      method: 'GET',
      path,
      typed: true,
      query: { ...query, watch: 'true' },
      headers: { 'user-agent': this.userAgent },
    });
  }

  create<T extends KubeObject>(path: string, body: unknown, options: RequestOptions = {}): Promise<T> {
    return this.request<T>({ method: 'POST', path, body, ...options });
  }

  update<T extends KubeObject>(path: string, body: unknown, options: RequestOptions = {}): Promise<T> {
    return this.request<T>({ method: 'PUT', path, body, ...options });
  }

  patch<T extends KubeObject>(
    path: string,
    type: PatchType,
    body: unknown,
    options: RequestOptions = {},
  ): Promise<T> {
    return this.request<T>({ method: 'PATCH', path, body, ...options, headers: { 'content-type': type } });
  }

  delete<T extends KubeObject>(path: string, body?: unknown, options: RequestOptions = {}): Promise<T> {
    return this.request<T>({ method: 'DELETE', path, ...(body !== undefined && { body }), ...options });
  }
}

export interface RequestOptions {
  readonly query?: Readonly<Record<string, string>>;
  readonly step?: Step;
}

/** Turns the Status in an error response into a StatusError. */
export function statusError(body: unknown): StatusError {
  const status = body as ApiStatus;
  return new StatusError(status.code, status.reason ?? '', status.message ?? '', status.details);
}
