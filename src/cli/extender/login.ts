/** Adds a kubeconfig's credentials to requests, and renews them. */
import { readFileSync } from 'node:fs';
import type { RequestOptions } from 'node:https';
import { KubeConfig } from '@kubernetes/client-node/dist/config.js';
import { type Credential, runCredentialPlugin } from './credential-plugin.ts';
import type { CurrentContext, UserEntry } from './kubeconfig.ts';
import { loadOidcCredential } from './oidc.ts';
import { proxyFor } from './proxy.ts';

export class Login {
  readonly #context: CurrentContext;
  #credential: Credential | undefined;
  /** The renewal in progress. Concurrent requests share it, so that the user only logs in once. */
  #renewal: Promise<Credential> | undefined;

  constructor(context: CurrentContext) {
    this.#context = context;
  }

  /** Clears the cached credential. Call this when the server has rejected it. */
  clearCredential(): void {
    this.#credential = undefined;
  }

  async applyTo(options: RequestOptions): Promise<void> {
    const { cluster, user } = this.#context;
    const { token, clientCertificateData: cert, clientKeyData: key } = await this.#getCredential();
    const provider = user['auth-provider'];
    // Create a new KubeConfig for each request, because it caches its HTTPS agent, and with it an old
    // certificate.
    const config = new KubeConfig();
    config.loadFromOptions({
      currentContext: 'current',
      contexts: [{ name: 'current', cluster: 'current', user: 'current' }],
      clusters: [
        {
          name: 'current',
          server: cluster.server,
          caData: cluster['certificate-authority-data'],
          caFile: cluster['certificate-authority'],
          skipTLSVerify: cluster['insecure-skip-tls-verify'] === true,
          tlsServerName: cluster['tls-server-name'],
          proxyUrl: cluster['proxy-url'] ?? proxyFor(cluster.server),
        },
      ],
      users: [
        {
          name: 'current',
          certFile: user['client-certificate'],
          certData: user['client-certificate-data'] ?? (cert && btoa(cert)),
          keyFile: user['client-key'],
          keyData: user['client-key-data'] ?? (key && btoa(key)),
          token: user.tokenFile ? readFileSync(user.tokenFile, 'utf8').trim() : user.token || token,
          username: user.username,
          password: user.password,
          authProvider: provider?.name === 'oidc' ? undefined : provider,
        },
      ],
    });
    await config.applyToHTTPSOptions(options);
    options.headers = { ...options.headers, ...impersonationHeaders(user) };
  }

  async #getCredential(): Promise<Credential> {
    const hasExpired = Date.parse(this.#credential?.expirationTimestamp ?? '') <= Date.now();
    if (this.#credential && !hasExpired) return this.#credential;
    this.#renewal ??= this.#renew().finally(() => {
      this.#renewal = undefined;
    });
    this.#credential = await this.#renewal;
    return this.#credential;
  }

  async #renew(): Promise<Credential> {
    const { cluster, user, userFile = '', userName = '' } = this.#context;
    if (user.token || user.tokenFile) return {};
    if (user.exec) return runCredentialPlugin(user.exec, cluster);
    return user['auth-provider']?.name === 'oidc' ? loadOidcCredential(userFile, userName) : {};
  }
}

function impersonationHeaders(user: UserEntry): Record<string, string | string[]> {
  const extras = Object.entries(user['as-user-extra'] ?? {});
  return {
    ...(user.as && { 'impersonate-user': user.as }),
    ...(user['as-uid'] && { 'impersonate-uid': user['as-uid'] }),
    ...(user['as-groups'] && { 'impersonate-group': user['as-groups'] }),
    ...Object.fromEntries(
      extras.map(([key, values]) => [`impersonate-extra-${encodeURIComponent(key)}`, values]),
    ),
  };
}
