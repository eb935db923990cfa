/** The programs and machines that `cluster.stop` and `cluster.start` know. */
import type { Etcd } from '../etcd/etcd.ts';
import type { Kubelet } from '../kubelet/kubelet.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Step } from '../sim/step.ts';
import type { Trace } from '../trace/trace.ts';
import type { Network } from '../wire/connection.ts';
import { apiServerSwitch } from './api-server-switch.ts';
import { etcdMemberNames, etcdOperator } from './etcd-members.ts';
import { nodeSwitches } from './node-switches.ts';

export interface ClusterParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  /** A kubelet that's started again takes the old one's place. */
  readonly kubelets: Kubelet[];
  readonly network: Network;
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
  const switches = new Map<string, Switch>();
  switches.set('kube-scheduler', { step: 13 });
  for (const name of etcdMemberNames(parts.sim))
    switches.set(name, {
      step: 10,
      stop: async () => (await etcdOperator(parts)).stop(name),
      start: async () => (await etcdOperator(parts)).start(name),
    });

  switches.set('kube-apiserver', apiServerSwitch(parts));
  switches.set('kube-controller-manager', { step: 12 });
  for (const [name, each] of nodeSwitches(parts)) switches.set(name, each);
  return switches;
}
