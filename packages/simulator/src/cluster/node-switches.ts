/** Stops and starts a node's kubelet, its containerd, or the whole machine. */
import { CriError } from '../api/types/cri-v1.ts';
import {
  destroyCgroup,
  haltContainerd,
  powerOff,
  recoverContainerd,
} from '../containerd/tasks/container-faults.ts';
import { type Node, runtimes } from '../containerd/tasks/task.ts';
import type { Kubelet } from '../kubelet/kubelet.ts';
import { startReplacementKubelet, stopKubelet } from '../kubelet/node/restart.ts';
import { STEP } from '../sim/step.ts';
import type { ClusterParts, ComponentSwitch } from './parts.ts';

const NO_SOCKET =
  'connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"';

/** The name in `sim.outages` for a stopped component. The plain name there means disconnected instead. */
const stopped = (name: string): string => `${name} stopped`;

export function* nodeSwitches({ sim, kubelets }: ClusterParts): Iterable<[string, ComponentSwitch]> {
  for (const [index, { nodeName, name }] of kubelets.entries()) {
    const runtime = `containerd/${nodeName}`;
    const node = (): Node => runtimes(sim).get(runtime) as Node;
    const applyOutages = (hasRebooted = false): void => {
      let kubelet = kubelets[index] as Kubelet;
      if (sim.outages.has(stopped(name))) stopKubelet(kubelet);
      else if (kubelet.isStopped)
        kubelet = kubelets[index] = startReplacementKubelet(kubelet, hasRebooted, (uid) =>
          destroyCgroup(node(), uid),
        );
      // Stopping containerd only makes CRI calls fail. Containers keep running under their Pod's shim
      // process.
      kubelet.cri.refusal = sim.outages.has(stopped(runtime))
        ? new CriError('Unavailable', NO_SOCKET)
        : undefined;
    };
    // Runs at power-off, and again at power-on to clean up any container that was starting when the power
    // went off.
    const onPowerChange = (): Promise<void> =>
      sim.inStep(STEP.runc, async () => {
        await powerOff(node());
        applyOutages(true);
      });
    const stopRuntime = (): void => {
      applyOutages();
      haltContainerd(node());
    };
    const startRuntime = async (): Promise<void> => {
      await sim.inStep(STEP.runPodSandbox, () => recoverContainerd(node()));
      applyOutages();
    };
    const outages = [name, runtime, `kube-proxy/${nodeName}`, stopped(name), stopped(runtime)];
    yield [nodeName, { step: STEP.syncPod, outages, stop: onPowerChange, start: onPowerChange }];
    yield [name, { step: STEP.syncPod, outages: [stopped(name)], stop: applyOutages, start: applyOutages }];
    yield [
      runtime,
      { step: STEP.runPodSandbox, outages: [stopped(runtime)], stop: stopRuntime, start: startRuntime },
    ];
  }
}
