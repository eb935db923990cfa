/** The parts of a cluster, and the interface for stopping and starting them. */
import type { AdmissionOptions } from '../apiserver/admission/chain.ts';
import type { ApiServer } from '../apiserver/api-server.ts';
import type { Etcd } from '../etcd/etcd.ts';
import type { EtcdOptions } from '../etcd/members/settings.ts';
import type { Kubelet } from '../kubelet/kubelet.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Step } from '../sim/step.ts';
import type { Trace } from '../trace/trace.ts';
import type { Network } from '../wire/dial-tcp-tls.ts';

export interface ClusterParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly server: ApiServer;
  /** The kubelet of each node. Restarting a kubelet replaces its entry with a new instance. */
  readonly kubelets: Kubelet[];
  readonly network: Network;
  readonly options: {
    readonly admission?: AdmissionOptions;
    readonly controllers?: readonly { readonly name: string }[];
    readonly etcd?: EtcdOptions;
    readonly kubeSystem?: boolean;
  };
}

/** Stops and starts one part of the cluster, such as the scheduler or a node. */
export interface ComponentSwitch {
  /** The step of the book that's blocked while this part is stopped. */
  readonly step: Step;
  /** The entries in `sim.outages` while this part is stopped. The default is the part's name. */
  readonly outages?: readonly string[];
  /** Stops the part. Like `start`, it's called in a simulated process, after `sim.outages` has changed. */
  stop?(): void | Promise<void>;
  start?(): void | Promise<void>;
}
