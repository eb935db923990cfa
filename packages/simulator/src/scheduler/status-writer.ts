/**
 * Patches a Pod's status with the scheduler's conditions and the nominated node.
 * Source: pkg/scheduler/schedule_one.go, `updatePod`, and pkg/scheduler/util, `PatchPodStatus`, 1.36.4.
 */
import type { ApiClient } from '../api/client/client.ts';
import type { PodCondition, PodStatus } from '../api/generated/core-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { createStatusPatch } from '../api/patch/strategic-patch.ts';
import { errorCodeOf } from '../api/status.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import type { Simulation } from '../sim/simulation.ts';
import { rfc3339 } from '../sim/time.ts';

export class StatusWriter {
  readonly #sim: Simulation;
  readonly #client: ApiClient;

  constructor(sim: Simulation, client: ApiClient) {
    this.#sim = sim;
    this.#client = client;
  }

  /** Sets PodScheduled=False, and the nominated node if given. Like kube-scheduler, it ignores API errors. */
  async markUnscheduled(pod: ReadonlyPod, reason: string, message: string, nodeName?: string): Promise<void> {
    const status = this.withCondition(pod, { type: 'PodScheduled', status: 'False', reason, message });
    await errorCodeOf(this.patch(pod, nodeName === undefined ? status : withNominatedNode(status, nodeName)));
  }

  /** Sets the Pod's `nominatedNodeName`. An empty name removes it. */
  async nominate(pod: ReadonlyPod, nominatedNodeName: string): Promise<void> {
    await errorCodeOf(this.patch(pod, withNominatedNode(pod.status ?? {}, nominatedNodeName)));
  }

  /** The pod's status with a condition added or changed. Source: pkg/api/v1/pod/util.go, `UpdatePodCondition`. */
  withCondition(pod: ReadonlyPod, { type, status, reason, message }: PodCondition): DeepReadonly<PodStatus> {
    const conditions = pod.status?.conditions ?? [];
    const before = conditions.find((one) => one.type === type);
    const { generation } = pod.metadata;
    const condition: DeepReadonly<PodCondition> = {
      lastProbeTime: null as unknown as string,
      lastTransitionTime:
        (before?.status === status ? before.lastTransitionTime : undefined) ?? rfc3339(this.#sim.now),
      ...(message !== undefined && { message }),
      ...(generation !== undefined && { observedGeneration: generation }),
      ...(reason !== undefined && { reason }),
      status,
      type,
    };
    const same = before && before.status === status && before.reason === reason && before.message === message;
    if (same) return pod.status ?? {};
    if (!before) return { ...pod.status, conditions: [...conditions, condition] };
    return { ...pod.status, conditions: conditions.map((one) => (one === before ? condition : one)) };
  }

  /**
   * Patches the fields in which `wanted` differs from the Pod's status. Rejects with a StatusError if the
   * server refuses.
   */
  async patch({ metadata, status }: ReadonlyPod, wanted: DeepReadonly<PodStatus>): Promise<void> {
    const patch = createStatusPatch({ status: status ?? {} }, { status: wanted });
    if (Object.keys(patch).length === 0) return;
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/status`;
    await this.#client.patch(path, 'application/strategic-merge-patch+json', patch);
  }
}

function withNominatedNode(
  status: DeepReadonly<PodStatus>,
  nominatedNodeName: string,
): DeepReadonly<PodStatus> {
  const { nominatedNodeName: _, ...rest } = status;
  return nominatedNodeName === '' ? rest : { ...rest, nominatedNodeName };
}
