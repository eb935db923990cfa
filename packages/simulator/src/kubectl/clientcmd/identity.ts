/**
 * Derives kubectl's credentials, impersonation headers and TLS settings from a kubeconfig.
 * Source: k8s.io/client-go/transport, `TLSConfigFor` and `HTTPWrappersForConfig`.
 */

import { TransportError } from '../../api/client/transport-error.ts';
import { base64 } from '../../api/encoding/base64.ts';
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import { ownValue } from '../../api/own-value.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { klog, logVerbose } from '../errors/klog.ts';
import { PrintedError } from '../errors/printed-error.ts';
import type { Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import { keyPairError, parseCertificate } from './certificate-text.ts';
import type { AuthInfo, ChosenContext, ClusterEntry } from './config-file.ts';
import type { Kubeconfig, KubeconfigFile, TlsConfig } from './kubeconfig.ts';
import { readSystemCas, validateCaFile } from './trusted-cas.ts';

type Identity = Pick<Kubeconfig, 'headers' | 'repeatedHeaders' | 'tls' | 'credentials'>;

/**
 * Builds the credentials and TLS settings for a server. Over plain HTTP, only the impersonation headers are
 * sent.
 */
export function buildIdentity(
  session: Session,
  server: string,
  chosen: ChosenContext,
  files: Files,
  loaded: readonly KubeconfigFile[],
): Identity {
  const { user, cluster } = chosen;
  const impersonated = impersonationHeaders(user);
  if (!server.startsWith('https://')) return impersonated;
  const authorization = authorizationOf(user, files);
  // If the simulator's built-in kubeconfig has no context, fall back to its client certificate.
  const { context, certificate } = session.environment.kubeconfig;
  const hasCredentials =
    user['client-certificate'] || user['client-certificate-data'] || user.exec || (!context && certificate);
  if (!authorization && !hasCredentials) {
    session.emit('credentials.missing', {
      context: chosen.contextName,
      cluster: chosen.clusterName,
      server,
      files: loaded,
    });
    askForPassword(session);
  }
  const tls = tlsOf(cluster, files);
  if (session.environment.env?.DISABLE_HTTP2)
    klog(session, 'I', 'http.go:136', 'HTTP2 has been explicitly disabled');
  let credentials = createCertificateLoader(session, user, files);
  const { exec } = user;
  if (exec) {
    if (!/^client\.authentication\.k8s\.io\/v1(beta1)?$/.test(exec.apiVersion ?? ''))
      throw new CommandError(`exec plugin: invalid apiVersion ${quote(exec.apiVersion ?? '')}`);
    if (!authorization)
      credentials ??= async () => {
        const { runCredentialPlugin } = await session.environment.sim.load(() => import('./exec-plugin.ts'));
        return runCredentialPlugin(session, exec, cluster, tls);
      };
  }
  if (!context && certificate) credentials ??= async () => ({ certificate });
  return {
    ...impersonated,
    headers: { ...(authorization && { authorization }), ...impersonated.headers },
    tls: { authority: readSystemCas(session, files), ...tls },
    ...(credentials && { credentials }),
  };
}

export function impersonationHeaders(user: AuthInfo): Identity {
  const extra = Object.entries(user['as-user-extra'] ?? {}).map(([key, values]) => [
    `impersonate-extra-${encodeURIComponent(key).toLowerCase()}`,
    values,
  ]);
  return {
    headers: {
      ...(user.as && { 'impersonate-user': user.as }),
      ...(user['as-uid'] && { 'impersonate-uid': user['as-uid'] }),
    },
    repeatedHeaders: {
      ...(user['as-groups'] && { 'impersonate-group': user['as-groups'] }),
      ...Object.fromEntries(extra),
    },
  };
}

const basic = (username: string, password = ''): string => `Basic ${base64(`${username}:${password}`)}`;

function authorizationOf(user: AuthInfo, files: Files): string {
  const { tokenFile, username, password, 'auth-provider': provider } = user;
  const provided = provider && authProviderToken(provider);
  const token =
    tokenFile && (!user.token || files.has(tokenFile)) ? files.read(tokenFile) : (user.token ?? provided);
  if (token) return `Bearer ${token.trim()}`;
  return username ? basic(username, password) : '';
}

/**
 * Prints the login prompts that kubectl shows when it has no credentials. Reading the input always fails
 * here.
 */
function askForPassword(session: Session): never {
  const typed = (session.environment.stdin ?? '').trim();
  session.stdout += 'Please enter Username: ';
  if (!typed) throw new CommandError('EOF');
  session.stdout += 'Please enter Password: ';
  throw new CommandError('error reading input for Password');
}

/** The auth providers that have been removed from kubectl, each with its replacement plugin and a link. */
const removedProviders: Readonly<Record<string, { readonly plugin: string; readonly page: string }>> = {
  azure: {
    plugin: 'https://github.com/Azure/kubelogin',
    page: 'https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins',
  },
  gcp: {
    plugin: '"gke-gcloud-auth-plugin"',
    page: 'https://cloud.google.com/blog/products/containers-kubernetes/kubectl-auth-changes-in-gke',
  },
};

function authProviderToken({ name = '', config }: NonNullable<AuthInfo['auth-provider']>): string {
  const { plugin, page } = ownValue(removedProviders, name) ?? {};
  if (plugin)
    throw new CommandError(
      `The ${name} auth plugin has been removed.\nPlease use the ${plugin} kubectl/client-go credential plugin instead.\nSee ${page} for further details`,
    );
  if (name !== 'oidc') throw new CommandError(`no Auth Provider found for name ${quote(name)}`);
  const missing = ['idp-issuer-url', 'client-id'].find((key) => !config?.[key]);
  if (missing) throw new CommandError(`Must provide ${missing}`);
  const token = config?.['id-token'];
  if (token) return token;
  throw new PrintedError(
    'Unable to connect to the server: No valid id-token, and cannot refresh without refresh-token',
  );
}

/** Returns a kubeconfig's inline base64 `data`, decoded, or else the contents of the file at `path`. */
function contentOf(data: string | undefined, path: string | undefined, files: Files): string {
  if (data) return textOrBytes(fromBase64(data));
  return path ? files.read(path) : '';
}

function tlsOf(cluster: ClusterEntry, files: Files): TlsConfig {
  const { 'certificate-authority-data': data, 'certificate-authority': path } = cluster;
  const { 'insecure-skip-tls-verify': insecure = false, 'tls-server-name': serverName } = cluster;
  const tls = { insecure, ...(serverName && { serverName }) };
  if (!data && !path) return tls;
  if (insecure)
    throw new CommandError('specifying a root certificates file with the insecure flag is not allowed');
  const authority = contentOf(data, path, files);
  validateCaFile(authority);
  return { authority, ...tls };
}

/**
 * Returns a loader for the user's client certificate, if any. Invalid inline data fails immediately. Invalid
 * files only fail on connecting, because the real kubectl reloads them to allow rotation.
 */
function createCertificateLoader(session: Session, user: AuthInfo, files: Files): Kubeconfig['credentials'] {
  const { 'client-certificate': path, 'client-certificate-data': data } = user;
  if (!path && !data) return undefined;
  const text = contentOf(data, path, files);
  const error = keyPairError(text, contentOf(user['client-key-data'], user['client-key'], files));
  const rotating = '"Starting client certificate rotation controller" logger="tls-transport-cache"';
  if (path && user['client-key']) logVerbose(session, 3, 'cert_rotation.go:141', rotating);
  else if (error) throw new CommandError(error);
  if (error)
    klog(session, 'E', 'cert_rotation.go:172', `"Loading client cert failed" err=${quote(error)} key="key"`);
  return async () => {
    if (error) throw new TransportError(error);
    return { certificate: parseCertificate(text) };
  };
}
