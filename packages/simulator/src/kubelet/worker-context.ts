/** The parts of a kubelet that a Pod's worker can use. */
import type { Informer } from '../api/client/informer.ts';
import type { Node, Pod, Service, ServiceAccountTokenProjection } from '../api/generated/core-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import type { PodSandboxConfig } from '../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import type { CriClient } from './cri-client.ts';
import type { PullBackOff } from './images/image-failures.ts';
import type { KubeletCore } from './kubelet-core.ts';
import type { Pleg } from './pleg.ts';
import type { EventRecorder } from './status/events.ts';
import type { StatusManager } from './status-manager.ts';

export interface WorkerContext extends KubeletCore {
  readonly hostIP: string;
  /** The Node object, as the kubelet last read it. */
  node: DeepReadonly<Node>;
  hasMemoryPressure: boolean;
  /** The DNS servers for Pods. Only set if the kubelet has read a configuration file. */
  readonly clusterDns?: readonly string[];
  /**
   * Whether the kubelet's server rejects all requests, because it has no CA to verify client certificates.
   */
  readonly rejectsClients?: boolean;
  /** Why the runtime can't give Pods a network. */
  networkError?: string | undefined;
  readonly podInformer: Informer<Pod>;
  /** The cluster's Services, by `namespace/name`. */
  readonly services: ReadonlyMap<string, DeepReadonly<Service>>;
  /** The Pod workers, by Pod uid. */
  readonly workers: ReadonlyMap<string, Worker>;
  readonly cri: CriClient;
  readonly events: EventRecorder;
  readonly pleg: Pleg;
  readonly statuses: StatusManager;
  // `images` and `volumes` are typed inline. Their classes use WorkerContext, so imports would form a cycle.
  readonly images: {
    readonly pulledWith: Map<string, Set<string>>;
    ensure(worker: Worker, container: ReadonlyContainer, sandbox: PodSandboxConfig): Promise<string>;
  };
  readonly volumes: {
    readonly mounted: Map<string, Set<string>>;
    readonly tokens: Map<string, { readonly status: IssuedToken; readonly at: number }>;
    waitForMounts(pod: ReadonlyPod, abandoned: () => boolean): Promise<void>;
    requestToken(pod: ReadonlyPod, token: DeepReadonly<ServiceAccountTokenProjection>): Promise<IssuedToken>;
  };
}

export type UpdateType = 'create' | 'update' | 'sync' | 'kill';

/** A Pod's worker, as the rest of the kubelet sees it. */
export interface Worker {
  readonly uid: string;
  readonly pod: ReadonlyPod;
  readonly terminating: boolean;
  finished: boolean;
  ending: PodFailure | undefined;
  readonly pullBackOffs: Map<string, PullBackOff>;
  readonly allocation: { readonly pod: ReadonlyPod; readonly canResumeResize: boolean };
  update(type: UpdateType): void;
}

/** The reason that the kubelet fails a Pod, such as an eviction or an exceeded deadline. */
export interface PodFailure {
  readonly reason: string;
  readonly message: string;
  readonly graceSeconds?: number;
  /** Set if the Pod isn't at fault. It then gets the condition DisruptionTarget. */
  readonly isDisruption?: boolean;
}

/** The status of a TokenRequest. The API server signs `token` when it's first read. */
export interface IssuedToken {
  readonly token: string;
}
