/** The format of golden/kubectl. */

export interface Chunk {
  readonly data?: string;
  /** JSON of a watch event that came in protobuf. */
  readonly decoded?: string;
  /** How many requests the server had seen when it sent this. */
  readonly afterRequest?: number;
}

export interface RecordedRequest {
  /** Its number. */
  readonly n: number;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** JSON of an object that was sent in protobuf. */
  readonly bodyDecoded?: string;
  readonly bodyBase64?: string;
  /** 0 if there was no answer. `injected` says why. */
  readonly status: number;
  readonly injected?: string;
  readonly responseContentType?: string;
  readonly responseBodyBase64?: string;
  readonly responseHeaders?: Readonly<Record<string, string | readonly string[]>>;
  readonly responseBody?: string | { readonly ref: string };
  /** JSON of the object that was answered in protobuf. */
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
  /** `SIGINT after 1.2s`. */
  readonly signal?: string;
  /** The clock when kubectl started. */
  readonly now: string;
  /** Files that the command has written. */
  readonly filesAfter?: Readonly<Record<string, string>>;
}
