import type { AuditPolicy } from '../api/types/audit-v1.ts';
import type { AdmissionOptions } from '../apiserver/admission/chain.ts';
import type { EtcdOptions } from '../etcd/members/settings.ts';
import type { Authorizer } from '../plugin-api/authorization/authorizer.ts';
import type { Controller } from '../plugin-api/controllers/controller.ts';
import type { SchedulerConfiguration } from '../scheduler/configuration/scheduler-configuration.ts';
import type { ReaderPlugins } from '../scheduler/framework/profile.ts';
import type { SimulationOptions } from '../sim/simulation.ts';
import type { StandInOptions } from '../sim/stand-ins.ts';
import type { Duration } from '../sim/time.ts';
import type { Fault } from './faults.ts';
import type { NodeOptions } from './node-options.ts';

/** The options of a cluster. The defaults match the real cluster that this simulation is checked against. */
export interface ClusterOptions extends SimulationOptions {
  /**
   * The number of worker nodes, or a list that describes each node. `3` creates node-1, node-2 and node-3,
   * and a control-plane node with a taint. A list has to include every node you want. By default, you get a
   * control-plane node and three workers of different sizes.
   */
  readonly nodes?: number | readonly NodeOptions[];
  /** Images that are already on a node: `{ 'node-1': ['nginx'] }`. */
  readonly images?: Readonly<Record<string, readonly string[]>>;
  /**
   * All the images that a registry has: `{ 'private.example.com': ['library/nginx', 'shop:1.0'] }`. A name without a tag
   * means `latest`. Other registries have every image whose name doesn't look like a mistake.
   */
  readonly registries?: Readonly<Record<string, readonly string[]>>;
  /** More labels for a node: `{ 'node-2': { disk: 'ssd' } }`. */
  readonly nodeLabels?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** What the cluster assumes about images, volumes and webhooks that it doesn't have. */
  readonly standIns?: StandInOptions;
  /**
   * Your own scheduler plugins, which are added to the default ones or replace them, and a KubeSchedulerConfiguration
   * as YAML or as an object.
   */
  readonly scheduler?: ReaderPlugins & { readonly config?: string | SchedulerConfiguration };
  /** Your own admission hooks and plugins, which are added to the default ones or replace them. */
  readonly admission?: AdmissionOptions;
  /** Your own controllers, which run next to the built-in ones. */
  readonly controllers?: readonly Controller[];
  /** The audit policy, which decides what's in `auditLog()`. */
  readonly audit?: AuditPolicy;
  /** Your own authorizers. One called `Node` or `RBAC` replaces the built-in one. Others are asked before RBAC. */
  readonly authorizers?: readonly Authorizer[];
  /** How etcd runs. By default, it has one member. With `{ members: 3 }`, three members agree through Raft. */
  readonly etcd?: EtcdOptions;
  /**
   * Sets the cluster up as kubeadm does, which takes its first few seconds. kube-system gets CoreDNS and kube-proxy, and
   * the first node runs the control plane from the files in `/etc/kubernetes/manifests`. The default is `false`.
   */
  readonly kubeSystem?: boolean;
  /** What's broken from the start. You can change it later with `setFaults`. */
  readonly faults?: readonly Fault[];
  /** How long `until` waits, on the cluster's clock. The default is `2m`. */
  readonly deadline?: Duration;
  /** Whether `kubectl wait` says what a Pod is stuck on, and the prompt why kube-system is empty. The default is `true`. */
  readonly explainsWaits?: boolean;
}
