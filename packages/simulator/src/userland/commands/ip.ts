/** Programs that show and change interfaces and routes. Source: iproute2 6.16, busybox 1.37. */
import { checkSystemCall } from '../../linux/credentials.ts';
import { Errno } from '../../linux/errno.ts';
import {
  addressValue,
  DEFAULT_ROUTE,
  formatIpv4,
  hasCarrier,
  type Link,
  NetworkStack,
  type Route,
  rangeSize,
  withoutPrefix,
} from '../../linux/network-stack.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../options.ts';
import { isBusybox, joinLines, type Program } from '../program.ts';

/**
 * A parsed `ip` command. In `ip route add default via 10.244.1.1`, `verb` is `add`, and `words` is what
 * follows.
 */
interface Request {
  readonly stack: NetworkStack;
  readonly verb: string;
  readonly words: readonly string[];
  readonly brief: boolean;
  /** Throws unless the process may change the network. */
  mayChange(): void;
}

const stackOf = ({ network }: LinuxProcess): NetworkStack => network.stack ?? new NetworkStack();

/** Expands an abbreviation, such as `del` in `ip link del`, to the first choice that starts with it. */
const expandAbbreviation = (word: string, choices: readonly string[]): string =>
  choices.find((choice) => choice.startsWith(word)) ?? word;

export const ip: Program = async (process, args) => {
  const [object = '?', verb = 'show', ...words] = args.filter((word) => !/^-(4|br|brief|c)$/.test(word));
  const subcommand = Object.entries({ address: runIpAddress, route: runIpRoute, link: runIpLink }).find(
    ([name]) => name.startsWith(object),
  )?.[1];
  const request: Request = {
    stack: stackOf(process),
    verb: expandAbbreviation(verb, ['show', 'list', 'set', 'add', 'delete', 'get', 'flush']).replace(
      'list',
      'show',
    ),
    words,
    brief: args.some((word) => word.startsWith('-br')),
    mayChange: () => {
      checkSystemCall(process.user, 'sendmsg', 'NET_ADMIN');
      process.user.onChange?.();
    },
  };
  try {
    if (!subcommand) throw unsupported();
    return await process.finish(joinLines(subcommand(request)));
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return process.fail(`${isBusybox(process) ? 'ip: ' : ''}RTNETLINK answers: ${error.message}`, 2);
  }
};

const unsupported = (): UsageError =>
  new UsageError(
    'on this page, use address (show, add, del, flush), link (show, set up, set down, del) or route (show, get, add, del)',
  );

const wordAfter = (words: readonly string[], keyword: string): string | undefined =>
  words.includes(keyword) ? words[words.indexOf(keyword) + 1] : undefined;

function findLink({ stack, words }: Request): Link {
  const name = wordAfter(words, 'dev') ?? words[0] ?? '';
  const link = stack.links.get(name);
  if (!link) throw new UsageError(`Cannot find device "${name}"`);
  return link;
}

function parsePrefix(word = ''): string {
  if (word === 'default') return DEFAULT_ROUTE;
  if (!/^\d{1,3}(\.\d{1,3}){3}(\/([12]?\d|3[0-2]))?$/.test(word))
    throw new UsageError(`any valid prefix is expected rather than "${word}"`);
  return word.replace('/32', '');
}

function runIpLink(request: Request): string[] {
  const { stack, verb, words } = request;
  if (verb === 'show') return formatLinks(request, false);
  request.mayChange();
  if (verb === 'delete') stack.removeLink(findLink(request));
  else if (verb === 'set' && /^(up|down)$/.test(words.at(-1) ?? ''))
    stack.setUp(findLink(request), words.includes('up'));
  else throw unsupported();
  return [];
}

function runIpAddress(request: Request): string[] {
  const { stack, verb, words } = request;
  if (verb === 'show') return formatLinks(request, true);
  request.mayChange();
  const link = findLink(request);
  if (verb === 'add') link.addresses.push(parsePrefix(words[0]).replace(/^[^/]+$/, '$&/32'));
  else if (verb === 'delete')
    link.addresses = link.addresses.filter(
      (each) => withoutPrefix(each) !== withoutPrefix(parsePrefix(words[0])),
    );
  else if (verb === 'flush') link.addresses = [];
  else throw unsupported();
  if (link.addresses.length === 0) stack.routes = stack.routes.filter((route) => route.link !== link);
  return [];
}

