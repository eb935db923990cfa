/**
 * Binds a Pod's PersistentVolumeClaims to volumes that the Pod's node can use. The choice is first kept in
 * memory, then written to the API server. Source: plugins/volumebinding/binder.go, 1.36.4.
 */

import type { Node } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepFreeze, objectKey } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import type { StorageClass } from '../../api/types/storage-v1.ts';
import type { Handle } from '../../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import {
  allowsTopology,
  claimBytes,
  classOfVolume,
  findMatchingVolume,
  isFullyBound,
  isReachable,
  selectedNode,
  withClaimRef,
} from '../../plugin-api/scheduling/persistent-volumes.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';
import type {
  Claim,
  PodClaims,
  PodVolumes,
  Volume,
  VolumeBinder as VolumeBinderInterface,
} from '../../plugin-api/scheduling/volume-binding.ts';
import {
  claimNameOf,
  claimOf,
  classOfClaim,
  foreignClaim,
} from '../../plugin-api/scheduling/volume-claims.ts';
import { seconds } from '../../sim/time.ts';
import { AssumedObjects } from '../cache/assumed-objects.ts';
import { hasEnoughStorage } from './storage-capacity.ts';

const reasonNodeConflict = "node(s) didn't match PersistentVolume's node affinity";
const reasonBindConflict = "node(s) didn't find available persistent volumes to bind";
const reasonNotEnoughSpace = 'node(s) did not have enough free storage';
const reasonVolumeMissing = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';
const noProvisioner = 'kubernetes.io/no-provisioner';
const POLL_MICROS = seconds(1);

/** Returns an error if preemption has canceled the Pod's binding, which ends the wait for its volumes. */
type CancellationOf = (pod: ReadonlyPod) => Status | undefined;

export class ClaimBinder implements VolumeBinderInterface {
  readonly #handle: Handle;
  readonly #timeoutMicros: number;
  readonly #cancellationOf: CancellationOf | undefined;
  readonly #volumes = new AssumedObjects<Volume>();
  readonly #claims = new AssumedObjects<Claim>();

  constructor(handle: Handle, bindTimeoutSeconds: number, cancellationOf?: CancellationOf) {
    this.#cancellationOf = cancellationOf;
    this.#handle = handle;
    this.#timeoutMicros = seconds(bindTimeoutSeconds);
  }

