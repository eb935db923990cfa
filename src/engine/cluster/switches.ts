/** The programs and machines that `cluster.stop` and `cluster.start` know. */
import type { Etcd } from '../etcd/etcd.ts';
import type { Kubelet } from '../kubelet/kubelet.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Step } from '../sim/step.ts';
import type { Trace } from '../trace/trace.ts';
import { etcdMemberNames, etcdOperator } from './etcd-members.ts';

export interface ClusterParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly kubelets: readonly Kubelet[];
}

export interface Switch {
  /** The step that can't be done without it. */
  readonly step: Step;
  /** What's in `sim.outages` while it's stopped. By default, that's its name. */
  readonly outages?: readonly string[];
  /** Both are called in a process, after `sim.outages` has changed. */
  stop?(): void | Promise<void>;
  start?(): void | Promise<void>;
}

export function switchesOf(parts: ClusterParts): Map<string, Switch> {
  const { kubelets } = parts;
  const switches = new Map<string, Switch>();
  switches.set('kube-scheduler', { step: 13 });
  for (const name of etcdMemberNames(parts.sim))
    switches.set(name, {
      step: 10,
      stop: async () => (await etcdOperator(parts)).stop(name),
      start: async () => (await etcdOperator(parts)).start(name),
    });

  for (const { nodeName } of kubelets) switches.set(`kubelet/${nodeName}`, { step: 16 });
  return switches;
}
