/** `kubectl proxy`. Source: k8s.io/kubectl/pkg/cmd/proxy/proxy.go, pkg/proxy/proxy_server.go. */

import type { Transport } from '../../api/client/client.ts';
import { sendText, type TextRequest, type TextResponse } from '../../api/client/http-text.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import type { FlagSpecs, Flags } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { checkServer } from '../rest/dial.ts';
import type { Session } from '../session.ts';
import { listen, PORT_MAX } from '../terminal/local-ports.ts';

export const proxyFlags: FlagSpecs = {
  port: { kind: 'int', short: 'p', initial: '8001' },
  'accept-hosts': { kind: 'string', initial: '^localhost$,^127\\.0\\.0\\.1$,^\\[::1\\]$' },
  'accept-paths': { kind: 'string', initial: '^.*' },
  address: { kind: 'string', initial: '127.0.0.1' },
  'api-prefix': { kind: 'string', initial: '/' },
  'append-server-path': { kind: 'bool', isIgnored: true },
  'disable-filter': { kind: 'bool' },
  keepalive: { kind: 'duration' },
  'reject-methods': { kind: 'string', initial: '^$' },
  'reject-paths': { kind: 'string', initial: '^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach' },
  'unix-socket': { kind: 'string', short: 'u' },
  www: { kind: 'string', short: 'w' },
  'www-prefix': { kind: 'string', short: 'P', initial: '/static/' },
};

/** The flags that need sockets or files, which a browser doesn't have. */
const unsupportedFlags = ['unix-socket', 'www', 'www-prefix'];

/**
 * Starts a local proxy to the API server. The simulated shell has only one terminal, so the command returns
 * while the proxy keeps running.
 */
export async function proxy(session: Session): Promise<void> {
  const { environment, flags, config } = session;
  const unsupported = unsupportedFlags.find((name) => flags.changed(name));
  if (unsupported)
    throw new CommandError(
      `--${unsupported} needs the sockets and files of a real machine, so it doesn't work here.`,
    );
  const requestedPort = flags.int('port');
  if (requestedPort < 0 || requestedPort > PORT_MAX)
    throw new CommandError(`listen tcp: address ${requestedPort}: invalid port`);
  const allows = filterOf(flags);
  const prefix = flags.get('api-prefix').replace(/\/$/, '');
  let connected: Transport | undefined;
  const http = async (request: TextRequest): Promise<TextResponse> => {
    if (!request.path.startsWith(prefix)) return { status: 404, headers: {}, body: '404 page not found\n' };
    if (!allows(request)) return { status: 403, headers: {}, body: 'Forbidden\n' };
    try {
      const { certificate = config.certificate, headers } = (await config.credentials?.()) ?? {};
      if (!connected && session.clientConfig) await checkServer(session);
      connected ??= await environment.connect({ ...config, ...(certificate && { certificate }) });
      const path = prefix.startsWith('/api') ? request.path : request.path.slice(prefix.length);
      const allHeaders = { ...request.headers, ...config.headers, ...headers };
      return await sendText(connected, { ...request, path, headers: allHeaders });
    } catch (error) {
      if (!(error instanceof TransportError)) throw error;
      return { status: 500, headers: {}, body: '' };
    }
  };
  // A new proxy replaces any earlier one on the same port.
  const port = listen(environment.sim, requestedPort, async () => ({ http }));
  session.stdout += `Starting to serve on ${flags.get('address')}:${port}\n`;
  if (!environment.isProcess)
    session.stderr += "The proxy keeps running, so you don't need a second terminal.\n";
}

function filterOf(flags: Flags): (request: TextRequest) => boolean {
  const pattern = (name: string): RegExp => {
    try {
      return new RegExp(flags.get(name).replaceAll(',', '|'));
    } catch {
      throw new CommandError(`--${name} isn't a list of regular expressions`);
    }
  };
  const [hosts, paths] = [pattern('accept-hosts'), pattern('accept-paths')];
  const [badMethods, badPaths] = [pattern('reject-methods'), pattern('reject-paths')];
  return ({ method, path, headers: { host = 'localhost' } }) =>
    flags.on('disable-filter') ||
    (hosts.test(host.replace(/:\d+$/, '')) &&
      paths.test(path) &&
      !badMethods.test(method) &&
      !badPaths.test(path));
}
