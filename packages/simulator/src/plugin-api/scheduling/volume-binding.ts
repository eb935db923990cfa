/** What the VolumeBinding plugin needs from the scheduler. Source: plugins/volumebinding/binder.go, 1.36.4. */

import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { NodeInfo } from './node-info.ts';
import type { ReadonlyPod } from './readonly-pod.ts';
import type { Status } from './status.ts';

/** A PersistentVolumeClaim that plugins can read, but not change. */
export type Claim = DeepReadonly<PersistentVolumeClaim>;

/** A PersistentVolume that plugins can read, but not change. */
export type Volume = DeepReadonly<PersistentVolume>;

/** A Pod's claims, grouped by what has to happen to them. */
export interface PodClaims {
  readonly bound: readonly Claim[];
  /** Claims that get a volume once the Pod has a node. */
  readonly waiting: readonly Claim[];
  /** Claims that should already have a volume. */
  readonly immediate: readonly Claim[];
  /** The existing volumes that the `waiting` claims could use, by StorageClass name. */
  readonly candidates: ReadonlyMap<string, readonly Volume[]>;
}

/** The volumes to bind and to provision if the Pod is placed on a particular node. */
export interface PodVolumes {
  bindings: readonly { readonly volume: Volume; readonly claim: Claim }[];
  /** Claims that need a new volume. */
  provisions: readonly Claim[];
}

/** Finds volumes for a Pod's claims and binds them. `new VolumeBinder(handle, bindTimeoutSeconds)` creates the built-in one. */
export interface VolumeBinder {
  claimsOf(pod: ReadonlyPod): PodClaims | Status;
  /** The volumes for a Pod's claims on a node, or the reasons why there aren't any. */
  find(claims: PodClaims, node: NodeInfo): PodVolumes | readonly string[] | Status;
  /** Reserves the chosen volumes in the scheduler's cache. Returns true if all claims are already bound. */
  assume(pod: ReadonlyPod, nodeName: string, chosen: PodVolumes): boolean;
  revert(volumes: PodVolumes): void;
  /** Writes the chosen bindings to the API server, and waits until every claim is bound. */
  bind(pod: ReadonlyPod, nodeName: string, chosen: PodVolumes): Promise<Status | undefined>;
}