  claimsOf(pod: ReadonlyPod): PodClaims | Status {
    const bound: Claim[] = [];
    const waiting: Claim[] = [];
    const immediate: Claim[] = [];
    for (const volume of pod.spec.volumes ?? []) {
      const name = claimNameOf(pod, volume);
      if (name === undefined) continue;
      const claim = this.#claim(pod, name);
      if (!claim) return Status.error(`error getting PVC "${pod.metadata.namespace}/${name}": not found`);
      const foreign = volume.ephemeral && foreignClaim(pod, claim);
      if (foreign) return Status.error(foreign);
      if (isFullyBound(claim)) {
        bound.push(claim);
        continue;
      }
      const waits = this.#waitsForConsumer(claim);
      if (waits instanceof Status) return waits;
      (waits && !claim.spec?.volumeName ? waiting : immediate).push(claim);
    }
    return { bound, waiting, immediate, candidates: this.#candidates(waiting) };
  }

  find(claims: PodClaims, node: NodeInfo): PodVolumes | readonly string[] | Status {
    const volumes = claims.bound.map(({ spec }) => this.#volume(spec?.volumeName ?? ''));
    const [first] = volumes.filter((volume) => !volume || !isReachable(volume, node.labels));
    const missing = volumes.includes(undefined) && first === undefined;
    const reasons = first ? [reasonNodeConflict] : [];
    const matched = this.#match(claims, node);
    if (matched instanceof Status) return matched;
    if (typeof matched === 'string') reasons.push(matched);
    if (missing) reasons.push(reasonVolumeMissing);
    return typeof matched === 'string' || reasons.length > 0 ? reasons : matched;
  }

  assume(pod: ReadonlyPod, nodeName: string, chosen: PodVolumes): boolean {
    const names = (pod.spec.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);
    const isBound = (name: string): boolean => {
      const claim = this.#claim(pod, name);
      return claim !== undefined && isFullyBound(claim);
    };
    if (names.every(isBound)) return true;
    chosen.bindings = chosen.bindings.map(({ volume, claim }) => {
      const reserved = withClaimRef(volume, claim);
      if (reserved !== volume) this.#volumes.assume(reserved);
      return { volume: reserved, claim };
    });
    chosen.provisions = chosen.provisions.map((claim) => {
      const draft = deepCopy<Claim & { metadata: { annotations?: Record<string, string> } }>(claim);
      (draft.metadata.annotations ??= {})[selectedNode] = nodeName;
      const selected: Claim = deepFreeze(draft);
      this.#claims.assume(selected);
      return selected;
    });
    return false;
  }

  revert({ bindings, provisions }: PodVolumes): void {
    for (const { volume } of bindings) this.#volumes.restore(volume);
    for (const claim of provisions) this.#claims.restore(claim);
  }

  async bind(pod: ReadonlyPod, nodeName: string, chosen: PodVolumes): Promise<Status | undefined> {
    try {
      await this.#write(chosen);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      this.revert(chosen);
      return Status.error(error.message);
    }
    for (let waited = 0; waited < this.#timeoutMicros; waited += POLL_MICROS) {
      await this.#handle.sleep(POLL_MICROS);
      const state = this.#cancellationOf?.(pod) ?? this.#checkBindings(pod, nodeName, chosen);
      if (state !== 'pending') return state === 'bound' ? undefined : state;
    }
    return bindingError('context deadline exceeded');
  }

  #waitsForConsumer(claim: Claim): boolean | Status {
    const name = classOfClaim(claim);
    const storageClass = name === '' ? undefined : this.#storageClass(name);
    if (!storageClass) return false;
    if (!storageClass.volumeBindingMode)
      return Status.error(`VolumeBindingMode not set for StorageClass "${name}"`);
    return storageClass.volumeBindingMode === 'WaitForFirstConsumer';
  }

  #candidates(claims: readonly Claim[]): Map<string, readonly Volume[]> {
    const byClass = new Map<string, Volume[]>();
    if (claims.length === 0) return byClass;
    for (const claim of claims) byClass.set(classOfClaim(claim), []);
    for (const stored of this.#handle.list('persistentvolumes') as readonly Volume[])
      byClass.get(classOfVolume(stored))?.push(this.#volumes.of(stored));
    return byClass;
  }

  /** For each unbound claim, finds a volume that this node can use, or notes that one must be created. */
  #match({ waiting, candidates }: PodClaims, { name, labels }: NodeInfo): PodVolumes | string | Status {
    const selected = (claim: Claim): string | undefined => claim.metadata.annotations?.[selectedNode];
    const provisions = waiting.filter((claim) => selected(claim) !== undefined);
    if (provisions.some((claim) => selected(claim) !== name)) return reasonBindConflict;
    const bindings: { volume: Volume; claim: Claim }[] = [];
    const taken = new Set<string>();
    const open = waiting.filter((claim) => selected(claim) === undefined);
    for (const claim of open.sort((a, b) => claimBytes(a) - claimBytes(b))) {
      const volume = findMatchingVolume(claim, candidates.get(classOfClaim(claim)) ?? [], labels, taken);
      if (volume) {
        taken.add(volume.metadata.name ?? '');
        bindings.push({ volume, claim });
      } else provisions.push(claim);
    }
    for (const claim of provisions) {
      const reason = this.#cannotProvision(claim, labels);
      if (reason !== undefined) return reason;
    }
    return { bindings, provisions };
  }

  #cannotProvision(claim: Claim, labels: NodeInfo['labels']): string | Status | undefined {
    const name = classOfClaim(claim);
    if (name === '') return Status.error(`no class for claim "${objectKey(claim)}"`);
    const storageClass = this.#storageClass(name);
    if (!storageClass) return Status.error(`failed to find storage class "${name}"`);
    const { provisioner } = storageClass;
    if (!provisioner || provisioner === noProvisioner || !allowsTopology(storageClass, labels))
      return reasonBindConflict;
    return hasEnoughStorage(claim, storageClass, labels, this.#handle) ? undefined : reasonNotEnoughSpace;
  }

  async #write(chosen: PodVolumes): Promise<void> {
    const { client } = this.#handle;
    const bindings: { volume: Volume; claim: Claim }[] = [...chosen.bindings];
    const provisions: Claim[] = [...chosen.provisions];
    for (const [index, { volume, claim }] of bindings.entries()) {
      const path = `/api/v1/persistentvolumes/${volume.metadata.name}`;
      bindings[index] = { volume: (await client.update(path, volume)) as unknown as Volume, claim };
    }
    for (const [index, claim] of provisions.entries()) {
      const { namespace, name } = claim.metadata;
      const path = `/api/v1/namespaces/${namespace}/persistentvolumeclaims/${name}`;
      provisions[index] = (await client.update(path, claim)) as unknown as Claim;
    }
    chosen.bindings = bindings;
    chosen.provisions = provisions;
  }

