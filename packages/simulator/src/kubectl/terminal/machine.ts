/** The simulated machine that kubectl runs on: the servers that it can reach, and its cache. */

import type { ApiResponse } from '../../api/client/client.ts';

export interface Machine {
  /** What listens at each `host:port`: a TLS server with this certificate, or a plain HTTP server. */
  readonly servers: Readonly<Record<string, ServerCertificate | 'http'>>;
  /** The contents of `~/.kube/cache`. */
  readonly cache: DiskCache;
}

export interface ServerCertificate {
  readonly issuer: string;
  /** The DNS names and IP addresses that the certificate is valid for. */
  readonly names: readonly string[];
  readonly notAfter?: string;
}

export interface DiskCache {
  /** The servers whose resource types are cached, without their scheme. */
  readonly discovered: Set<string>;
  /** Whether the OpenAPI documents are cached. */
  readonly hasOpenApi?: boolean;
  /** Responses to discovery requests, by path. */
  readonly responses: Map<string, ApiResponse>;
}
