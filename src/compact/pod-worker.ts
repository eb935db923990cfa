import { setTimeout as sleep } from 'node:timers/promises';
import type { Docker } from './docker.ts';
import type { KubeObject } from './objects.ts';

export interface PodStatus {
  phase: string;
  /** Why the container isn't running. */
  reason?: string;
  message?: string;
  restarts?: number;
  url?: string;
  conditions?: { type: string; status: string }[];
}

interface Job {
  pod: KubeObject;
  docker: Docker;
  /** Aborts when the Pod is deleted, which ends every wait. */
  signal: AbortSignal;
  report(status: PodStatus): Promise<void>;
}

/** Seconds to wait before each retry. After these, it's 300. */
const BACK_OFF = [0, 10, 20, 40, 80, 160];

export async function keepRunning(job: Job): Promise<void> {
  const { signal, report } = job;
  await report({
    phase: 'Pending',
    reason: 'ContainerCreating',
  });
  let restarts = 0;
  for (let failures = 0; ; failures++) {
    const status = {
      ...(await runOnce(job, restarts)),
      restarts,
    };
    await report(status);
    if (['Succeeded', 'Failed'].includes(status.phase)) return;

    // STATUS shows the reason for a second, and then the wait.
    await sleep(1000, null, { signal });
    const seconds = BACK_OFF[failures] ?? 300;
    if (seconds > 0) await report(backingOff(status));
    await sleep(seconds * 1000, null, { signal });
    if (status.phase === 'Running') restarts++;
  }
}

/** Ends when the container exits, or can't be started. */
async function runOnce(
  { pod, docker, signal, report }: Job,
  restarts: number,
): Promise<PodStatus> {
  const { image = '', ports } = pod.spec?.containers?.[0] ?? {};
  const port = ports?.[0]?.containerPort ?? 80;
  const conditions = [{ type: 'Ready', status: 'True' }];
  const running = { phase: 'Running', restarts, conditions };
  const message = "Docker hasn't reported the port.";
  const onStart = (url?: string) =>
    report(url ? { ...running, url } : { ...running, message });
  const launch = {
    pod: pod.metadata.name,
    image,
    port,
    onStart,
  };
  try {
    const { code, output } = await docker.run(launch, signal);
    const exited = `The container exited with code ${code}.`;
    return {
      phase: phaseAfterExit(pod, code),
      reason: code === 0 ? 'Completed' : 'Error',
      message: `${exited}\n${output}`.trim(),
    };
  } catch (error) {
    const { name, message } = error as Error;
    return { phase: 'Pending', reason: name, message };
  }
}

/** As in Kubernetes, a Pod is Running between restarts, too. */
function phaseAfterExit(pod: KubeObject, code: number): string {
  const policy = pod.spec?.restartPolicy ?? 'Always';
  if (policy === 'Always') return 'Running';
  if (code === 0) return 'Succeeded';
  return policy === 'Never' ? 'Failed' : 'Running';
}

function backingOff(status: PodStatus): PodStatus {
  if (status.reason === 'ErrImagePull')
    return { ...status, reason: 'ImagePullBackOff' };
  if (status.phase === 'Running')
    return { ...status, reason: 'CrashLoopBackOff' };
  return status;
}
