import type { Resource } from './discovery.ts';
import { hasLabels, type KubeObject } from './objects.ts';
import { headers, unsupported } from './status.ts';
import type { Store } from './store.ts';
import type { List } from './tables.ts';

/** Which objects a request asks for. */
export interface Query extends Resource {
  params: URLSearchParams;
}

export function list(store: Store, query: Query): List {
  const { apiVersion, kind } = query;
  const type = { apiVersion, kind: `${kind}List` };
  const metadata = { resourceVersion: `${store.revision}` };
  const items = store.list().filter(filterOf(query));
  return { ...type, metadata, items };
}

/** Any value of `watch` means yes, except these two. */
export function isWatch(params: URLSearchParams): boolean {
  return !/^(0|false)$/i.test(params.get('watch') ?? '0');
}

/** A response that stays open, with one event per line. */
export function watch(
  store: Store,
  query: Query,
  show: (object: KubeObject) => object,
): Response {
  const isWanted = filterOf(query);
  let lines: ReadableStreamDefaultController;
  const body = new ReadableStream({
    start: (controller) => (lines = controller),
    cancel: () => stop(),
  });
  function send(type: string, object: KubeObject): void {
    const line = JSON.stringify({ type, object: show(object) });
    lines.enqueue(new TextEncoder().encode(`${line}\n`));
  }

  let revision = Number(query.params.get('resourceVersion'));
  if (!revision) {
    // Without a revision, begin with what's there now.
    revision = store.revision;
    for (const object of store.list().filter(isWanted))
      send('ADDED', object);
  }
  const stop = store.watch(revision, ({ before, after }) => {
    const resourceVersion = `${++revision}`;
    const wasWanted = before && isWanted(before);
    if (after && isWanted(after))
      send(wasWanted ? 'MODIFIED' : 'ADDED', after);
    else if (wasWanted) {
      const metadata = { ...before.metadata, resourceVersion };
      send('DELETED', { ...before, metadata });
    }
  });
  return new Response(body, { headers });
}

function filterOf({ kind, params }: Query) {
  if (params.get('sendInitialEvents'))
    unsupported('sendInitialEvents');
  const labels = pairsIn(params.get('labelSelector'));
  const fields = pairsIn(params.get('fieldSelector'));
  const {
    'metadata.name': name,
    'spec.nodeName': node,
    ...others
  } = fields;
  for (const field in others) unsupported(`the field ${field}`);
  return (object: KubeObject): boolean =>
    object.kind === kind &&
    hasLabels(object, labels) &&
    (!name || object.metadata.name === name) &&
    (!node || object.spec?.nodeName === node);
}

/** Reads a selector such as `app=web,team=data`. */
function pairsIn(text: string | null): Record<string, string> {
  const pairs = (text ? text.split(',') : []).map(
    (pair) =>
      /^([\w./-]+)==?([\w.-]+)$/.exec(pair)?.slice(1) ??
      unsupported(`the selector ${pair}`),
  );
  return Object.fromEntries(pairs);
}
