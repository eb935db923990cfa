/** Chooses a proxy from HTTPS_PROXY and NO_PROXY, as kubectl does. */
import type { RequestOptions } from 'node:https';
import { BlockList, isIP } from 'node:net';
import { KubeConfig } from '@kubernetes/client-node/dist/config.js';

/** Requests to this machine never use a proxy. */
const LOOPBACK = ['localhost', '127.0.0.0/8', '::1'];

export function proxyFor(server: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const proxy = env['HTTPS_PROXY'] || env['https_proxy'];
  if (!proxy) return undefined;
  const { hostname, port } = new URL(server);
  const exceptions = [
    ...LOOPBACK,
    ...(env['NO_PROXY'] || env['no_proxy'] || '').toLowerCase().split(/[\s,]+/),
  ];
  const host = hostname.replace(/^\[|\]$/g, '');
  if (exceptions.some((exception) => matchesNoProxy(exception, host, port || '443'))) return undefined;
  return proxy.includes('://') ? proxy : `http://${proxy}`;
}

/**
 * Whether a NO_PROXY entry matches the host. An entry is `*`, a CIDR range, or a domain with its subdomains.
 * With a leading dot (`.example.com`), only the subdomains match.
 */
function matchesNoProxy(exception: string, host: string, port: string): boolean {
  if (exception === '*' || exception === host) return true;
  const [, network = '', bits] = /^(.*)\/(\d+)$/.exec(exception) ?? [];
  if (isIP(network)) {
    const family = isIP(network) === 4 ? 'ipv4' : 'ipv6';
    if (Number(bits) > (family === 'ipv4' ? 32 : 128)) return false;
    const range = new BlockList();
    range.addSubnet(network, Number(bits), family);
    return range.check(host, family);
  }
  const [, name = '', wanted = port] = /^\*?\[?(.*?)\]?(?::(\d+))?$/.exec(exception) ?? [];
  return (
    name !== '' &&
    wanted === port &&
    (host === name || host.endsWith(name.startsWith('.') ? name : `.${name}`))
  );
}

/** Creates an HTTPS agent that follows the proxy settings, for a server that needs no client certificate. */
export async function createProxyAgent(server: {
  server: string;
  caData?: string | undefined;
  caFile?: string | undefined;
}): Promise<RequestOptions['agent']> {
  const config = new KubeConfig();
  config.loadFromOptions({
    clusters: [{ name: 'server', ...server, proxyUrl: proxyFor(server.server) }],
    users: [{ name: 'none' }],
    contexts: [{ name: 'server', cluster: 'server', user: 'none' }],
    currentContext: 'server',
  });
  const options: RequestOptions = {};
  await config.applyToHTTPSOptions(options);
  return options.agent;
}
