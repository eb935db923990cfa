/** A test node that runs the engine's kubelet and containerd against a fake API server. */
import { ApiClient } from '../../src/api/client/client.ts';
import type { Pod } from '../../src/api/generated/core-v1.ts';
import { Containerd } from '../../src/containerd/containerd.ts';
import { Registry } from '../../src/containerd/images/registry.ts';
import { Kubelet } from '../../src/kubelet/kubelet.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import { Trace } from '../../src/trace/trace.ts';
import { FakeApiServer } from './fake-api-server.ts';
import { loadRecording } from './recording.ts';

export class TestNode {
  readonly sim = new Simulation();
  readonly trace = new Trace(this.sim);
  readonly server = new FakeApiServer(this.sim);
  readonly runtime: Containerd;
  readonly kubelet: Kubelet;

  /** @param images The images that are already on the node. */
  constructor(images: readonly string[] = []) {
    const { sim, trace, server } = this;
    const nodeName = 'node-1';
    this.runtime = new Containerd({
      sim,
      trace,
      nodeName,
      podCidr: '10.244.1.0/24',
      registry: new Registry(),
      images,
    });
    const client = new ApiClient(server, 'kubelet/v1.36.4');
    this.kubelet = new Kubelet({ sim, trace, client, nodeName, runtime: this.runtime });
  }

  /** Starts the kubelet, waits 80 simulated milliseconds, and then runs `program` in the simulation. */
  run(program: () => Promise<void>): Promise<void> {
    return this.sim.call('test', async () => {
      await this.kubelet.start();
      await this.sim.sleep('80ms');
      await program();
    });
  }

  /** The statuses that the kubelet wrote, as patches. */
  get statusPatches(): unknown[] {
    return this.server.patchBodies('/status');
  }

  get criMethods(): string[] {
    return this.trace.ofKind('cri.called').map(({ data }) => data.method);
  }
}

/**
 * Returns the Pod from a recording of a real cluster, as it was just after binding, with `change` applied.
 */
export function boundPod(recording: string, change: (pod: Pod) => void = () => {}): Pod {
  const entries = loadRecording(recording).timeline.filter(({ kind }) => kind === 'watch-event');
  const whole = entries.find(({ object }) => (object as Pod | undefined)?.spec)?.object as Pod;
  const pod = structuredClone(whole);
  pod.spec.nodeName = 'node-1';
  pod.status = {
    phase: 'Pending',
    conditions: [
      {
        type: 'PodScheduled',
        status: 'True',
        lastProbeTime: null as unknown as string,
        lastTransitionTime: '2026-11-23T21:24:28Z',
      },
    ],
    qosClass: 'BestEffort',
  };
  change(pod);
  return pod;
}
