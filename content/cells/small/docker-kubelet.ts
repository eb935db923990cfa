import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, podPath } from './client.ts';
import type { Docker } from './docker.ts';
import type { KubeObject } from './objects.ts';

export interface PodStatus {
  phase: string;
  /** Why the container isn't running. */
  reason?: string;
  message?: string;
  restarts?: number;
  url?: string;
}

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

  // By Pod: the image that it runs, and a way to stop it.
  const workers = new Map<string, Worker>();
  const mine = `fieldSelector=spec.nodeName=${name}`;
  const path = `/pods?watch=true&${mine}`;
  await api.watch(path, async (pod, event) => {
    const image = pod.spec?.containers?.[0]?.image ?? '';
    const worker = workers.get(pod.metadata.name);
    if (event === 'MODIFIED' && worker?.image === image) return;
    worker?.stop.abort();
    workers.delete(pod.metadata.name);
    if (event === 'DELETED') return;
    const stop = new AbortController();
    workers.set(pod.metadata.name, { image, stop });
    keepRunning(api, docker, pod, stop.signal).catch(
      (error) => {
        if (!stop.signal.aborted) api.onError(error);
      },
    );
  });
}

interface Worker {
  image: string;
  stop: AbortController;
}

/** Starts the Pod's container, again and again. */
async function keepRunning(
  api: Client,
  docker: Docker,
  pod: KubeObject,
  signal: AbortSignal,
): Promise<void> {
  const { containers = [], restartPolicy } = pod.spec ?? {};
  const { image = '', ports } = containers[0] ?? {};
  const port = ports?.[0]?.containerPort ?? 80;
  let restarts = 0;

  async function report(status: PodStatus): Promise<void> {
    signal.throwIfAborted();
    const isReady = status.url ? 'True' : 'False';
    const conditions = [{ type: 'Ready', status: isReady }];
    await api.send('PUT', `${podPath(pod)}/status`, {
      status: { ...status, restarts, conditions },
    });
  }

  /** Ends when the container exits, or can't be started. */
  async function runOnce(): Promise<PodStatus> {
    try {
      const code = await docker.run(
        image,
        port,
        signal,
        (url) => report({ phase: 'Running', url }),
      );
      const isDone =
        restartPolicy === 'Never' ||
        (restartPolicy === 'OnFailure' && code === 0);
      const end = code === 0 ? 'Succeeded' : 'Failed';
      return {
        phase: isDone ? end : 'Running',
        reason: code === 0 ? 'Completed' : 'Error',
        message: `The container exited with code ${code}.`,
      };
    } catch (error) {
      const { name, message } = error as Error;
      return { phase: 'Pending', reason: name, message };
    }
  }

  await report({
    phase: 'Pending',
    reason: 'ContainerCreating',
  });
  // The back-off: the first retry is quick, and each later
  // one waits longer, up to five minutes.
  for (let wait = 0; ; wait = Math.min(wait * 2 || 10, 300)) {
    const status = await runOnce();
    await report(status);
    if (['Succeeded', 'Failed'].includes(status.phase)) return;
    await sleep(1000, null, { signal });
    if (wait > 0) {
      await report({ ...status, reason: backOffOf(status) });
      await sleep(wait * 1000, null, { signal });
    }
    if (status.phase === 'Running') restarts++;
  }
}

function backOffOf({ phase, reason = '' }: PodStatus): string {
  if (reason === 'ErrImagePull') return 'ImagePullBackOff';
  return phase === 'Running' ? 'CrashLoopBackOff' : reason;
}
