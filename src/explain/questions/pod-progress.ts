/** Replays a trace to find the stage that each Pod has reached. */

import type { Pod, TraceEvent } from '#engine';
import { sandboxOf } from './containers.ts';
import { stuckReason } from './pod-state.ts';
import { PODS } from './run.ts';

export interface PodProgress {
  /** The Pod's `namespace/name`. */
  readonly key: string;
  node?: string | undefined;
  stage: 'stored' | 'bound' | 'created' | 'running' | 'ended';
  /** Whether the Pod is being deleted. Its containers may still be running. */
  stopping?: boolean;
  /** Why a container can't start, such as `CrashLoopBackOff`. */
  stuck?: string | undefined;
  /** Whether an image pull failed before the Pod had any container. */
  lacksImage?: boolean;
  /**
   * The exit code of each container by name, in order of creation. A value is undefined until the container
   * exits.
   */
  readonly exitCodes: Map<string, number | undefined>;
}

/** The Pods that exist after these events, by key. */
export function podsAfter(events: readonly TraceEvent[]): ReadonlyMap<string, Readonly<PodProgress>> {
  const pods = new Map<string, PodProgress>();
  /** The Pod that each pull is for, by the id of the call. */
  const pulls = new Map<number | undefined, PodProgress | undefined>();
  for (const { kind, data, id, cause } of events) {
    if (kind === 'etcd.put' && data.key.startsWith(PODS)) {
      const key = data.key.slice(PODS.length);
      const pod = pods.get(key) ?? { key, stage: 'stored', exitCodes: new Map() };
      pods.set(key, pod);
      noteWrite(pod, data.value as Partial<Pod> | undefined);
    } else if (kind === 'etcd.deleted' && data.key.startsWith(PODS)) {
      pods.delete(data.key.slice(PODS.length));
    } else if (kind === 'cri.called' && data.method === 'PullImage') {
      const metadata = sandboxOf(data);
      pulls.set(id, pods.get(`${metadata?.namespace}/${metadata?.name}`));
    } else if (kind === 'cri.answered') {
      const pod = pulls.get(cause);
      if (pod) pod.lacksImage = Boolean(data.error) && pod.exitCodes.size === 0;
    } else if (kind === 'container.state' && data.container !== 'pause') {
      noteContainer(pods.get(data.pod), data);
    }
  }
  return pods;
}

function noteWrite(pod: PodProgress, stored: Partial<Pod> | undefined): void {
  pod.node ||= stored?.spec?.nodeName || undefined;
  if (pod.node && pod.stage === 'stored') pod.stage = 'bound';
  pod.stopping = stored?.metadata?.deletionTimestamp !== undefined;
  pod.stuck = stuckReason(stored);
}

function noteContainer(pod: PodProgress | undefined, data: TraceEvent<'container.state'>['data']): void {
  if (!pod) return;
  pod.stage = data.state === 'exited' ? 'ended' : data.state;
  pod.lacksImage = false;
  pod.exitCodes.set(data.container, data.state === 'exited' ? (data.exitCode ?? 0) : undefined);
}
