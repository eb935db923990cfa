/** Connections to a Pod's ports, for `kubectl port-forward`. Source: k8s.io/cri-streaming, portforward/httpstream.go. */

import type { PortForwarder } from '../../api/client/pod-streams.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import { ConnectionError, type Listener, portForwardUrls } from '../../linux/network.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../../sim/step.ts';
import { connectToPort } from '../prober/probe.ts';
import type { WorkerContext } from '../worker-context.ts';

/** Creates a port forwarder for the Pod's current sandbox. It doesn't switch to a newer sandbox later. */
export async function createPortForwarder(
  context: WorkerContext,
  pod: ReadonlyPod,
): Promise<PortForwarder<Listener>> {
  const { sim, cri, pleg } = context;
  const id = pleg.status(pod.metadata.uid ?? '').sandboxes.at(-1)?.id ?? '';
  try {
    portForwardUrls(sim).delete((await cri.call('PortForward', { podSandboxId: id, port: [] })).url);
  } catch (error) {
    // If the sandbox is gone, ignore the error here. `connect` reports it for each connection.
    if (!(error instanceof CriError)) throw error;
  }
  return {
    connect: (port) =>
      sim.inStep(STEP.runc, async () => {
        const failure = (why: string) => ({
          error: `error forwarding port ${port} to pod ${id}, uid : ${why}`,
        });
        try {
          const { status } = await cri.poll('PodSandboxStatus', { podSandboxId: id });
          if (status.state !== 'SANDBOX_READY')
            return failure(`network namespace for sandbox "${id}" is closed`);
          const listener = await connectToPort(context, id, port, 'sandbox');
          return listener instanceof ConnectionError ? failure(listener.message) : { listener };
        } catch (error) {
          if (!(error instanceof CriError)) throw error;
          return failure(`failed to find sandbox "${id}" in store: not found`);
        }
      }),
  };
}
