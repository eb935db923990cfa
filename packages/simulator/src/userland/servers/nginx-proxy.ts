/** `proxy_pass`: nginx sends a request on to another server. Source: nginx 1.30, ngx_http_proxy_module. */
import { ConnectionError, type HttpRequest, type HttpResponse } from '../../linux/network.ts';
import { waitUntil } from '../../linux/open-requests.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import type { Wait } from '../../linux/streams.ts';
import { parseUrl } from '../url.ts';
import { ConfigurationError, type Directive, directivesNamed } from './nginx-directives.ts';

/** The servers behind a `proxy_pass`. `turn` is the round-robin counter. */
export interface Upstream {
  readonly servers: readonly { readonly address: string; readonly port: number }[];
  turn: number;
}

/**
 * Resolves the servers of every `proxy_pass`, which nginx only does when it loads its configuration. Rejects
 * with a ConfigurationError for a bad URL or an unknown host.
 */
export async function findUpstreams(
  process: LinuxProcess,
  http: readonly Directive[],
): Promise<Map<string, Upstream>> {
  const upstreams = new Map<string, Upstream>();
  for (const { values, place } of proxyPasses(http)) {
    const [url = ''] = values;
    if (url.includes('$')) continue;
    if (!/^https?:\/\//.test(url)) throw new ConfigurationError(`invalid URL prefix in ${place}`);
    const target = parseUrl(url);
    const group = directivesNamed(http, 'upstream').find(({ values }) => values[0] === target.host)?.block;
    const members = group
      ? directivesNamed(group, 'server').map(({ values: [name = ''], place }) => ({
          ...parseUrl(name),
          name,
          place,
        }))
      : [{ ...target, name: target.host, place }];
    const servers = [];
    for (const { host, port, name, place } of members) {
      const { addresses = [] } = (await process.network.resolve(host, process.wait)) ?? {};
      if (addresses.length === 0)
        throw new ConfigurationError(`host not found in upstream "${name}" in ${place}`);
      servers.push(...addresses.map((address) => ({ address, port })));
    }
    upstreams.set(url, { servers, turn: 0 });
  }
  return upstreams;
}

const proxyPasses = (block: readonly Directive[]): Directive[] =>
  block.flatMap((directive) =>
    directive.name === 'proxy_pass' ? directive : proxyPasses(directive.block ?? []),
  );

export interface ProxiedRequest extends HttpRequest {
  readonly connectSeconds: number;
  readonly readSeconds: number;
  /** The client's wait function. It rejects if the client gives up, or if nginx exits. */
  readonly wait: Wait;
}

/**
 * Tries the upstream's servers in turn, and returns the first response. If all fail, returns 502 or 504 with
 * a line for the error log.
 */
export async function forwardToUpstream(
  { network, sim }: LinuxProcess,
  upstream: Upstream,
  { wait, connectSeconds, readSeconds, ...request }: ProxiedRequest,
): Promise<HttpResponse | { readonly status: number; readonly error: string }> {
  let failure = { status: 502, error: 'no live upstreams while connecting to upstream' };
  const first = upstream.turn++ % upstream.servers.length;
  // Track whether `wait` failed. That aborts the request, whereas after an upstream's error, nginx tries the
  // next server.
  let isAbandoned = false;
  const watched: Wait = (waitsFor, register) =>
    wait(waitsFor, register).catch((error: unknown) => {
      isAbandoned = true;
      throw error;
    });
  const limited = (limit: number): Wait => waitUntil({ sim, wait: watched }, limit);
  for (const { address, port } of [...upstream.servers.slice(first), ...upstream.servers.slice(0, first)]) {
    let doing = 'connecting to';
    try {
      const { http } = await network.connect(address, port, limited(connectSeconds));
      const client = address.startsWith('127.') ? address : network.address;
      doing = 'reading response header from';
      if (http) return await http({ ...request, client }, limited(readSeconds));
      failure = { status: 502, error: 'upstream sent no valid HTTP/1.0 header' };
    } catch (error) {
      if (!(error instanceof ConnectionError) || isAbandoned) throw error;
      const cause = causes[error.reason] ?? 'connect() failed (113: No route to host)';
      failure = { status: error.reason === 'timeout' ? 504 : 502, error: `${cause} while ${doing} upstream` };
    }
  }
  return failure;
}

const causes: Readonly<Partial<Record<ConnectionError['reason'], string>>> = {
  refused: 'connect() failed (111: Connection refused)',
  reset: 'upstream prematurely closed connection',
  timeout: 'upstream timed out (110: Connection timed out)',
};
