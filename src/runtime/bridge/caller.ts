/**
 * Identifies the caller of a request. Like `kubectl proxy`, the plain HTTP server only listens on loopback,
 * and treats a caller without credentials as the administrator. Bearer tokens are left to the API server. A
 * TLS server supplies the subject of the client's certificate instead.
 * Source: k8s.io/kubectl/pkg/proxy/proxy_server.go, `FilterServer`.
 */

import type { ClientCertificate } from '@one-pod/simulator/api/client/client.ts';
import type { IncomingRequest } from './request.ts';

export type Caller =
  | { readonly allowed: true; readonly certificate?: ClientCertificate }
  /** A rejected caller. `why` goes into the message of the 403 response. */
  | { readonly allowed: false; readonly why: string };

export type IdentifyCaller = (request: IncomingRequest) => Caller;

const administrator: ClientCertificate = {
  commonName: 'kubernetes-admin',
  organizations: ['system:masters'],
};

/** Matches the loopback host names, like the default of `kubectl proxy --accept-hosts`. */
const loopback = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/;

/**
 * Treats a local caller without credentials as the administrator. Rejects a Host or Origin that isn't
 * loopback, to block DNS rebinding and cross-site requests.
 */
export const loopbackAdministrator: IdentifyCaller = ({ headers }) => {
  const { host = '', origin, authorization } = headers;
  if (!loopback.test(host))
    return { allowed: false, why: `the Host ${JSON.stringify(host)} is not this machine` };
  if (origin !== undefined && !loopback.test(origin.replace(/^https?:\/\//, '')))
    return { allowed: false, why: `a page of ${JSON.stringify(origin)} may not use this server` };
  return authorization ? { allowed: true } : { allowed: true, certificate: administrator };
};
