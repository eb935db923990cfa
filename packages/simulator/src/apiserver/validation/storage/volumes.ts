/** Validates a Pod's volumes. Source: pkg/apis/core/validation/validation.go `ValidateVolumes`. */

import type { Volume } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { rejectEphemeralClaimRef, validateVolumeSource } from './volume-sources.ts';

/** A Pod's valid volumes by name. Containers can't mount an invalid volume. */
export type Volumes = ReadonlyMap<string, DeepReadonly<Volume>>;

/** Validates the volumes, and returns the valid ones. `podName` is empty for a Pod template. */
export function validateVolumes(
  volumes: readonly DeepReadonly<Volume>[],
  podName: string,
  errors: ErrorList,
): Volumes {
  const valid = new Map<string, DeepReadonly<Volume>>();
  volumes.forEach((volume, i) => {
    const field = `spec.volumes[${i}]`;
    const before = errors.causes.length;
    const { name } = volume;
    validateVolumeSource(volume, field, podName, errors);
    if (!name) errors.required(`${field}.name`);
    else errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
    if (valid.has(name)) errors.duplicate(`${field}.name`, name);
    if (errors.causes.length === before) valid.set(name, volume);
    rejectEphemeralClaimRef(volume, volumes, podName, field, errors);
  });
  return valid;
}
