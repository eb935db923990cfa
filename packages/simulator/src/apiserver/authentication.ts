/**
 * Step 5, authentication: finds out who sent the request. A request without credentials is anonymous.
 * The API server uses the first authenticator that recognizes the credentials.
 * Source: k8s.io/apiserver/pkg/authentication/request/union, pkg/kubeapiserver/authenticator/config.go.
 */

import type { ApiRequest } from '../api/client/client.ts';
import { StatusError } from '../api/status.ts';
import type { UserInfo } from '../plugin-api/authorization/user-info.ts';
import { anonymous } from './authenticators/anonymous.ts';
import type { Authenticator, Connection, Credentials } from './authenticators/authenticator.ts';
import { serviceAccountToken } from './authenticators/service-account-token.ts';
import { x509 } from './authenticators/x509.ts';

const authenticators: readonly Authenticator[] = [x509, serviceAccountToken];

/** Returns the user who sent a request. Throws a 401 if the credentials are invalid. */
export function authenticate(
  request: ApiRequest,
  connection: Connection,
  credentials: Credentials,
): UserInfo {
  let isInvalid = false;
  for (const authenticator of authenticators) {
    const user = authenticator(request, connection, credentials);
    if (user === 'invalid') isInvalid = true;
    else if (user) return withGroup(user, 'system:authenticated');
  }
  if (isInvalid) throw new StatusError(401, 'Unauthorized', 'Unauthorized');
  return anonymous;
}

export const withGroup = (user: UserInfo, group: string): UserInfo =>
  user.groups.includes(group) ? user : { ...user, groups: [...user.groups, group] };

const ACCOUNT = /^system:serviceaccount:([^:]+):([^:]+)$/;

/**
 * The service account that a username refers to, or undefined.
 * Source: k8s.io/apiserver/pkg/authentication/serviceaccount.
 */
export function serviceAccountOf(user: string): { namespace: string; name: string } | undefined {
  const [, namespace = '', name = ''] = ACCOUNT.exec(user) ?? [];
  return name ? { namespace, name } : undefined;
}
