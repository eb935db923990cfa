/** Helpers for controller tests, which apply manifests and inspect the cluster. */
import { Cluster, type KubeList, type KubeObject } from '#engine';

export async function createClusterWith(...manifests: readonly string[]): Promise<Cluster> {
  const cluster = new Cluster();
  await apply(cluster, ...manifests);
  return cluster;
}

export async function apply(cluster: Cluster, ...manifests: readonly string[]): Promise<void> {
  for (const manifest of manifests) {
    const { stderr } = await cluster.kubectl('apply -f a.yaml', { files: { 'a.yaml': manifest } });
    if (stderr) throw new Error(stderr);
  }
}

export const get = async <T>(cluster: Cluster, path: string): Promise<T> =>
  (await cluster.request({ method: 'GET', path })).body as T;

/** Applies a JSON merge patch to the object at `path`. */
export async function patch(cluster: Cluster, path: string, body: unknown): Promise<void> {
  const headers = { 'content-type': 'application/merge-patch+json' };
  const { status, body: answer } = await cluster.request({ method: 'PATCH', path, headers, body });
  if (status !== 200) throw new Error(JSON.stringify(answer));
}

export const list = async <T extends KubeObject>(cluster: Cluster, path: string): Promise<readonly T[]> =>
  (await get<KubeList<T>>(cluster, path)).items;

/** Returns the Events about objects of a kind as `reason: message`, oldest first. */
export function eventsAbout(cluster: Cluster, kind: string): string[] {
  const messages = new Map<string, string>();
  for (const { data } of cluster.trace.ofKind('etcd.put')) {
    const { involvedObject, reason, message } = data.value as Record<string, { kind?: string } | string>;
    if (data.key.startsWith('/registry/events/') && (involvedObject as { kind?: string }).kind === kind)
      messages.set(data.key, `${reason}: ${message}`);
  }
  return [...messages.values()];
}

/** Returns the controller manager's write requests, such as `POST pods 201`. Omits new Events. */
export function controllerWrites(cluster: Cluster): string[] {
  const codes = new Map(
    cluster.trace.ofKind('response.received').map(({ data }) => [data.request, data.status]),
  );
  return cluster.trace
    .ofActor('kube-controller-manager')
    .flatMap((event) =>
      event.kind === 'request.sent' && event.data.method !== 'GET' && !event.data.path.endsWith('/events')
        ? [
            `${event.data.method} ${event.data.path.replace(/^.*\/default\//, '')} ${codes.get(event.data.request)}`,
          ]
        : [],
    );
}
