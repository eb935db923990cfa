/** How a container's programs look up names: /etc/hosts, and then the DNS server. Source: resolv.conf(5). */
import { type DnsServer, isIpv4 } from '../../api/dns.ts';
import { serviceNetworkOf } from '../../linux/cluster-network.ts';
import { superuser } from '../../linux/credentials.ts';
import { errnoOf } from '../../linux/errno.ts';
import type { MountNamespace } from '../../linux/mounts.ts';
import { DNS_SERVER, type DnsQuestion, type DnsResult, type NetworkNamespace } from '../../linux/network.ts';
import type { Wait } from '../../linux/streams.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { seconds } from '../../sim/time.ts';
import type { TrafficEvents } from './traffic-events.ts';

/**
 * The simulation has no internet. All outside names resolve to one fake server, so that examples that
 * download something still work. Its address is reserved for documentation.
 */
export const OUTSIDE_ADDRESS = '203.0.113.80';
const OUTSIDE_NAME = /^([a-z0-9-]+\.)+(com|org|net|io|dev|edu|gov|de|uk|app)$/i;

const upstream: DnsServer = (name, type) => {
  if (!OUTSIDE_NAME.test(name)) return undefined;
  return type === 'A' ? [{ name, type, value: OUTSIDE_ADDRESS }] : [];
};

/** How long a resolver waits for DNS in total, over two attempts. */
const DNS_TIMEOUT_MICROS = seconds(10);

/** What's in /etc/resolv.conf. */
interface Settings {
  readonly servers: readonly string[];
  readonly searches: readonly string[];
  readonly options?: readonly string[];
}

export interface ResolverParts {
  readonly sim: Simulation;
  readonly files: MountNamespace;
  /** The settings for a machine that has no /etc/resolv.conf. */
  readonly settings: Settings;
  /** Whether programs use musl's resolver, as in Alpine, instead of glibc's. */
  readonly usesMusl: boolean;
  readonly events: TrafficEvents;
  reaches(server: string): Promise<boolean>;
}

export function createResolver(parts: ResolverParts): Required<Pick<NetworkNamespace, 'ask' | 'resolve'>> {
  const { sim, files, events, reaches, usesMusl } = parts;

  async function ask(question: DnsQuestion, wait: Wait, isMusl = false): Promise<DnsResult> {
    const settings = readResolvConf(files) ?? parts.settings;
    const { name, type, server = settings.servers[0] ?? '' } = question;
    const result: DnsResult = { server, name: name.replace(/\.$/, ''), status: 'NXDOMAIN', records: [] };
    if (!server) return result;
    if (!(await reaches(server))) {
      await wait<void>('an answer', (end) => sim.after(DNS_TIMEOUT_MICROS, () => end(undefined)));
      return { ...result, status: 'timeout' };
    }
    const cluster = server === DNS_SERVER ? await serviceNetworkOf(sim) : undefined;
    const answers = expandSearchDomains(name, settings, isMusl).map((full) => ({
      name: full,
      records: cluster ? cluster.lookUp(full, type, upstream) : upstream(full, type),
    }));
    // The resolver tries each candidate name in turn, and stops at the first that has records.
    const firstHit = answers.find(({ records }) => records?.length);
    const tried = answers.slice(0, firstHit && answers.indexOf(firstHit) + 1).map((each) => each.name);
    const best = firstHit ?? answers.find(({ records }) => records);
    const records = best?.records ?? [];
    if (cluster && type === 'A') events.recordLookup(name, tried, addressesIn(records));
    return best ? { server, name: best.name, status: 'NOERROR', records } : result;
  }

  return {
    ask,
    async resolve(name, wait) {
      const listed = isIpv4(name) ? name : findInHostsFile(files, name.toLowerCase());
      if (listed) return { name, addresses: [listed] };
      const { status, records } = await ask({ name, type: 'A' }, wait, usesMusl);
      const addresses = addressesIn(records);
      if (status !== 'timeout' && addresses.length === 0) return undefined;
      return { name: records.at(-1)?.name ?? name, addresses };
    },
  };
}

const addressesIn = (records: DnsResult['records']): string[] =>
  records.flatMap(({ type, value }) => (type === 'A' ? value : []));

function readResolvConf(files: MountNamespace): Settings | undefined {
  let text = '';
  if (errnoOf(() => (text = files.read('/etc/resolv.conf', superuser)))) return undefined;
  const lines = text.split('\n').map((line) => line.trimEnd().split(/\s+/));
  const valuesOf = (...keywords: string[]): string[][] =>
    lines.filter(([first = '']) => keywords.includes(first)).map((words) => words.slice(1));
  return {
    servers: valuesOf('nameserver').flatMap((words) => words.slice(0, 1)),
    searches: valuesOf('search', 'domain').at(-1) ?? [],
    options: valuesOf('options').flat(),
  };
}

const findInHostsFile = (files: MountNamespace, name: string): string | undefined =>
  (errnoOf(() => files.read('/etc/hosts', superuser)) ? '' : files.read('/etc/hosts', superuser))
    .toLowerCase()
    .split('\n')
    .map((line) => line.split(/\s+/))
    .find(([first = '#', ...names]) => /^\d/.test(first) && names.includes(name))?.[0];

/** The full names that a name can stand for, in the order in which the resolver tries them. */
function expandSearchDomains(name: string, { searches, options = [] }: Settings, isMusl: boolean): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const ndots = Number(/.*ndots:(\d+)/.exec(options.join())?.[1] ?? 1);
  const searched = searches.map((domain) => `${name}.${domain.replace(/\.$/, '')}`);
  if (name.split('.').length <= ndots) return [...searched, name];
  // musl never tries the search domains for a name with at least `ndots` dots.
  return isMusl ? [name] : [name, ...searched];
}
