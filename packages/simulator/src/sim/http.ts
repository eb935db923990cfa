/** HTTP between a cluster and a server on the machine that runs the program: a webhook, or a scheduler extender. */

export interface HttpRequest {
  /** For example, `http://localhost:9443/add-team?timeout=10s`. */
  readonly url: string;
  /** The JSON body, which is sent with POST. */
  readonly body: string;
  /** The timeout in real time, not on the cluster's clock. */
  readonly timeoutMs: number;
  /** The TLS settings for an `https://` URL. */
  readonly tls?: TlsConfig | undefined;
}

/**
 * TLS settings, as in an extender's configuration. Certificates and keys are in PEM format, either in a file or as
 * base64.
 */
export interface TlsConfig {
  readonly insecure?: boolean;
  readonly serverName?: string;
  readonly caFile?: string;
  readonly certFile?: string;
  readonly keyFile?: string;
  readonly caData?: string;
  readonly certData?: string;
  readonly keyData?: string;
}

/** The response, or the reason why there wasn't one. */
export type HttpAnswer =
  | { readonly status: number; readonly body: string }
  | { readonly failure: 'refused' | 'closed' | 'timeout' | 'untrusted' };
