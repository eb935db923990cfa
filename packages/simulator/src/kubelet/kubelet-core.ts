/**
 * The types that every part of a kubelet depends on. worker-context.ts extends them with parts such as the
 * image manager.
 */
import type { ApiClient } from '../api/client/client.ts';
import type { CriRuntime } from '../api/types/cri-v1.ts';
import type { Directory } from '../linux/files.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import type { Channel } from '../sim/channel.ts';
import type { RandomStream } from '../sim/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Emit, Trace } from '../trace/trace.ts';

/** A message for the sync loop: either a change to a Pod in the API server, or a request to sync a Pod again. */
export type SyncLoopUpdate =
  | { readonly operation: 'ADD' | 'UPDATE' | 'RECONCILE' | 'DELETE' | 'REMOVE'; readonly pod: ReadonlyPod }
  | { readonly operation: 'PLEG' | 'SYNC'; readonly uid: string };

export interface KubeletOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  /** The API client, which authenticates as `system:node:<nodeName>`. */
  readonly client: ApiClient;
  readonly nodeName: string;
  readonly runtime: CriRuntime;
}

/** The Pods that a kubelet runs from files. See static-pods/static-pods.ts. */
export interface StaticPodSource {
  /**
   * Whether `pod` is a static Pod or its mirror Pod (its copy in the API server). If so, this also queues an
   * update of the mirror Pod.
   */
  mirrors(pod: ReadonlyPod): boolean;
}

export interface KubeletCore {
  readonly options: KubeletOptions;
  readonly sim: Simulation;
  readonly emit: Emit;
  readonly nodeName: string;
  /** The kubelet's name in the trace, such as `kubelet/node-1`. */
  readonly name: string;
  /** The root of the node's filesystem. */
  readonly disk: Directory;
  readonly random: RandomStream;
  readonly isStopped: boolean;
  readonly client: ApiClient;
  readonly updates: Channel<SyncLoopUpdate>;
  readonly staticPods?: StaticPodSource;
  whileRunning<T>(ask: () => Promise<T>): Promise<T>;
}
