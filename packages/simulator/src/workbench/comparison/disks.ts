/**
 * Creates the PersistentVolumes and claims that an export of nodes and Pods lacks. We assume that each claim
 * has a disk in the zone where its Pod runs.
 */
import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { bindCompleted } from '../../plugin-api/scheduling/persistent-volumes.ts';
import { ZONE_LABEL } from './figures.ts';

export class Disks {
  /** The zone of each Pod that has a disk, by the Pod's index. */
  readonly zones: Record<number, string> = {};
  /** The claims and their volumes. */
  readonly objects: KubeObject[] = [];
  readonly #claims = new Map<string, string>();

  /**
   * Binds the Pod's claims to volumes in `zone`, or to volumes that work anywhere if `zone` is empty. Removes
   * the Pod's ephemeral volumes, because a rescheduled Pod would get new ones.
   */
  add(pod: Pod, index: number, zone: string): void {
    const { spec, metadata } = pod;
    if (spec.volumes) spec.volumes = spec.volumes.filter(({ ephemeral }) => !ephemeral);
    for (const { persistentVolumeClaim: claim } of spec.volumes ?? []) {
      if (!claim) continue;
      if (zone) this.zones[index] = zone;
      claim.claimName ||= `${metadata.name}`;
      const keyOf = (): string => `${metadata.namespace}.${claim.claimName}`;
      // Pods in two zones can't share a zonal disk.
      if ((this.#claims.get(keyOf()) ?? zone) !== zone) claim.claimName += `.${zone}`;
      if (this.#claims.has(keyOf())) continue;
      this.#claims.set(keyOf(), zone);
      this.objects.push(...boundClaim(metadata.namespace ?? '', claim.claimName, keyOf(), zone));
    }
  }
}

function boundClaim(namespace: string, name: string, volumeName: string, zone: string): KubeObject[] {
  const inZone = { matchExpressions: [{ key: ZONE_LABEL, operator: 'In', values: [zone] }] };
  const claim = {
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace, annotations: { [bindCompleted]: 'yes' } },
    spec: { volumeName },
  };
  const volume = {
    kind: 'PersistentVolume',
    metadata: { name: volumeName },
    spec: zone ? { nodeAffinity: { required: { nodeSelectorTerms: [inZone] } } } : {},
  };
  return [claim, volume].map((object) => ({ apiVersion: 'v1', ...object, status: { phase: 'Bound' } }));
}
