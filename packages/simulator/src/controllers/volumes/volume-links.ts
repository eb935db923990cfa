/**
 * Binds and unbinds PersistentVolumes and their claims. Each refers to the other, and there are no
 * transactions, so the volume is written first. If a write fails, the next sync continues from there.
 * Source: pkg/controller/volume/persistentvolume/pv_controller.go, 1.36.4.
 */

import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { compareQuantities } from '../../api/quantities.ts';
import {
  bindCompleted,
  boundByController,
  withClaimRef,
} from '../../plugin-api/scheduling/persistent-volumes.ts';
import { rfc3339 } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import type { NewestVersions } from '../newest-versions.ts';
import { pathOf, updateStatus } from '../object-requests.ts';

export type VolumeLinks = ReturnType<typeof createVolumeLinks>;

export function createVolumeLinks(
  { sim, client }: ControllerContext,
  volumes: NewestVersions<PersistentVolume>,
  claims: NewestVersions<PersistentVolumeClaim>,
) {
  /** Binds a volume and a claim. That takes up to four writes: a reference and a phase in each object. */
  async function bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<void> {
    const reserved = withClaimRef(volume, claim) as PersistentVolume;
    const stored = reserved === volume ? volume : await updateVolume(reserved);
    const bound = await setVolumePhase(stored, 'Bound');
    await setClaimPhase(await bindClaimToVolume(claim, bound), 'Bound', bound);
  }

  /** Makes a volume available again. If a user has reserved it for a claim by name, it stays reserved. */
  async function unbind(volume: PersistentVolume): Promise<void> {
    const { [boundByController]: wasBoundByController, ...annotations } = volume.metadata.annotations ?? {};
    const { claimRef, ...spec } = volume.spec ?? {};
    const { annotations: _, ...metadata } = volume.metadata;
    const { uid: __, ...reserved } = claimRef ?? {};
    const free = wasBoundByController
      ? {
          ...volume,
          metadata: { ...metadata, ...(Object.keys(annotations).length > 0 && { annotations }) },
          spec,
        }
      : { ...volume, spec: { ...spec, claimRef: reserved } };
    await setVolumePhase(await updateVolume(free), 'Available');
  }

  /** Sets a claim's phase. Without a volume, the status loses its access modes, capacity and attributes class. */
  async function setClaimPhase(
    claim: PersistentVolumeClaim,
    phase: string,
    volume?: PersistentVolume,
  ): Promise<PersistentVolumeClaim> {
    const { phase: before, ...stored } = claim.status ?? {};
    const { accessModes, capacity, currentVolumeAttributesClassName, ...others } = stored;
    const { storage } = volume?.spec?.capacity ?? {};
    const isNewSize =
      before !== phase &&
      storage !== undefined &&
      (capacity?.['storage'] === undefined || compareQuantities(storage, capacity['storage']) !== 0);
    const attributes =
      before === 'Pending' && phase === 'Bound'
        ? volume?.spec?.volumeAttributesClassName
        : currentVolumeAttributesClassName;
    const modes = volume?.spec?.accessModes;
    const size = isNewSize ? volume?.spec?.capacity : capacity;
    const status = {
      ...others,
      phase,
      ...(volume && modes && { accessModes: modes }),
      ...(volume && size && { capacity: size }),
      ...(volume && attributes && { currentVolumeAttributesClassName: attributes }),
    };
    if (deepEqual(status, claim.status)) return claim;
    return claims.recordWrite(await updateStatus(client, claim, status));
  }

  async function setVolumePhase(
    volume: PersistentVolume,
    phase: string,
    message?: string,
  ): Promise<PersistentVolume> {
    if (volume.status?.phase === phase) return volume;
    const { message: _, ...others } = volume.status ?? {};
    const lastPhaseTransitionTime = rfc3339(sim.now);
    const status = { ...others, phase, lastPhaseTransitionTime, ...(message && { message }) };
    return volumes.recordWrite(await updateStatus(client, volume, status));
  }

  /** Writes a claim to the API server, and caches and returns the stored version. */
  async function updateClaim(claim: PersistentVolumeClaim): Promise<PersistentVolumeClaim> {
    return claims.recordWrite(await client.update(pathOf(claim), claim));
  }

  async function updateVolume(volume: KubeObject): Promise<PersistentVolume> {
    return volumes.recordWrite(await client.update(pathOf(volume), volume));
  }

  async function bindClaimToVolume(
    claim: PersistentVolumeClaim,
    { metadata }: PersistentVolume,
  ): Promise<PersistentVolumeClaim> {
    const { annotations = {} } = claim.metadata;
    const isNamed = claim.spec?.volumeName === metadata.name;
    if (isNamed && annotations[bindCompleted] !== undefined) return claim;
    return updateClaim({
      ...claim,
      metadata: {
        ...claim.metadata,
        annotations: {
          ...annotations,
          [bindCompleted]: annotations[bindCompleted] ?? 'yes',
          ...(!isNamed && { [boundByController]: annotations[boundByController] ?? 'yes' }),
        },
      },
      spec: { ...claim.spec, ...(metadata.name && { volumeName: metadata.name }) },
    });
  }

  return { bind, unbind, setClaimPhase, setVolumePhase, updateClaim };
}
