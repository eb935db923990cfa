/** Starts our scheduler or kubelet standalone, as a client of any API server. */

import { ApiClient, type Transport } from '@one-pod/simulator/api/client/client.ts';
import { podCidrOf } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import { Containerd } from '@one-pod/simulator/internal/containerd/containerd.ts';
import { Registry } from '@one-pod/simulator/internal/containerd/images/registry.ts';
import { Kubelet } from '@one-pod/simulator/internal/kubelet/kubelet.ts';
import { Scheduler } from '@one-pod/simulator/internal/scheduler/scheduler.ts';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { Trace } from '@one-pod/simulator/trace/trace.ts';
import { onTestFinished } from 'vitest';
import { createSystemClock } from '../../src/cli/serve/system-clock.ts';
import { createRealClock } from '../../src/runtime/bridge/wall-clock.ts';

export function startScheduler(sim: Simulation, transport: Transport, config?: string): Promise<void> {
  const client = new ApiClient(transport, 'kube-scheduler');
  const scheduler = new Scheduler({ sim, trace: new Trace(sim), client, ...(config && { config }) });
  return sim.call('start', () => scheduler.start());
}

/** Starts a kubelet for node-1, with simulated containers. */
export function startKubelet(sim: Simulation, transport: Transport): Promise<void> {
  const node = { sim, trace: new Trace(sim), nodeName: 'node-1' };
  const runtime = new Containerd({ ...node, podCidr: podCidrOf(0), registry: new Registry(), images: [] });
  const kubelet = new Kubelet({ ...node, runtime, client: new ApiClient(transport, 'kubelet') });
  return sim.call('start', () => kubelet.start());
}

/** A simulation that follows the system's clock until the test ends. If one of its processes fails, so does the test. */
export async function realTimeSimulation(): Promise<Simulation> {
  const time = createSystemClock();
  const sim = new Simulation();
  // Read the time out here, because inside a simulated process `Date` may return simulated time.
  const now = time();
  await sim.call('set the clock', () => sim.sleep(now));
  const serving = sim.serve(createRealClock(time));
  let failure: unknown;
  // Keep a timer running: the simulation reads the clock when a timer is due, not when a response arrives.
  const tick = async (): Promise<never> => {
    for (;;) await sim.sleep('10ms');
  };
  sim.call('the test', tick).catch((error) => (failure = error));
  onTestFinished(async () => {
    void sim.letGo();
    serving.stop();
    if (failure) throw failure;
  });
  return sim;
}
