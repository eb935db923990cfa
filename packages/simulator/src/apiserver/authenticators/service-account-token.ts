/**
 * Authenticates the service account tokens that this server has issued. Deleting a service account
 * invalidates its tokens. Deleting a Pod or another object invalidates the tokens tied to that object.
 * Source: pkg/serviceaccount/{jwt,claims}.go; k8s.io/apiserver/pkg/authentication/request/bearertoken.
 */
import { fromBase64, fromUtf8 } from '../../api/encoding/base64-text.ts';
import type { KubeObject } from '../../api/object.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';
import { parseRfc3339 } from '../../sim/time.ts';
import { type Claims, SERVICE_ACCOUNT_ISSUER } from '../auth/token-issuer.ts';
import {
  type Authenticator,
  bearerToken,
  type Credentials,
  groupsOfServiceAccounts,
} from './authenticator.ts';

const EXTRA = 'authentication.kubernetes.io';
export const LEEWAY_SECONDS = 60;

export const serviceAccountToken: Authenticator = (request, _connection, credentials) => {
  const token = bearerToken(request);
  if (token === undefined) return undefined;
  return userOfToken(token, [SERVICE_ACCOUNT_ISSUER], credentials)?.user ?? 'invalid';
};

/**
 * Returns the token's user, and those `audiences` that the token is valid for.
 * Returns undefined if the token is invalid or matches none of the `audiences`.
 */
export function userOfToken(
  token: string,
  audiences: readonly string[],
  credentials: Credentials,
): { readonly user: UserInfo; readonly audiences: readonly string[] } | undefined {
  const claims = claimsOf(token, credentials);
  if (!claims || !isValid(claims, credentials)) return undefined;
  const common = audiences.filter((audience) => claims.aud.includes(audience));
  return common.length > 0 ? { user: userOf(claims), audiences: common } : undefined;
}

function userOf(claims: Claims): UserInfo {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  return {
    name: claims.sub,
    ...(serviceaccount.uid && { uid: serviceaccount.uid }),
    groups: groupsOfServiceAccounts(namespace),
    extra: {
      [`${EXTRA}/credential-id`]: [`JTI=${claims.jti}`],
      ...(node && { [`${EXTRA}/node-name`]: [node.name] }),
      ...(node?.uid && { [`${EXTRA}/node-uid`]: [node.uid] }),
      ...(pod && { [`${EXTRA}/pod-name`]: [pod.name], [`${EXTRA}/pod-uid`]: [pod.uid as string] }),
    },
  };
}

/** Decodes the token's JSON payload. Returns undefined if this server didn't sign the token. */
export function claimsOf(token: string, { tokens }: Credentials): Claims | undefined {
  const signed = token.slice(0, token.lastIndexOf('.'));
  const [, payload, ...rest] = token.split('.');
  if (payload === undefined || rest.length !== 1 || rest[0] !== tokens.signature(signed)) return undefined;
  return JSON.parse(fromUtf8(fromBase64(payload))) as Claims;
}

function isValid(claims: Claims, credentials: Credentials): boolean {
  const now = credentials.tokens.now();
  if (claims.nbf > now + LEEWAY_SECONDS) return false;
  if (claims.exp < now - LEEWAY_SECONDS) return false;
  const { namespace, serviceaccount, pod, secret, node } = claims['kubernetes.io'];
  const exists = (resource: string, scope: string, { name, uid }: { name: string; uid?: string }) => {
    const object = credentials.lookup<KubeObject>('', resource, scope, name);
    // Tokens expire a minute after the object's deletionTimestamp, even if the object still exists.
    const deleted = parseRfc3339(object?.metadata.deletionTimestamp ?? '');
    if (deleted !== undefined && deleted < now - LEEWAY_SECONDS) return false;
    return object?.metadata.uid === uid;
  };
  return (
    exists('serviceaccounts', namespace, serviceaccount) &&
    (!pod || exists('pods', namespace, pod)) &&
    (!secret || exists('secrets', namespace, secret)) &&
    (!node || pod !== undefined || exists('nodes', '', node))
  );
}
