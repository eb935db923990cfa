/**
 * Discovery asks the API server which resource types it serves. kubectl runs discovery when a type,
 * such as a custom resource, is missing from its cache.
 * Source: k8s.io/client-go/discovery, `GroupsAndMaybeResources`.
 */

import { ifFound } from '../../api/status.ts';
import { SERVICE_ACCOUNT } from '../clientcmd/kubeconfig.ts';
import { quote } from '../command-line/flags.ts';
import { formatLogValue, klog, logInCluster, logVerbose } from '../errors/klog.ts';
import { isFailure, PrintedError } from '../errors/printed-error.ts';
import { cacheKey, cacheOf } from '../rest/local-machine.ts';
import type { Session } from '../session.ts';
import type { GroupDiscovery, GroupList } from './discovery-by-version.ts';
import { type ResourceType, resourceTypes, UnknownTypeError } from './resources.ts';

/** A resource type, such as `pods`, as listed by the API server. */
export interface ServedType extends ResourceType {
  readonly verbs: readonly string[];
  readonly categories: readonly string[];
}

const aggregated =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json';

/** Asks the server for its API groups and their versions. The core group comes first. */
export async function discoverGroups(
  session: Session,
  query: Readonly<Record<string, string>> = { timeout: '32s' },
): Promise<readonly GroupDiscovery[]> {
  const lists: GroupList[] = [];
  for (const path of ['/api', '/apis']) {
    const asked = session.request<GroupList>({
      method: 'GET',
      path,
      query,
      accept: aggregated,
      client: 'discovery',
    });
    // Some servers only serve `/apis`, so a 404 for `/api` isn't an error.
    const answer = await (path === '/api' ? ifFound(asked) : asked);
    if (typeof answer === 'string')
      (await session.environment.sim.load(() => import('./json-input.ts'))).parseJsonOrThrow(answer);
    if (answer) lists.push(answer);
  }
  if (lists.every(({ items }) => items)) return lists.flatMap(({ items = [] }) => items);
  const { groupsIn, fetchGroupResources } = await session.environment.sim.load(
    () => import('./discovery-by-version.ts'),
  );
  // `timeout` doubles as a flag: only callers that need each group's resources set it.
  return query.timeout ? fetchGroupResources(session, lists.flatMap(groupsIn)) : lists.flatMap(groupsIn);
}

export const servedTypes = (groups: readonly GroupDiscovery[]): ServedType[] =>
  groups.flatMap(({ metadata, versions = [] }) =>
    versions.flatMap(({ version, resources = [] }) =>
      resources.map((one) => ({
        plural: one.resource,
        short: one.shortNames ?? [],
        kind: one.responseKind?.kind ?? '',
        group: metadata?.name ?? '',
        version,
        namespaced: one.scope === 'Namespaced',
        verbs: one.verbs ?? [],
        categories: one.categories ?? [],
      })),
    ),
  );

/** Loads the kubeconfig now, so that an invalid one isn't reported as a failure to list resource types. */
export const readKubeconfig = (session: Session): void => void session.config;

/** The API groups that each command has discovered, so that no command asks the server twice. */
const groupsBySession = new WeakMap<Session, readonly GroupDiscovery[]>();

/**
 * Asks the server for its API groups, and caches them. Tries up to `attempts` times, and logs each failure.
 */
export async function refreshGroups(session: Session, attempts = 1): Promise<readonly GroupDiscovery[]> {
  const { server } = session.config;
  try {
    const groups = groupsBySession.get(session) ?? (await discoverGroups(session));
    groupsBySession.set(session, groups);
    cacheOf(session).discovered.add(cacheKey(server));
    return groups;
  } catch (error) {
    if (!isFailure(error)) throw error;
    const why = formatLogValue(`couldn't get current server API group list: ${error.message}`);
    klog(session, 'E', 'memcache.go:265', `"Unhandled Error" err=${why}`);
    logVerbose(
      session,
      3,
      'cached_discovery.go:120',
      `skipped caching discovery info due to ${error.message}`,
    );
    if (attempts === DISCOVERY_ATTEMPTS)
      logVerbose(session, 1, 'shortcut.go:103', `Error loading discovery information: ${error.message}`);
    if (attempts === 1) throw error;
    return refreshGroups(session, attempts - 1);
  }
}

/** Asks the server for its resource types. */
export const discoverTypes = async (session: Session, attempts?: number): Promise<readonly ServedType[]> =>
  servedTypes(await refreshGroups(session, attempts));

/** Returns the server's resource types, such as `pods`. Only asks the server if they aren't cached. */
export async function knownTypes(session: Session, attempts?: number): Promise<readonly ResourceType[]> {
  const { server, path } = session.config;
  if (session.flags.on('match-server-version'))
    await (await session.environment.sim.load(() => import('../cmd/version.ts'))).matchVersion(session);
  const isCached = cacheOf(session).discovered.has(cacheKey(server)) && !groupsBySession.has(session);
  const types = isCached ? resourceTypes : await discoverTypes(session, attempts);
  if (path === SERVICE_ACCOUNT) logInCluster(session);
  return types;
}

/** Calls `read` with the cached types. If `read` needs a missing type, asks the server and tries again. */
export async function withTypes<T>(
  session: Session,
  read: (types: readonly ResourceType[]) => T,
  attempts?: number,
): Promise<T> {
  const types = await knownTypes(session, attempts);
  try {
    return read(types);
  } catch (error) {
    if (!(error instanceof UnknownTypeError)) throw error;
    if (!groupsBySession.has(session))
      logVerbose(session, 5, 'discovery.go:214', 'Invalidating discovery information');
    return read(await discoverTypes(session));
  }
}

/** How many attempts kubectl makes to fetch the server's list of resource types. */
export const DISCOVERY_ATTEMPTS = 4;

/** Finds the resource type of a kind in the core API group, such as `pods` for `Pod`. */
export const typeOfKind = (session: Session, kind: string): Promise<ResourceType> =>
  withTypes(session, (types) => {
    const type = types.find((each) => each.kind === kind && each.group === '');
    if (!type) throw new UnknownTypeError(`no matches for kind ${quote(kind)} in version "v1"`);
    return type;
  });

/** Rethrows an error. An UnknownTypeError is changed so that it's printed without the `error: ` prefix. */
export function rethrowWithoutPrefix(error: unknown): never {
  throw error instanceof UnknownTypeError ? new PrintedError(error.message) : error;
}

/** Returns the API groups in the discovery cache, or undefined if they aren't cached. */
export function cachedGroups(session: Session): readonly GroupDiscovery[] | undefined {
  const lists = ['/api', '/apis'].map(
    (path) => cacheOf(session).responses.get(path)?.body as { items: GroupDiscovery[] } | undefined,
  );
  return lists.every((list) => list?.items) ? lists.flatMap((list) => list?.items ?? []) : undefined;
}
