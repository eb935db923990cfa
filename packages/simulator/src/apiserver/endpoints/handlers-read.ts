/** Handles GET requests: get, list and watch. Source: k8s.io/apiserver/pkg/endpoints/handlers/get.go, watch.go. */

import type { Watch } from '../../api/client/client.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject, WatchEvent } from '../../api/object.ts';
import { parseFieldSelector, type Selector, SelectorError } from '../../api/selectors.ts';
import { badRequest } from '../../api/status.ts';
import type { Channel } from '../../sim/channel.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import { STEP } from '../../sim/step.ts';
import { seconds } from '../../sim/time.ts';
import { parseBooleanParam, parseIntegerParam } from '../decoding/options.ts';
import type { RequestContext, Server } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { convertToFormat, type HandlerResponse, negotiate } from '../responses.ts';
import { storageKey } from '../storage/storage.ts';
import { toRequestedVersion } from '../storage/stored-resource.ts';
import type { WatchStart } from '../watch-cache.ts';
import { createPresenter, externalView } from './answer.ts';

type Query = Readonly<Record<string, string>>;

/** The `close` functions of all watches that clients have open. */
export const openWatches: PerSimulation<Set<() => void>> = perSimulation(() => new Set());

export async function get(context: RequestContext, resource: Resource): HandlerResponse {
  const { server, info, request } = context;
  const present = await createPresenter(context, resource);
  if (request.query && revisionFrom(request.query) === undefined) await refuseRevision(server, request.query);
  const cached = request.query?.resourceVersion === '0';
  const object = await context.storage.get(resource, info.namespace, info.name, cached);
  return { status: 200, body: present(object) };
}

export async function list(context: RequestContext, resource: Resource): HandlerResponse {
  const { server, info, request } = context;
  const form = request.headers?.accept ? await negotiate(request, resource, server.sim) : undefined;
  const query = request.query ?? {};
  if (hasListOptions(query)) (await loadListOptions(server)).checkListOptions(query, false);
  const selects = query.labelSelector || query.fieldSelector;
  const matches = selects ? await buildSelectorFilter(server, resource, query) : everything;
  parseIntegerParam(query.timeoutSeconds);
  // A list with resourceVersion 0 is served from the cache, which doesn't paginate.
  const limit = query.resourceVersion === '0' ? 0 : Math.max(parseIntegerParam(query.limit) ?? 0, 0);
  const { from, revision } = query.continue ? (await loadPaging(server)).pageStart(query) : {};
  const wanted = revisionFrom(query) ?? (await refuseRevision(server, query, 'invalid resource version: '));
  if (wanted > server.storage.revision)
    throw (await loadPaging(server)).tooLargeRevision(wanted, server.storage.revision);
  const isExact = (query.resourceVersionMatch || (limit && wanted ? 'Exact' : '')) === 'Exact';
  const at = revision ?? (isExact ? wanted : undefined);
  if (at) (await loadPaging(server)).checkCompaction(server, at, at === revision);
  const page = await context.storage.list(resource, info.namespace, {
    from,
    limit: selects ? 0 : limit,
    cached: query.resourceVersion === '0',
    revision: at ?? 0,
  });
  const selected = page.objects.filter(matches);
  // With a selector, storage returned every object, so the limit is applied here.
  const count = selects ? selected.length : page.count;
  const more = limit > 0 && count > limit;
  const view = await externalView(context, resource);
  const items = (more ? selected.slice(0, limit) : selected).map((object) =>
    resource.goType ? view(object) : withoutTypeMeta(view(object)),
  );
  const resourceVersion = String(at ?? page.revision);
  const body = {
    kind: resource.listKind ?? `${resource.kind}List`,
    apiVersion: groupVersion(resource),
    metadata: {
      ...(resource.goType && { continue: '' }),
      resourceVersion,
      ...(more && {
        continue: (await loadPaging(server)).continueToken(
          resourceVersion,
          selected[limit - 1] as KubeObject,
          resource.namespaced && !info.namespace,
        ),
        // The server doesn't report a remaining count for a list with a selector.
        ...(!selects && { remainingItemCount: count - limit }),
      }),
    },
    items,
  };
  return { status: 200, body: convertToFormat(body, form, server.sim.now) };
}

