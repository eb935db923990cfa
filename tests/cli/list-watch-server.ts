/** A stand-in for an API server that only lists and watches, and whose timing a test controls. */
import { listen, type Response } from '../../src/cli/server/listen.ts';
import type { Json } from './running-service.ts';

export const kubeconfigOf = (server: string): string =>
  JSON.stringify({
    clusters: [{ name: 'test', cluster: { server } }],
    contexts: [{ name: 'test', context: { cluster: 'test' } }],
    'current-context': 'test',
  });

export const podOn = (nodeName: string | undefined, name: string): Json => ({
  metadata: { name, namespace: 'default', uid: name, resourceVersion: '1' },
  spec: { nodeName, containers: [{ name: 'app', image: 'nginx' }] },
});

/**
 * Starts the fake API server.
 *
 * @param lists the objects to serve, by resource name, such as `pods`
 * @param forbidden the resources that get a 403
 */
export async function startListWatchServer(lists: Record<string, Json[]>, forbidden: readonly string[] = []) {
  const podWatches = new Set<Response & NodeJS.WritableStream>();
  const unsent: string[] = [];
  const flush = (): void => {
    for (const watch of podWatches) (watch as NodeJS.WritableStream).write(unsent.splice(0).join(''));
  };
  const listener = await listen({ port: 0, limits: { shutdownMs: 0 } }, (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
    const resource = pathname.split('/').at(-1) ?? '';
    if (forbidden.includes(resource)) {
      response.statusCode = 403;
      return void response.end('{"message":"forbidden"}');
    }
    if (searchParams.has('watch')) {
      if (resource !== 'pods') return;
      podWatches.add(response);
      response.once('close', () => podWatches.delete(response));
      return flush();
    }
    const all = lists[resource] ?? [];
    const start = Number(searchParams.get('continue'));
    const end = start + Number(searchParams.get('limit'));
    const metadata = { resourceVersion: '1', ...(end < all.length && { continue: String(end) }) };
    response.end(JSON.stringify({ kind: 'List', apiVersion: 'v1', metadata, items: all.slice(start, end) }));
  });
  return {
    kubeconfig: kubeconfigOf(listener.url),
    close: listener.close,
    /** Sends an event to the watch of Pods, as soon as there is one. */
    podEvent(type: string, object: Json): void {
      unsent.push(`${JSON.stringify({ type, object })}\n`);
      flush();
    },
    dropWatches(): void {
      for (const watch of podWatches) watch.destroy();
      podWatches.clear();
    },
  };
}
