/**
 * Whether this is the volume with the service account's token, which the ServiceAccount admission plugin
 * adds.
 */

import type { ServiceAccountTokenProjection, Volume } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';

export const isTokenVolume = (volume: DeepReadonly<Volume>): boolean =>
  volume.name.startsWith('kube-api-access-');

/** Finds the service account's token among a Pod's volumes. */
export const tokenIn = (
  volumes: readonly DeepReadonly<Volume>[] | undefined,
): DeepReadonly<ServiceAccountTokenProjection> | undefined =>
  volumes?.find(isTokenVolume)?.projected?.sources?.[0]?.serviceAccountToken;
