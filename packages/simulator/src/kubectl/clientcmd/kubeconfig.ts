/** The administrator's kubeconfig, which says which server to contact and as which user. */

import { apiServerAddress, type ClientCertificate } from '../../api/client/client.ts';
import type { Micros } from '../../sim/time.ts';

/** The settings of the kubeconfig context that kubectl uses. */
export interface Kubeconfig {
  /** The paths of the kubeconfig files that were read, separated by colons. */
  readonly path: string;
  readonly files?: readonly KubeconfigFile[];
  readonly context: string;
  readonly cluster: string;
  readonly server: string;
  readonly user: string;
  readonly namespace: string;
  /** The client certificate for the TLS handshake. */
  readonly certificate?: ClientCertificate;
  /** Headers that kubectl sends with every request, such as the user's token or the user to impersonate. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Headers with several values, such as the groups to impersonate. */
  readonly repeatedHeaders?: Readonly<Record<string, readonly string[]>>;
  readonly tls?: TlsConfig;
  /** Set if kubectl rejects the server's certificate. The TLS handshake fails with this message. */
  readonly refusal?: string;
  readonly proxy?: string;
  readonly uncompressed?: boolean;
  /** How long a request may take. */
  readonly timeout?: Micros;
  /** Loads credentials on demand, such as from a credential plugin. Rejects with a TransportError on failure. */
  readonly credentials?: () => Promise<Credentials>;
}

/** A summary of one kubeconfig file, without its credentials. */
export interface KubeconfigFile {
  readonly path: string;
  readonly currentContext: string;
  readonly contexts: readonly { readonly name: string; readonly cluster: string; readonly user: string }[];
  /** `ca` is the path in `certificate-authority`. */
  readonly clusters: readonly { readonly name: string; readonly server: string; readonly ca?: string }[];
}

export type Credentials = Pick<Kubeconfig, 'certificate' | 'headers'> & {
  /** When the credentials expire, in RFC 3339. kubectl then runs the credential plugin again. */
  readonly expiresAt?: string;
};

/** How kubectl checks the server's certificate. */
export interface TlsConfig {
  readonly insecure?: boolean;
  /** The name to expect in the server's certificate. The default is the host in the server's URL. */
  readonly serverName?: string;
  /** The certificates of the trusted CAs. One of them must have signed the server's certificate. */
  readonly authority?: string;
}

/** The default kubeconfig, with the same names as the admin kubeconfig that kubeadm writes. */
export const kubeconfig: Kubeconfig & { readonly certificate: ClientCertificate } = {
  path: '~/.kube/config',
  context: 'kubernetes-admin@kubernetes',
  cluster: 'kubernetes',
  server: `https://${apiServerAddress}`,
  user: 'kubernetes-admin',
  namespace: 'default',
  certificate: { commonName: 'kubernetes-admin', organizations: ['system:masters'] },
};

/** The folder with a Pod's service account credentials, which kubectl uses in place of a kubeconfig. */
export const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';
