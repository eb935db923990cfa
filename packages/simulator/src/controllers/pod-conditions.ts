/**
 * Adds the DisruptionTarget condition, which says why a controller is about to delete the Pod.
 * Source: pkg/util/pod/pod.go `PatchPodStatus`, 1.36.4.
 */
import type { ApiClient } from '../api/client/client.ts';
import type { Pod, PodCondition } from '../api/generated/core-v1.ts';
import { type Micros, rfc3339 } from '../sim/time.ts';
import { pathOf } from './object-requests.ts';

export async function markForDisruption(
  client: ApiClient,
  pod: Pod,
  now: Micros,
  disruption: { readonly reason: string; readonly message: string; readonly phase?: string },
): Promise<void> {
  const { metadata, status } = pod;
  const { phase, ...explanation } = disruption;
  const condition: PodCondition = {
    type: 'DisruptionTarget',
    ...(metadata.generation && { observedGeneration: metadata.generation }),
    status: 'True',
    lastProbeTime: null as unknown as string,
    lastTransitionTime: rfc3339(now),
    ...explanation,
  };
  const others = (status.conditions ?? []).filter(({ type }) => type !== condition.type);
  await client.patch(`${pathOf(pod)}/status`, 'application/strategic-merge-patch+json', {
    metadata: { uid: metadata.uid },
    status: {
      ...(phase && { phase }),
      '$setElementOrder/conditions': [...others, condition].map(({ type }) => ({ type })),
      conditions: [condition],
    },
  });
}
