/** The interfaces and routes of a network namespace, and where they lead a packet. Source: veth(4), ip-route(8). */
import { Errno } from './errno.ts';

export interface Link {
  readonly stack: NetworkStack;
  readonly index: number;
  readonly name: string;
  readonly mac: string;
  /** The interface's addresses in CIDR notation, such as `10.244.1.2/24`. */
  addresses: string[];
  up: boolean;
  /** The other end of a veth pair. */
  peer?: Link;
}

export interface Route {
  /** A CIDR range such as `10.244.1.0/24`, or a single address. */
  readonly destination: string;
  readonly link: Link;
  readonly via?: string | undefined;
  readonly scope?: 'link' | 'host' | undefined;
  readonly source?: string | undefined;
}

export const DEFAULT_ROUTE = '0.0.0.0/0';

export const withoutPrefix = (address: string): string => address.replace(/\/.*/, '');

export const addressValue = (address: string): number =>
  withoutPrefix(address)
    .split('.')
    .reduce((value, part) => value * 256 + Number(part), 0);

export const formatIpv4 = (value: number): string =>
  [24, 16, 8, 0].map((shift) => (value >>> shift) & 255).join('.');

/** How many addresses a range has. */
export const rangeSize = (range: string): number =>
  Number(1n << BigInt(32 - Number(range.split('/')[1] ?? 32)));

const contains = (range: string, address: string): boolean =>
  Math.floor(addressValue(range) / rangeSize(range)) === Math.floor(addressValue(address) / rangeSize(range));

export const hasCarrier = ({ up, peer }: Link): boolean => up && peer?.up !== false;

export class NetworkStack {
  /** The name of the namespace's file in /var/run/netns. It's empty for the node's own namespace. */
  readonly name: string;
  readonly links: Map<string, Link> = new Map();
  routes: Route[] = [];
  readonly sysctls: Map<string, string> = new Map([
    ['net.core.somaxconn', '4096'],
    ['net.ipv4.ip_forward', '1'],
    ['net.ipv4.ip_local_port_range', '32768\t60999'],
    ['net.ipv4.ip_unprivileged_port_start', '1024'],
    ['net.ipv4.ping_group_range', '1\t0'],
  ]);
  #lastIndex = 0;

  constructor(name = '') {
    this.name = name;
    this.addLink('lo', '00:00:00:00:00:00', '127.0.0.1/8');
  }

  addLink(name: string, mac: string, address: string): Link {
    const link = { stack: this, index: ++this.#lastIndex, name, mac, addresses: [address], up: true };
    this.links.set(name, link);
    return link;
  }

  /** Removes both ends of a veth pair, and their routes. Throws for any other kind of link. */
  removeLink(link: Link): void {
    if (!link.peer) throw new Errno('EOPNOTSUPP');
    for (const end of [link, link.peer]) {
      end.stack.links.delete(end.name);
      end.stack.routes = end.stack.routes.filter((route) => route.link !== end);
    }
  }

  /** Brings a link up or down. Going down removes its routes, except for those with the scope `host`. */
  setUp(link: Link, up: boolean): void {
    link.up = up;
    if (!up) this.routes = this.routes.filter((route) => route.link !== link || route.scope === 'host');
  }

  owns(address: string): boolean {
    return (
      address.startsWith('127.') ||
      [...this.links.values()].some(({ addresses }) =>
        addresses.some((own) => withoutPrefix(own) === address),
      )
    );
  }

  /** Returns the most specific route that matches an address. */
  routeTo(address: string): Route | undefined {
    return this.routes
      .filter(({ destination }) => contains(destination, address))
      .sort((a, b) => rangeSize(a.destination) - rangeSize(b.destination))[0];
  }
}

/** Where a packet ends up: in a namespace, outside the cluster, or nowhere. */
export type Arrival = NetworkStack | 'outside' | 'no network' | 'unreachable' | 'timeout';

const HOPS_MAX = 64;

/**
 * Routes a packet hop by hop, and returns where it ends up.
 * @param neighbor Finds the owner of an address on the network between the nodes.
 */
export function routePacket(
  from: NetworkStack,
  address: string,
  neighbor: (address: string) => Arrival,
): Arrival {
  let here = from;
  for (let hops = 0; hops < HOPS_MAX; hops++) {
    if (here.owns(address)) return here;
    if (hops > 0 && here.sysctls.get('net.ipv4.ip_forward') === '0') return 'timeout';
    const route = here.routeTo(address);
    if (!route) return 'no network';
    if (!hasCarrier(route.link)) return 'unreachable';
    const next = route.link.peer?.stack ?? neighbor(route.via ?? address);
    if (typeof next === 'string') return next;
    here = next;
  }
  return 'unreachable';
}