export async function watch(
  context: RequestContext,
  resource: Resource,
  events: Channel<WatchEvent>,
): Promise<Watch> {
  const { server, info, request, user } = context;
  const present = await createPresenter(context, resource);
  const query = request.query ?? {};
  if (hasListOptions(query)) (await loadListOptions(server)).checkListOptions(query, true);
  const isTyped = request.typed || !parseBooleanParam(query.allowWatchBookmarks);
  const printBookmark = isTyped
    ? (object: KubeObject) => object
    : await (await server.sim.load(() => import('./bookmarks.ts'))).bookmarkPrinter(context, resource);
  const id = server.nextWatch();
  const selects = query.labelSelector || query.fieldSelector || info.name;
  const matches = selects ? await buildSelectorFilter(server, resource, query, info.name) : everything;
  const cache = context.storage.cache(resource);
  const close = (): void => {
    openWatches(server.sim).delete(close);
    stop();
    cancelTimeout?.();
    if (!events.closed) {
      events.close();
      server.emit('watch.closed', { watch: id, watcher: user.name });
    }
  };
  context.step = STEP.watch;
  context.emit('watch.opened', {
    watch: id,
    path: request.path,
    watcher: user.name,
    resourceVersion: query.resourceVersion ?? '',
    ...(query.fieldSelector && { fieldSelector: query.fieldSelector }),
    ...(query.labelSelector && { labelSelector: query.labelSelector }),
  });
  const start = watchStart(query, revisionFrom(query) ?? (await refuseRevision(server, query)));
  const stop = cache.watch(
    {
      id,
      name: user.name,
      prefix: storageKey(resource, info.namespace, ''),
      matches,
      trigger: triggerIn(resource, query),
      present: present as (object: KubeObject) => KubeObject,
      view: `${groupVersion(resource)}\n${request.headers?.accept}\n${query.includeObject}\n${request.managedFields ?? !request.typed}`,
      events,
      bookmark: parseBooleanParam(query.allowWatchBookmarks) ? printBookmark : undefined,
    },
    start,
  );
  const timeout = parseIntegerParam(query.timeoutSeconds);
  const cancelTimeout = timeout ? server.sim.after(seconds(timeout), close) : undefined;
  if (!events.closed) openWatches(server.sim).add(close);
  return { events, stop: close };
}

/**
 * Returns the key to look up in the watch cache's index. Pods are indexed by node, so the selector
 * `spec.nodeName=node-1` gives `node-1`.
 */
function triggerIn({ trigger }: Resource, { fieldSelector = '' }: Query): string | undefined {
  if (!trigger) return undefined;
  return parseFieldSelector(fieldSelector).find(
    ({ field, operator }) => field === trigger.field && operator === '=',
  )?.value;
}

function watchStart(query: Query, revision: number): WatchStart {
  if (query.sendInitialEvents ? parseBooleanParam(query.sendInitialEvents) : revision === 0)
    return { kind: 'current', endBookmark: parseBooleanParam(query.allowWatchBookmarks) };
  return revision === 0 ? { kind: 'now' } : { kind: 'after', revision };
}

/** Removes `kind` and `apiVersion`, which the items in a list of built-in objects don't have. */
function withoutTypeMeta({ kind: _, apiVersion: __, ...rest }: KubeObject): KubeObject {
  return Object.freeze(rest) as KubeObject;
}

const metadataFields = { 'metadata.name': 'name', 'metadata.namespace': 'namespace' } as const;

const everything = (): boolean => true;

/** Builds a function that tests stored objects against the query's labelSelector and fieldSelector. */
export async function buildSelectorFilter(
  server: Server,
  resource: Resource,
  query: Query,
  name = '',
): Promise<(object: KubeObject) => boolean> {
  let labels: Selector | undefined;
  let fields: ReturnType<typeof parseFieldSelector> = [];
  try {
    if (query.labelSelector) {
      const { parseLabelSelector } = await server.sim.load(() => import('../../api/parse-label-selector.ts'));
      labels = parseLabelSelector(query.labelSelector);
    }
    if (query.fieldSelector) fields = parseFieldSelector(query.fieldSelector);
  } catch (error) {
    if (!(error instanceof SelectorError)) throw error;
    throw badRequest(
      error.message || (await loadPaging(server)).fieldSelectorError(query.fieldSelector ?? ''),
    );
  }
  const { loadFields } = resource;
  const selectable = fields.length > 0 && loadFields ? await server.sim.load(loadFields) : resource;
  const supported = [
    'metadata.name',
    ...(resource.namespaced || !selectable.fieldNames ? ['metadata.namespace'] : []),
    ...(selectable.fieldNames ?? []),
  ];
  for (const { field } of fields) {
    if (!supported.includes(field)) throw (await loadPaging(server)).wrongField(selectable, field);
  }
  const needsFields = fields.some(({ field }) => !field.startsWith('metadata.'));
  return (object) => {
    if (name !== '' && object.metadata.name !== name) return false;
    if (labels && !labels.matches(object.metadata.labels)) return false;
    if (fields.length === 0) return true;
    const fieldValues = needsFields ? selectable.fields?.(toRequestedVersion(resource, object)) : undefined;
    return fields.every(({ field, operator, value }) => {
      const key = metadataFields[field as keyof typeof metadataFields];
      const actual = key ? object.metadata[key] : fieldValues?.[field];
      return ((actual ?? '') === value) === (operator === '=');
    });
  };
}

/** Whether the query has one of the rarely used list options. */
const hasListOptions = (query: Query): boolean =>
  (query.resourceVersionMatch ?? query.sendInitialEvents ?? query.continue) !== undefined;

const loadListOptions = ({ sim }: Server): Promise<typeof import('../decoding/list-options.ts')> =>
  sim.load(() => import('../decoding/list-options.ts'));

const loadPaging = ({ sim }: Server): Promise<typeof import('./paging.ts')> =>
  sim.load(() => import('./paging.ts'));

/** Parses the query's resourceVersion. Returns 0 if it's missing, and undefined if it isn't a number. */
const revisionFrom = ({ resourceVersion = '' }: Query): number | undefined =>
  /^\d{0,19}$/.test(resourceVersion) ? Number(resourceVersion) : undefined;

async function refuseRevision(server: Server, { resourceVersion = '' }: Query, prefix = ''): Promise<never> {
  throw (await loadPaging(server)).wrongRevision(resourceVersion, prefix);
}
