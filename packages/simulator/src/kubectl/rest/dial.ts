/**
 * Simulates the DNS, TCP and TLS failures that can happen before a request is sent.
 * Source: Go's net, net/http and crypto/x509.
 */

import { parseCaBundle } from '../../api/ca-bundle.ts';
import type { ApiResponse } from '../../api/client/client.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import { rfc3339 } from '../../sim/time.ts';
import { quote } from '../command-line/flags.ts';
import { logVerbose } from '../errors/klog.ts';
import type { Session } from '../session.ts';
import { PORT_MAX } from '../terminal/local-ports.ts';
import type { ServerCertificate } from '../terminal/machine.ts';
import { machineOf } from './local-machine.ts';
import { addressOf, parseServer, type ServerUrl } from './server-url.ts';

const DIAL_TIMEOUT = '30s';

const isIpAddress = (host: string): boolean => /^\d+(\.\d+){3}$/.test(host);

/** What Go's TLS server answers to plain HTTP. */
const wantsTls: ApiResponse = {
  status: 400,
  headers: {},
  body: 'Client sent an HTTP request to an HTTPS server.\n',
};

/**
 * Checks that the server is reachable and trusted, and rejects with a TransportError if not. For plain HTTP
 * to an HTTPS server, returns the 400 response that every request would get.
 */
export async function checkServer(session: Session): Promise<ApiResponse | undefined> {
  const { server, proxy, headers, tls = {} } = session.config;
  const url = parseServer(server);
  if (!/^https?$/.test(url.scheme))
    throw new TransportError(`unsupported protocol scheme ${quote(url.scheme)}`);
  // Reject a line break in the header, which can come from a badly pasted token.
  if (/[\r\n]/.test(headers?.authorization ?? ''))
    throw new TransportError('net/http: invalid header field value for "Authorization"');
  if (proxy) await dialTcp(session, parseServer(proxy), 'proxyconnect tcp: ');
  const listener = await dialTcp(session, proxy && url.scheme === 'http' ? parseServer(proxy) : url);
  if (url.scheme === 'http') return listener === 'http' ? undefined : wantsTls;
  if (listener === 'http') throw new TransportError('http: server gave HTTP response to HTTPS client');
  const error =
    !tls.insecure && certificateError(session, listener, tls.serverName || url.host, tls.authority);
  if (!error) return undefined;
  // Run the failing handshake anyway, so that it appears in the trace.
  await session.environment
    .connect({ ...session.config, refusal: `x509: ${error}` })
    .catch((failure: unknown) => {
      if (!(failure instanceof TransportError)) throw failure;
    });
  throw new TransportError(`tls: failed to verify certificate: x509: ${error}`);
}

async function dialTcp(session: Session, url: ServerUrl, prefix = ''): Promise<ServerCertificate | 'http'> {
  if (Number(url.port) > PORT_MAX)
    throw new TransportError(`${prefix}dial tcp: address ${url.port}: invalid port`);
  const { servers } = machineOf(session);
  const address = addressOf(url);
  const listener = servers[address];
  const place = `network="tcp" address="${address}"`;
  if (listener) {
    logVerbose(session, 9, 'round_trippers.go:562', `"HTTP Trace: Dial succeed" ${place}`);
    return listener;
  }
  if (url.host !== 'localhost' && !isIpAddress(url.host))
    throw new TransportError(`${prefix}dial tcp: lookup ${url.host}: no such host`);
  const isUp =
    address.startsWith('127.') || Object.keys(servers).some((known) => known.startsWith(`${url.host}:`));
  if (!isUp) await session.environment.sim.sleep(DIAL_TIMEOUT);
  const why = `dial tcp ${address}: ${isUp ? 'connect: connection refused' : 'i/o timeout'}`;
  logVerbose(session, 9, 'round_trippers.go:560', `"HTTP Trace: Dial failed" ${place} err="${why}"`);
  throw new TransportError(prefix + why);
}

function certificateError(
  session: Session,
  { issuer, names, notAfter }: ServerCertificate,
  host: string,
  authority = '',
): string | undefined {
  const now = rfc3339(session.environment.sim.now);
  if (notAfter && now > notAfter)
    return `certificate has expired or is not yet valid: current time ${now} is after ${notAfter}`;
  const alike = names.filter((name) => isIpAddress(name) === isIpAddress(host));
  if (alike.length === 0)
    return isIpAddress(host)
      ? `cannot validate certificate for ${host} because it doesn't contain any IP SANs`
      : `certificate is not valid for any names, but wanted to match ${host}`;
  if (!alike.includes(host.toLowerCase())) return `certificate is valid for ${alike.join(', ')}, not ${host}`;
  const bundle = parseCaBundle(authority);
  // Real certificates are left to the TLS handshake, which verifies their signatures.
  const mayTrust = bundle.names.includes(issuer) || bundle.encoded.length > 0;
  return mayTrust ? undefined : 'certificate signed by unknown authority';
}
