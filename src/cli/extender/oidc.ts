/** Loads and refreshes the ID token of a kubeconfig user with `auth-provider: oidc`. */
import { readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { json } from 'node:stream/consumers';
import { parseDocument } from 'yaml';
import { decodeLikeKubectl } from '../../runtime/bridge/decoded-text.ts';
import type { Credential } from './credential-plugin.ts';
import { readKubeconfig } from './kubeconfig.ts';
import { createProxyAgent } from './proxy.ts';

type Settings = Readonly<Record<string, string | undefined>>;

/** A token is refreshed this long before it expires. */
const REFRESH_MARGIN_MS = 10_000;
const TIMEOUT_MS = 30_000;

/**
 * Returns the user's ID token, and refreshes it if needed. Reads the kubeconfig each time, because kubectl
 * may have refreshed the token.
 */
export async function loadOidcCredential(file: string, userName: string): Promise<Credential> {
  const users = readKubeconfig(file).users ?? [];
  const index = users.findIndex(({ name }) => name === userName);
  const settings: Settings = users[index]?.user?.['auth-provider']?.config ?? {};
  let token = settings['id-token'];
  if (expiryOf(token) <= Date.now()) {
    const tokens = await refresh(settings);
    token = tokens['id_token'];
    // Like kubectl, we save the new tokens: a provider may accept each refresh token only once.
    const document = parseDocument(decodeLikeKubectl(readFileSync(file)), { uniqueKeys: false });
    const path = ['users', index, 'user', 'auth-provider', 'config'];
    document.setIn([...path, 'id-token'], token);
    if (tokens['refresh_token']) document.setIn([...path, 'refresh-token'], tokens['refresh_token']);
    writeFileSync(file, document.toString({ lineWidth: 0 }));
  }
  return { token, expirationTimestamp: new Date(expiryOf(token)).toISOString() };
}

function expiryOf(token = ''): number {
  const claims = Buffer.from(token.split('.')[1] ?? '', 'base64url').toString();
  return Number(/"exp": ?(\d{1,12})/.exec(claims)?.[1] ?? 0) * 1_000 - REFRESH_MARGIN_MS;
}

async function refresh(settings: Settings): Promise<Settings> {
  const {
    'idp-issuer-url': issuer,
    'refresh-token': refreshToken,
    'client-id': id = '',
    'client-secret': secret,
  } = settings;
  if (!issuer || !refreshToken)
    throw new Error('your OIDC token has expired, and the kubeconfig has no way to refresh it. Log in again');
  const { token_endpoint: endpoint = '' } = await requestJson(
    `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`,
    settings,
  );
  const form = { grant_type: 'refresh_token', refresh_token: refreshToken };
  // Providers take the client's secret either in a header or in the form.
  const basic = secret && `${encodeURIComponent(id)}:${encodeURIComponent(secret)}`;
  let tokens = basic ? await requestJson(endpoint, settings, form, basic) : {};
  if (!tokens['id_token'])
    tokens = await requestJson(endpoint, settings, {
      ...form,
      client_id: id,
      ...(secret && { client_secret: secret }),
    });
  if (tokens['id_token']) return tokens;
  throw new Error(
    `${issuer} didn't refresh your OIDC token (${tokens['error'] ?? 'no id_token'}). Log in again`,
  );
}

async function requestJson(
  url: string,
  settings: Settings,
  form?: Record<string, string>,
  auth?: string,
): Promise<Settings> {
  const { 'idp-certificate-authority-data': caData, 'idp-certificate-authority': caFile } = settings;
  const options = {
    agent: await createProxyAgent({ server: url, caData, caFile }),
    signal: AbortSignal.timeout(TIMEOUT_MS),
    auth,
    ...(form && { method: 'POST', headers: { 'content-type': 'application/x-www-form-urlencoded' } }),
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve)
      .on('error', reject)
      .end(form && String(new URLSearchParams(form)));
  });
  return (await json(response).catch(() => ({ error: `status ${response.statusCode}` }))) as Settings;
}
