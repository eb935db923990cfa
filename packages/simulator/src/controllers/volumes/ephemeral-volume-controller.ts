/**
 * Creates a PersistentVolumeClaim for each generic ephemeral volume. Its Pod owns it, so both are deleted
 * together. Source: pkg/controller/volume/ephemeral/controller.go, 1.36.4.
 */

import type { PersistentVolumeClaim, Pod, Volume } from '../../api/generated/core-v1.ts';
import { StatusError } from '../../api/status.ts';
import { claimNameOf, foreignClaim, usesClaim } from '../../plugin-api/scheduling/volume-claims.ts';
import type { ControllerContext } from '../controller-context.ts';
import { controllerRef } from '../controller-ref.ts';
import { Retry } from '../work-queue.ts';

export function startController({ client, events, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const enqueue = (pod: Pod): void => {
    if (!pod.metadata.deletionTimestamp && pod.spec.volumes?.some(({ ephemeral }) => ephemeral))
      work.enqueue(pod);
  };
  const pods = watch<Pod>('/api/v1/pods', { added: enqueue });
  const claims = watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', {
    deleted(claim) {
      for (const pod of pods.values()) if (usesClaim(pod, claim)) enqueue(pod);
    },
  });

  async function sync(key: string): Promise<void> {
    const pod = pods.get(key);
    if (!pod || pod.metadata.deletionTimestamp) return;
    for (const volume of pod.spec.volumes ?? [])
      try {
        await createClaim(pod, volume);
      } catch (error) {
        if (error instanceof Retry)
          events.event(pod, 'Warning', 'FailedBinding', `ephemeral volume ${volume.name}: ${error.message}`);
        throw error;
      }
  }

  async function createClaim(pod: Pod, volume: Volume): Promise<void> {
    const template = volume.ephemeral?.volumeClaimTemplate;
    if (!template) return;
    const name = claimNameOf(pod, volume);
    const { namespace } = pod.metadata;
    const existing = claims.get(`${namespace}/${name}`);
    const ownershipError = existing && foreignClaim(pod, existing);
    if (ownershipError) throw new Retry(ownershipError);
    if (existing) return;
    const { labels, annotations } = template.metadata ?? {};
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: {
        name,
        ...(labels && { labels }),
        ...(annotations && { annotations }),
        ownerReferences: [controllerRef(pod)],
      },
      spec: template.spec,
    };
    try {
      await client.create(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`, claim);
    } catch (error) {
      throw error instanceof StatusError ? new Retry(`create PVC ${name}: ${error.message}`) : error;
    }
  }
}
