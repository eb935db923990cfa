/**
 * Explains why a service account token is invalid. Clients only see this reason in a TokenReview.
 * Source: pkg/serviceaccount/{jwt,claims}.go, 1.36.4.
 */
import { fromBase64 } from '../../api/encoding/base64-text.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import type { KubeObject } from '../../api/object.ts';
import { parseRfc3339 } from '../../sim/time.ts';
import type { Credentials } from '../authenticators/authenticator.ts';
import { claimsOf, LEEWAY_SECONDS } from '../authenticators/service-account-token.ts';
import { type Claims, SERVICE_ACCOUNT_ISSUER } from './token-issuer.ts';

/** Returns the error message for a token that `userOfToken` has rejected. */
export function tokenError(token: string, audiences: readonly string[], credentials: Credentials): string {
  const claims = claimsOf(token, credentials);
  const why = claims ? claimsError(claims, audiences, credentials) : signatureError(token);
  return why ? `[invalid bearer token, ${why}]` : 'invalid bearer token';
}

/**
 * Returns the error for a bad signature, or undefined if the token doesn't name this server as its issuer.
 */
function signatureError(token: string): string | undefined {
  const [, payload = ''] = /^[\w-]+\.([\w-]+)\.[\w-]*$/.exec(token) ?? [];
  const isOurs = fromBase64(payload).includes(`"iss":"${SERVICE_ACCOUNT_ISSUER}"`);
  return isOurs ? 'go-jose/go-jose: error in cryptographic primitive' : undefined;
}

const formatList = (names: readonly string[]): string => `[${names.map((name) => goQuote(name)).join(' ')}]`;

function claimsError(claims: Claims, audiences: readonly string[], credentials: Credentials): string {
  if (!audiences.some((audience) => claims.aud.includes(audience)))
    return `token audiences ${formatList(claims.aud)} is invalid for the target audiences ${formatList(audiences)}`;
  const now = credentials.tokens.now();
  if (claims.nbf > now + LEEWAY_SECONDS) return 'service account token is not valid yet';
  if (claims.exp < now - LEEWAY_SECONDS) return 'service account token has expired';
  const { namespace, serviceaccount, ...bound } = claims['kubernetes.io'];
  const { name, uid } = serviceaccount;
  const account = credentials.lookup<KubeObject>('', 'serviceaccounts', namespace, name)?.metadata;
  if (!account) return `serviceaccounts "${name}" not found`;
  if (account.uid !== uid) return `service account UID (${account.uid}) does not match claim (${uid})`;
  if ((parseRfc3339(account.deletionTimestamp ?? '') ?? now) < now - LEEWAY_SECONDS)
    return `service account ${namespace}/${name} has been deleted`;
  const kind = (['secret', 'pod'] as const).find((each) => bound[each]) ?? 'node';
  const boundNamespace = kind === 'node' ? '' : namespace;
  const boundObject = credentials.lookup<KubeObject>(
    '',
    `${kind}s`,
    boundNamespace,
    bound[kind]?.name ?? '',
  )?.metadata;
  return boundObject && boundObject.uid !== bound[kind]?.uid
    ? `${kind} UID (${boundObject.uid}) does not match service account ${kind} ref claim (${bound[kind]?.uid})`
    : 'service account token has been invalidated';
}