  /**
   * Checks whether the volume controller has bound the claims yet. Returns an Error status if the binding can
   * no longer succeed, such as when the node is gone.
   */
  #checkBindings(pod: ReadonlyPod, nodeName: string, chosen: PodVolumes): 'bound' | 'pending' | Status {
    const node = this.#handle.get('nodes', nodeName) as DeepReadonly<Node> | undefined;
    if (!node) return bindingError(`failed to get node "${nodeName}": node "${nodeName}" not found`);
    const labels = node.metadata.labels ?? {};
    if (!this.#handle.get('pods', objectKey(pod)))
      return bindingError(`pod does not exist any more: pod "${pod.metadata.name}" not found`);
    const unreachable = (name: string): Status =>
      bindingError(
        `pv "${name}" node affinity doesn't match node "${nodeName}": no matching NodeSelectorTerms`,
      );
    for (const { volume, claim } of chosen.bindings) {
      const name = volume.metadata.name ?? '';
      const stored = this.#handle.get('persistentvolumes', name) as Volume | undefined;
      if (!stored) return bindingError(`failed to check binding: persistentvolumes "${name}" not found`);
      const key = objectKey(claim);
      const storedClaim = this.#handle.get('persistentvolumeclaims', key) as Claim | undefined;
      if (!storedClaim)
        return bindingError(`failed to check binding: persistentvolumeclaims "${key}" not found`);
      if (isNewer(volume, stored)) return 'pending';
      if (!isReachable(stored, labels)) return unreachable(name);
      if (!stored.spec?.claimRef?.uid) return bindingError(`ClaimRef got reset for pv "${name}"`);
      if (!isFullyBound(storedClaim)) return 'pending';
    }
    for (const claim of chosen.provisions) {
      const { name } = claim.metadata;
      const key = objectKey(claim);
      const stored = this.#handle.get('persistentvolumeclaims', key) as Claim | undefined;
      if (!stored)
        return bindingError(`failed to check provisioning pvc: persistentvolumeclaims "${key}" not found`);
      if (isNewer(claim, stored)) return 'pending';
      const { annotations } = stored.metadata;
      if (!annotations) return bindingError(`selectedNode annotation reset for PVC "${name}"`);
      if (annotations[selectedNode] !== nodeName)
        return bindingError(`provisioning failed for PVC "${name}"`);
      const volumeName = stored.spec?.volumeName;
      if (volumeName) {
        const volume = this.#handle.get('persistentvolumes', volumeName) as Volume | undefined;
        if (!volume) return 'pending';
        if (!isReachable(volume, labels)) return unreachable(volumeName);
      }
      if (!isFullyBound(stored)) return 'pending';
    }
    return 'bound';
  }

  #storageClass(name: string): DeepReadonly<StorageClass> | undefined {
    return this.#handle.get('storageclasses', name) as DeepReadonly<StorageClass> | undefined;
  }

  #claim(pod: ReadonlyPod, name: string): Claim | undefined {
    const stored = claimOf(pod, name, this.#handle);
    return stored && this.#claims.of(stored);
  }

  #volume(name: string): Volume | undefined {
    const stored = this.#handle.get('persistentvolumes', name) as Volume | undefined;
    return stored && this.#volumes.of(stored);
  }
}

const bindingError = (why: string): Status => Status.error(`binding volumes: ${why}`);

const versionOf = ({ metadata }: Volume | Claim): bigint => BigInt(metadata.resourceVersion || 0);

const isNewer = (a: Volume | Claim, b: Volume | Claim): boolean => versionOf(a) > versionOf(b);

/** Exports `VolumeBinder` as both an interface and a constructor, which creates a ClaimBinder. */
export type VolumeBinder = VolumeBinderInterface;
export const VolumeBinder: new (handle: Handle, bindTimeoutSeconds: number) => VolumeBinder = ClaimBinder;
