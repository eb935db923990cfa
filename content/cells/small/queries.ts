import { present } from './for-kubectl.ts';
import type { KubeObject } from './objects.ts';
import { unsupported } from './status.ts';
import type { Store } from './store.ts';

type Filter = (object: KubeObject) => boolean;

export function listOrWatch(
  store: Store,
  kind: string,
  request: Request,
): Response {
  const query = new URL(request.url).searchParams;
  const selects = filterOf(query);
  const wanted: Filter = (object) =>
    object.kind === kind && selects(object);
  const items = store.list().filter(wanted);

  if (query.get('watch') !== 'true') {
    const metadata = { resourceVersion: `${store.revision}` };
    const type = { apiVersion: 'v1', kind: `${kind}List` };
    const list = { ...type, metadata, items };
    return Response.json(present(list, request));
  }

  return stream((write) => {
    const send = (type: string, object: KubeObject): void =>
      write({ type, object: present(object, request) });
    // Without a revision, begin with what's there now.
    const asked = Number(query.get('resourceVersion'));
    if (!asked) for (const item of items) send('ADDED', item);
    const revision = asked || store.revision;
    return store.watch(revision, ({ before, after }) => {
      const wasWanted = before && wanted(before);
      if (after && wanted(after))
        send(wasWanted ? 'MODIFIED' : 'ADDED', after);
      else if (wasWanted) send('DELETED', before);
    });
  });
}

function filterOf(query: URLSearchParams): Filter {
  for (const name of ['labelSelector', 'sendInitialEvents'])
    if (query.get(name)) unsupported(name);
  const selector = query.get('fieldSelector');
  if (!selector) return () => true;
  const [, field, value] =
    /^(.+?)=([\w.-]+)$/.exec(selector) ?? [];
  if (field === 'metadata.name')
    return ({ metadata }) => metadata.name === value;
  if (field === 'spec.nodeName')
    return ({ spec }) => spec?.nodeName === value;
  return unsupported(`the selector ${selector}`);
}

/** A response that stays open, with one event per line. */
function stream(
  open: (write: (event: object) => void) => () => void,
): Response {
  let stop: () => void;
  const body = new ReadableStream({
    start(lines) {
      stop = open((event) => {
        const line = `${JSON.stringify(event)}\n`;
        lines.enqueue(new TextEncoder().encode(line));
      });
    },
    cancel: () => stop(),
  });
  const headers = { 'Content-Type': 'application/json' };
  return new Response(body, { headers });
}
