/** Decides which HTTP version a client uses, and whether it can reuse a connection. */
import type { ApiRequest, ClientCertificate } from './client.ts';

export const allowsHttp2 = (env: Readonly<Record<string, string>> = {}): boolean =>
  !env.DISABLE_HTTP2 && !env.GODEBUG?.includes('http2client=0');

/**
 * Whether the API server closes the HTTP/2 connection after this request, as it does for unauthenticated
 * clients.
 * Source: k8s.io/apiserver/pkg/endpoints/filters/authentication.go.
 */
export const isLastRequest = (
  certificate: ClientCertificate | undefined,
  { headers }: ApiRequest,
  status: number,
): boolean => status === 401 || !(certificate || /^bearer /i.test(headers?.authorization ?? ''));
