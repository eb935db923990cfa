/**
 * The interface that authenticators implement.
 * Source: k8s.io/apiserver/pkg/authentication/authenticator/interfaces.go.
 */

import type { ApiRequest, ClientCertificate } from '../../api/client/client.ts';
import type { ObjectLister } from '../../api/client/object-lister.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { TokenIssuer } from '../auth/token-issuer.ts';

/** What the server knows about a client's connection. */
export interface Connection {
  readonly id: number;
  /** The client's TLS certificate, if it presented one. */
  readonly certificate: ClientCertificate | undefined;
}

/** What an authenticator needs from the server, such as the stored objects and the token issuer. */
export interface Credentials extends ObjectLister {
  readonly sim: Simulation;
  readonly tokens: TokenIssuer;
}

/** Checks one kind of credential, such as a token. Returns undefined if the request doesn't have one. */
export type Authenticator = (
  request: ApiRequest,
  connection: Connection,
  credentials: Credentials,
) => UserInfo | 'invalid' | undefined;

/** Reads the token from the header `Authorization: Bearer TOKEN`. */
export function bearerToken({ headers }: ApiRequest): string | undefined {
  const [scheme = '', token = ''] = (headers?.authorization ?? '').trim().split(' ');
  return scheme.toLowerCase() === 'bearer' && token !== '' ? token : undefined;
}

export const groupsOfServiceAccounts = (namespace: string): readonly string[] => [
  'system:serviceaccounts',
  `system:serviceaccounts:${namespace}`,
];
