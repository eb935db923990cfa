import { type Client, podPath } from './client.ts';
import type { Docker } from './docker.ts';
import { keepRunning, type PodStatus } from './pod-worker.ts';

export async function dockerKubelet(
  api: Client,
  name: string,
  docker: Docker,
): Promise<void> {
  await api.send('POST', '/nodes', {
    kind: 'Node',
    metadata: { name },
    status: { allocatable: { pods: '3' } },
  });

  // For each Pod: its image, and a switch that stops it.
  type Worker = { image: string; stop: AbortController };
  const workers = new Map<string, Worker>();

  const mine = `fieldSelector=spec.nodeName=${name}`;
  const path = `/pods?watch=true&${mine}`;
  await api.watch(path, async (pod, event) => {
    const image = pod.spec?.containers?.[0]?.image ?? '';
    const old = workers.get(pod.metadata.name);
    // Most changes, such as our own reports, need no action.
    if (event === 'MODIFIED' && old?.image === image) return;
    old?.stop.abort();
    workers.delete(pod.metadata.name);
    if (event === 'DELETED') return;

    const stop = new AbortController();
    workers.set(pod.metadata.name, { image, stop });
    const { signal } = stop;
    const report = async (status: PodStatus) => {
      signal.throwIfAborted();
      await api.send('PUT', `${podPath(pod)}/status`, {
        status,
      });
    };
    // No await: the watch goes on while the container runs.
    keepRunning({ pod, docker, signal, report }).catch(
      (error) => signal.aborted || api.onError(error),
    );
  });
}
