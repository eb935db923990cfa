import type { Resource } from './discovery.ts';
import type { KubeObject } from './objects.ts';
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
  const tests = [
    ...testsIn(params.get('labelSelector'), labelNamed),
    ...testsIn(params.get('fieldSelector'), fieldNamed),
  ];
  return (object: KubeObject): boolean =>
    object.kind === kind && tests.every((test) => test(object));
}

type Read = (object: KubeObject) => string | undefined;

const fields = new Map<string, Read>([
  ['metadata.name', ({ metadata }) => metadata.name],
  ['spec.nodeName', ({ spec }) => spec?.nodeName ?? ''],
  ['status.phase', ({ status }) => status?.phase],
]);

function fieldNamed(key: string): Read {
  return fields.get(key) ?? unsupported(`the field ${key}`);
}

function labelNamed(key: string): Read {
  return ({ metadata }) => metadata.labels?.[key];
}

/** Reads a selector such as `app=web,team!=data`. */
function testsIn(
  text: string | null,
  named: (key: string) => Read,
) {
  return (text ? text.split(',') : []).map((pair) => {
    const [, key = '', sign, value] =
      /^([\w./-]+)(!=|==?)([\w.-]*)$/.exec(pair) ??
      unsupported(`the selector ${pair}`);
    const read = named(key);
    return (object: KubeObject): boolean =>
      sign === '!='
        ? read(object) !== value
        : read(object) === value;
  });
}