function formatLinks(request: Request, withAddresses: boolean): string[] {
  const shown = request.words.length > 0 ? [findLink(request)] : [...request.stack.links.values()];
  return shown.flatMap((link) => {
    const { index, mac, peer, up } = link;
    const isLoopback = link.name === 'lo';
    const name = peer ? `${link.name}@if${peer.index}` : link.name;
    const state = !hasCarrier(link) ? 'DOWN' : isLoopback ? 'UNKNOWN' : 'UP';
    const flags = [
      up && !hasCarrier(link) && 'NO-CARRIER',
      isLoopback ? 'LOOPBACK' : 'BROADCAST,MULTICAST',
      up && 'UP',
      hasCarrier(link) && 'LOWER_UP',
    ].filter(Boolean);
    if (request.brief)
      return `${name.padEnd(16)} ${state.padEnd(14)} ${withAddresses ? link.addresses.join(' ') : `${mac} <${flags}>`} `;
    const otherEnd = !peer ? '' : peer.stack.name ? ` link-netns ${peer.stack.name}` : ' link-netnsid 0';
    return [
      `${index}: ${name}: <${flags}> mtu ${isLoopback ? 65_536 : 1_500} qdisc noqueue state ${state}`,
      isLoopback
        ? `    link/loopback ${mac} brd ${mac}`
        : `    link/ether ${mac} brd ff:ff:ff:ff:ff:ff${otherEnd}`,
      ...(withAddresses ? link.addresses : []).map(
        (address) =>
          `    inet ${address}${isLoopback || rangeSize(address) === 1 ? '' : ` brd ${broadcastOf(address)}`} scope ${isLoopback ? 'host' : 'global'} ${link.name}`,
      ),
    ];
  });
}

const broadcastOf = (address: string): string => formatIpv4(addressValue(address) | (rangeSize(address) - 1));

function runIpRoute(request: Request): string[] {
  const { stack, verb, words } = request;
  const isWanted = ({ link, destination }: Route): boolean =>
    words.length === 0 ||
    (words[0] === 'dev' ? link === findLink(request) : destination === parsePrefix(words[0]));
  const byAddress = (a: Route, b: Route): number => addressValue(a.destination) - addressValue(b.destination);
  if (verb === 'show') return stack.routes.filter(isWanted).sort(byAddress).map(routeLine);
  if (!['get', 'add', 'delete'].includes(verb)) throw unsupported();
  const destination = parsePrefix(words[0]);
  if (verb === 'get') {
    if (stack.owns(destination)) return [`local ${destination} dev lo src ${destination} `];
    const route = stack.routeTo(destination);
    if (!route) throw new Errno('ENETUNREACH');
    const source = withoutPrefix(route.link.addresses[0] ?? '');
    return [routeLine({ ...route, destination, scope: undefined, source })];
  }
  request.mayChange();
  const index = stack.routes.findIndex((route) => route.destination === destination);
  if (verb === 'delete') {
    if (index < 0) throw new Errno('ESRCH');
    stack.routes.splice(index, 1);
  } else {
    if (index >= 0) throw new Errno('EEXIST');
    stack.routes.push(newRoute(request, destination));
  }
  return [];
}

function newRoute(request: Request, destination: string): Route {
  const via = wordAfter(request.words, 'via');
  if (!via) return { destination, link: findLink(request), scope: 'link' };
  const toGateway = request.stack.routeTo(parsePrefix(via));
  if (!toGateway || toGateway.via) throw new UsageError('Nexthop has invalid gateway.');
  return { destination, link: toGateway.link, via };
}

const routeLine = ({ destination, via, link, scope, source }: Route): string =>
  [
    destination === DEFAULT_ROUTE ? 'default' : destination,
    via && `via ${via}`,
    `dev ${link.name}`,
    scope && `scope ${scope}`,
    source && `src ${source}`,
    link.up && !hasCarrier(link) && 'linkdown',
  ]
    .map((part) => (part ? `${part} ` : ''))
    .join('');

export const ifconfig: Program = async (process, [name, state]) => {
  if (name && state) return ip(process, ['link', 'set', name, state]);
  for (const link of [...stackOf(process).links.values()].reverse()) {
    if (name ? name !== '-a' && name !== link.name : !link.up) continue;
    const isLoopback = link.name === 'lo';
    const flags = [
      link.up && 'UP',
      isLoopback ? 'LOOPBACK' : 'BROADCAST',
      hasCarrier(link) && 'RUNNING',
      !isLoopback && 'MULTICAST',
    ];
    const lines = [
      `Link encap:${isLoopback ? 'Local Loopback' : `Ethernet  HWaddr ${link.mac.toUpperCase()}`}  `,
      ...link.addresses.map(
        (address) =>
          `inet addr:${withoutPrefix(address)}${isLoopback ? '' : `  Bcast:${broadcastOf(address)}`}  Mask:${formatIpv4(-rangeSize(address))}`,
      ),
      `${flags.filter(Boolean).join(' ')}  MTU:${isLoopback ? 65_536 : 1_500}  Metric:1`,
    ];
    await process.print(`${link.name.padEnd(9)} ${lines.join('\n          ')}\n\n`);
  }
  return 0;
};
