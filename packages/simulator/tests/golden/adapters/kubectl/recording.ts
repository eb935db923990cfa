/** The format of the files in tests/golden/recordings/kubectl. */

export interface Chunk {
  readonly data?: string;
  /** JSON of a watch event that came in protobuf. */
  readonly decoded?: string;
  /** How many requests the server had seen when it sent this. */
  readonly afterRequest?: number;
}

export interface RecordedRequest {
  /** The request's position in the case, starting at 1. */
  readonly n: number;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** JSON of an object that was sent in protobuf. */
  readonly bodyDecoded?: string;
  readonly bodyBase64?: string;
  /** The HTTP status, or 0 if there was no response. In that case, `injected` describes the fault. */
  readonly status: number;
  readonly injected?: string;
  readonly responseContentType?: string;
  readonly responseBodyBase64?: string;
  readonly responseHeaders?: Readonly<Record<string, string | readonly string[]>>;
  readonly responseBody?: string | { readonly ref: string };
  /** The response as JSON, if the server sent it as protobuf. */
  readonly responseBodyDecoded?: string;
  readonly chunks?: readonly Chunk[];
  readonly closedBy?: 'server' | 'client';
}

export interface KubectlCase {
  readonly name: string;
  readonly argv: readonly string[];
  readonly kubeconfig?: string;
  readonly discoveryCacheWarm?: boolean;
  readonly openapiCacheWarm?: boolean;
  readonly requests: readonly RecordedRequest[];
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  readonly unstable?: string;
  readonly stdin?: string;
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  /** The signal that was sent to kubectl, such as `SIGINT after 1.2s`. */
  readonly signal?: string;
  /** The time at which kubectl started, in RFC 3339. */
  readonly now: string;
  /** Files that the command has written. */
  readonly filesAfter?: Readonly<Record<string, string>>;
}
