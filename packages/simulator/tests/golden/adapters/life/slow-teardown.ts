/**
 * Makes the engine take as long as the recorded machine to remove a Pod's network. That decides a race with kube-proxy:
 * a request to a stopped Pod is refused while the Pod has its address, and times out after that.
 */
import type { Cluster } from '#engine';
import { micros } from '../../../../src/sim/time.ts';
import { kubeletOf } from '../story/machine.ts';
import type { RecordedRun } from './recording.ts';

export function slowTeardown(cluster: Cluster, run: RecordedRun): void {
  const spans = teardownSpansMs(run);
  const kubelet = kubeletOf(cluster);
  if (!kubelet) return;
  const stopped = new Set<unknown>();
  const runtime = kubelet.options.runtime as unknown as {
    StopPodSandbox(request: { podSandboxId: string }): Promise<unknown>;
  };
  const stop = runtime.StopPodSandbox.bind(runtime);
  runtime.StopPodSandbox = async (request) => {
    const ms = stopped.has(request.podSandboxId) ? 0 : (spans[stopped.size] ?? 0);
    stopped.add(request.podSandboxId);
    await kubelet.sim.sleep(micros(ms * 1_000));
    return stop(request);
  };
}

/** Returns, for each Pod, the time from its last signal until its network was removed. */
function teardownSpansMs({ timeline }: RecordedRun): number[] {
  return timeline.flatMap((removed) => {
    if (removed.kind !== 'node' || removed.what !== 'network removed') return [];
    const signal = timeline.findLast((entry) => entry.kind === 'signal' && entry.pod === removed.pod);
    return signal ? removed.at - signal.at : [];
  });
}
