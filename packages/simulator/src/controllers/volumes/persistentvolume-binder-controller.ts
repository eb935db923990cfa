/**
 * Binds each PersistentVolumeClaim to a volume, or requests a new one from its StorageClass. With
 * `WaitForFirstConsumer`, the scheduler picks a node first. Also reclaims the volumes of deleted claims.
 * Source: pkg/controller/volume/persistentvolume/pv_controller.go, 1.36.4.
 */

import { isDefaultClass } from '../../api/default-class.ts';
import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../api/generated/core-v1.ts';
import { isTerminal } from '../../api/pod-state.ts';
import { quantityValue } from '../../api/quantities.ts';
import { ifFound } from '../../api/status.ts';
import type { StorageClass } from '../../api/types/storage-v1.ts';
import { driverOfProvisioner } from '../../plugin-api/scheduling/csi-migration.ts';
import {
  bindCompleted,
  claimBytes,
  classOfVolume,
  findMatchingVolume,
  hasAccessModes,
  hasSameAttributes,
  hasSameMode,
  isReservedFor,
  selectedNode,
} from '../../plugin-api/scheduling/persistent-volumes.ts';
import { classAnnotation, classOfClaim, usesClaim } from '../../plugin-api/scheduling/volume-claims.ts';
import { seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { NewestVersions } from '../newest-versions.ts';
import { repeat } from '../repeat.ts';
import { createVolumeLinks } from './volume-links.ts';
import { createVolumeReclaimer, wasProvisionedForClaim } from './volume-reclaim.ts';

/**
 * How often all claims and volumes are synced again, which retries unbound claims
 * (`PVClaimBinderSyncPeriod`).
 */
const RESYNC_PERIOD = seconds(15);

const provisionerAnnotations = ['beta.', ''].map((beta) => `volume.${beta}kubernetes.io/storage-provisioner`);

export function startController(context: ControllerContext): void {
  const { sim, client, events, watch, queue } = context;
  const claimQueue = queue({ workers: 1, retriesMax: 0, sync: syncClaim });
  const volumeQueue = queue({ workers: 1, retriesMax: 0, sync: syncVolume });

  const claims = new NewestVersions(
    watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', {
      ...onAddOrUpdate(claimQueue.enqueue),
      deleted: ({ spec }) => spec?.volumeName && volumeQueue.add(spec.volumeName),
    }),
  );
  const volumes = new NewestVersions(
    watch<PersistentVolume>('/api/v1/persistentvolumes', {
      ...onAddOrUpdate(volumeQueue.enqueue),
      deleted: ({ spec }) => spec?.claimRef && claimQueue.add(claimKeyOf(spec.claimRef)),
    }),
  );
  const classes = watch<StorageClass>('/apis/storage.k8s.io/v1/storageclasses', {
    // Retry pending claims as soon as a class is added. The real controller waits for its next resync.
    added: () => claims.values().filter(isPending).forEach(claimQueue.enqueue),
  });
  const pods = watch<Pod>('/api/v1/pods');
  const links = createVolumeLinks(context, volumes, claims);
  const release = createVolumeReclaimer(context, links, pods);
  repeat(sim, 'persistentvolume-binder-controller resync', RESYNC_PERIOD, () => {
    claims.values().forEach(claimQueue.enqueue);
    volumes.values().forEach(volumeQueue.enqueue);
  });

  async function syncClaim(key: string): Promise<void> {
    const claim = claims.get(key);
    if (!claim) return;
    if (claim.metadata.annotations?.[bindCompleted] !== undefined) return syncBoundClaim(claim);
    const { volumeName } = claim.spec ?? {};
    return volumeName ? syncPreBoundClaim(claim, volumeName) : syncUnboundClaim(claim);
  }

  /** Syncs a claim that can bind to any volume that fits. */
  async function syncUnboundClaim(claim: PersistentVolumeClaim): Promise<void> {
    const storageClass = classes.get(classOfClaim(claim));
    const waitsForConsumer = storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
    const volume = findBestMatch(claim, waitsForConsumer);
    if (volume) return links.bind(volume, claim);
    if (await assignDefaultClass(claim)) return;
    if (waitsForConsumer && claim.metadata.annotations?.[selectedNode] === undefined) recordWaiting(claim);
    else if (classOfClaim(claim)) return provision(claim, storageClass);
    else {
      const message = 'no persistent volumes available for this claim and no storage class is set';
      events.event(claim, 'Normal', 'FailedBinding', message);
    }
    await links.setClaimPhase(claim, 'Pending');
  }

  /**
   * Finds the best volume for a claim. Prefers volumes with the fewest access modes, which saves the more
   * capable ones for other claims.
   */
  function findBestMatch(
    claim: PersistentVolumeClaim,
    waitsForConsumer: boolean,
  ): PersistentVolume | undefined {
    const fits = (volume: PersistentVolume): boolean =>
      hasAccessModes(claim, volume) && (!waitsForConsumer || isReservedFor(volume, claim));
    const fitting = volumes.values().filter(fits);
    const modes = new Set(fitting.map(countModes).sort((a, b) => a - b));
    for (const count of modes) {
      const candidates = fitting.filter((volume) => countModes(volume) === count);
      const found = findMatchingVolume(claim, candidates);
      if (found) return found as PersistentVolume;
    }
    return undefined;
  }

  /** Gives a claim without a class the default class. Returns whether it did. */
  async function assignDefaultClass(claim: PersistentVolumeClaim): Promise<boolean> {
    if (claim.spec?.storageClassName !== undefined) return false;
    if (claim.metadata.annotations?.[classAnnotation] !== undefined) return false;
    const [newest] = [...classes.values()].filter(isDefaultClass).sort(newestFirst);
    if (!newest?.metadata.name) return false;
    await links.updateClaim({ ...claim, spec: { ...claim.spec, storageClassName: newest.metadata.name } });
    return true;
  }

  function recordWaiting(claim: PersistentVolumeClaim): void {
    const waiting = [...pods.values()]
      .filter((pod) => !isTerminal(pod) && !pod.spec.nodeName && usesClaim(pod, claim))
      .map(({ metadata }) => metadata.name);
    const reason = waiting.length === 0 ? 'WaitForFirstConsumer' : 'WaitForPodScheduled';
    const what =
      waiting.length === 0
        ? 'first consumer to be created before binding'
        : `pod${waiting.length > 1 ? 's' : ''} ${waiting} to be scheduled`;
    events.event(claim, 'Normal', reason, `waiting for ${what}`);
  }

  /** Annotates the claim, so that an external provisioner creates a volume for it. */
  async function provision(claim: PersistentVolumeClaim, storageClass?: StorageClass): Promise<void> {
    const fail = (message: string): void => events.event(claim, 'Warning', 'ProvisioningFailed', message);
    if (!storageClass) return fail(`storageclass.storage.k8s.io "${classOfClaim(claim)}" not found`);
    const provisioner = driverOfProvisioner(storageClass.provisioner);
    if (provisioner.startsWith('kubernetes.io/'))
      return fail(`no volume plugin matched name: ${provisioner}`);
    const { annotations = {} } = claim.metadata;
    const chosen = Object.fromEntries(provisionerAnnotations.map((key) => [key, provisioner]));
    if (provisionerAnnotations.some((key) => annotations[key] !== provisioner))
      await links.updateClaim({
        ...claim,
        metadata: { ...claim.metadata, annotations: { ...annotations, ...chosen } },
      });
    const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`;
    events.event(claim, 'Normal', 'ExternalProvisioning', message);
  }

  /** Syncs a claim that names its volume in `volumeName`. */
  async function syncPreBoundClaim(claim: PersistentVolumeClaim, volumeName: string): Promise<void> {
    const volume = volumes.get(volumeName);
    if (volume) {
      const isFree = !volume.spec?.claimRef;
      const error = isFree ? describeMismatch(volume, claim) : undefined;
      if (!error && (isFree || isReservedFor(volume, claim))) return links.bind(volume, claim);
      const warn = (reason: string, message: string): void => events.event(claim, 'Warning', reason, message);
      if (error) warn('VolumeMismatch', `Cannot bind to requested volume "${volumeName}": ${error}`);
      else warn('FailedBinding', `volume "${volumeName}" already bound to a different claim.`);
    }
    await links.setClaimPhase(claim, 'Pending');
  }

  async function syncBoundClaim(claim: PersistentVolumeClaim): Promise<void> {
    const { volumeName } = claim.spec ?? {};
    const volume = volumes.get(volumeName ?? '');
    if (!volume) {
      const what = volumeName ? 'its' : 'reference to';
      const loss = `Bound claim has lost ${what} PersistentVolume. Data on the volume is lost!`;
      return markClaimLost(claim, 'ClaimLost', loss);
    }
    const { claimRef } = volume.spec ?? {};
    if (!claimRef || claimRef.uid === claim.metadata.uid) return links.bind(volume, claim);
    const message = 'Two claims are bound to the same volume, this one is bound incorrectly';
    return markClaimLost(claim, 'ClaimMisbound', message);
  }

  async function markClaimLost(claim: PersistentVolumeClaim, reason: string, message: string): Promise<void> {
    if (claim.status?.phase === 'Lost') return;
    events.event(await links.setClaimPhase(claim, 'Lost'), 'Warning', reason, message);
  }

  async function syncVolume(name: string): Promise<void> {
    const volume = volumes.get(name);
    if (!volume) return;
    const { claimRef } = volume.spec ?? {};
    if (!claimRef?.uid) {
      await links.setVolumePhase(volume, 'Available');
      return;
    }
    const claim = await findBoundClaim(volume);
    if (!claim) return release(volume);
    if (!claim.spec?.volumeName) {
      if (hasSameMode(claim, volume)) return claimQueue.enqueue(claim);
      const describeModeMismatch = (of: string, to: string): string =>
        `Cannot bind PersistentVolume ${of}to requested PersistentVolumeClaim ${to}due to incompatible volumeMode.`;
      events.event(
        volume,
        'Warning',
        'VolumeMismatch',
        describeModeMismatch('', `"${claim.metadata.name}" `),
      );
      events.event(claim, 'Warning', 'VolumeMismatch', describeModeMismatch(`"${name}" `, ''));
    } else if (claim.spec.volumeName === name) await links.setVolumePhase(volume, 'Bound');
    else if (wasProvisionedForClaim(volume)) await release(volume);
    else await links.unbind(volume);
  }

  /** The claim that the volume is bound to. It's undefined if that claim is gone, even if a new claim has its name. */
  async function findBoundClaim({
    spec,
    status,
  }: PersistentVolume): Promise<PersistentVolumeClaim | undefined> {
    const reference = spec?.claimRef ?? {};
    const isReleased = status?.phase === 'Released' || status?.phase === 'Failed';
    const cached = claims.get(claimKeyOf(reference));
    if (cached?.metadata.uid === reference.uid || (!cached && isReleased)) return cached;
    const path = `/api/v1/namespaces/${reference.namespace}/persistentvolumeclaims/${reference.name}`;
    const stored = await ifFound(client.get<PersistentVolumeClaim>(path));
    return stored?.metadata.uid === reference.uid ? stored : undefined;
  }
}

const claimKeyOf = ({ namespace, name }: { namespace?: string; name?: string }): string =>
  `${namespace}/${name}`;

const countModes = ({ spec }: PersistentVolume): number => new Set(spec?.accessModes).size;

const isPending = ({ spec, metadata }: PersistentVolumeClaim): boolean =>
  !spec?.volumeName && metadata.annotations?.[bindCompleted] === undefined;

/** Sorts StorageClasses from newest to oldest, and then by name. */
const newestFirst = ({ metadata: a }: StorageClass, { metadata: b }: StorageClass): number => {
  const [one, other] = [a.creationTimestamp ?? '', b.creationTimestamp ?? ''];
  return one === other ? ((a.name ?? '') < (b.name ?? '') ? -1 : 1) : one > other ? -1 : 1;
};

/** Returns why a claim can't bind to the volume that it names, or undefined if it can. */
function describeMismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (volume.metadata.deletionTimestamp) return `the volume is marked for deletion "${volume.metadata.name}"`;
  if (quantityValue(volume.spec?.capacity?.['storage'] ?? 0) < claimBytes(claim))
    return 'requested PV is too small';
  if (classOfVolume(volume) !== classOfClaim(claim)) return 'storageClassName does not match';
  if (!hasSameAttributes(claim, volume)) return 'volumeAttributesClassName does not match';
  if (!hasSameMode(claim, volume)) return 'incompatible volumeMode';
  return hasAccessModes(claim, volume) ? undefined : 'incompatible accessMode';
}
