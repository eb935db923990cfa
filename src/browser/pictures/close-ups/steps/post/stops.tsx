/**
 * Step 4's stops. Requests are grouped into rounds. Each round has two stops: one while its last request is
 * in flight, and one after the reply.
 */
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { type Facts, hasDiscovery, type KubectlCall, type KubectlRequest } from './facts.ts';

export interface RequestRound {
  readonly call: KubectlCall;
  readonly requests: readonly KubectlRequest[];
  readonly stops: readonly [sent: string, answered: string];
}

/**
 * Groups the requests into rounds: the first command's discovery, its other requests, and the second command.
 */
export function groupIntoRounds({ calls: [first, second] }: Facts): RequestRound[] {
  if (!first) return [];
  const firstNonDiscovery = first.requests.findIndex(({ isDiscovery }) => !isDiscovery);
  const split = firstNonDiscovery < 0 ? first.requests.length : firstNonDiscovery;
  const rounds: RequestRound[] = [
    { call: first, requests: first.requests.slice(0, split), stops: ['Discovery', 'Cache'] },
    { call: first, requests: first.requests.slice(split), stops: ['Request', 'Reply'] },
    ...(second ? [{ call: second, requests: second.requests, stops: ['Again', 'Done'] } as const] : []),
  ];
  return rounds.filter(({ requests }) => requests.length > 0);
}

export function stops(facts: Facts): Stop[] {
  const isCached = facts.calls[0]?.isCached;
  return [
    {
      name: 'Start',
      caption: `kubectl is about to send its first request.${isCached ? ' Its cache is full.' : ''}`,
      shows: isCached,
    },
    ...groupIntoRounds(facts).flatMap((round) => {
      const {
        requests,
        stops: [sent, answered],
      } = round;
      return [
        {
          name: sent,
          caption: describeRequest(round),
          shows: requests,
          seconds: 1.6 * requests.length - 0.6,
        },
        { name: answered, caption: describeReply(round, facts), seconds: 1.5 },
      ];
    }),
  ];
}

const meanings: Readonly<Record<string, string>> = {
  GET: 'show me this',
  POST: 'create this',
  PUT: 'replace this',
  PATCH: 'change these fields',
  DELETE: 'delete this',
};

function describeRequest({ call, requests, stops: [name] }: RequestRound): string {
  const { method = '', isDiscovery } = requests.at(-1) ?? {};
  if (isDiscovery)
    return call.isCached
      ? 'The cache isn’t enough, so kubectl asks.'
      : 'Discovery: which kinds of objects are there?';
  if (name === 'Again' && requests.length === 1 && call.isCached)
    return 'This time, the cache knows the path.';
  return `${method} means “${meanings[method] ?? method}.”`;
}

function describeReply({ call, requests, stops: [, name] }: RequestRound, { calls }: Facts): string {
  const { status } = requests.at(-1) ?? {};
  const [first, second] = calls;
  if (call.unknownKind) return `There’s still no “${call.unknownKind},” so kubectl gives up.`;
  if (status === 409 && requests.at(-1)?.method === 'POST')
    return 'The API server replies 409: that name is taken.';
  if (call.outcome === 'unchanged' && requests.at(-1) === call.requests.at(-1))
    return 'apply looks first, and finds nothing to change.';
  if (name === 'Done' && first && call.isCached && !hasDiscovery(call)) return describeCacheHit(first, call);
  if (name === 'Done' && first && second)
    return `kubectl sent ${formatCount(first.requestCount, 'request')}, and then ${second.requestCount}.`;
  if (status === undefined) return 'No reply comes back.';
  if (name === 'Cache' && status < 400) return 'The replies to discovery fill the cache.';
  return `The API server replies ${status}${status === 201 ? ': created' : ''}.`;
}

/** Formats a command's last request, such as `POST /api/v1/…/pods`. */
function formatLastRequest({ requests }: KubectlCall): string {
  const { method, path = '' } = requests.at(-1) ?? {};
  return `${method} ${path.replace(/\?.*/, '').replace('/namespaces/default/', '/…/')}`;
}

/** Returns the last caption for a run whose second command found its API path in the discovery cache. */
function describeCacheHit(first: KubectlCall, second: KubectlCall): string {
  const { requestCount } = second;
  if (requestCount === 1 && formatLastRequest(second) !== formatLastRequest(first))
    return `With the cache, one request is enough: ${formatLastRequest(second)}.`;
  const cache = hasDiscovery(first) ? 'Two requests filled the cache' : 'The cache was already full';
  return requestCount === 1
    ? `${cache}, so the second command needs only one.`
    : `${cache}, but the second command needs ${requestCount} of its own.`;
}
