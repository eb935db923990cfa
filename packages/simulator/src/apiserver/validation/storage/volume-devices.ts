/**
 * Validates the volumes that a container uses as block devices.
 * Source: pkg/apis/core/validation/validation.go `ValidateVolumeDevices`.
 */

import type { Container, Volume } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { localPathErrors } from '../../../api/validation/names.ts';
import { eachItem } from '../checks.ts';

export function validateDevices(
  { volumeMounts = [], volumeDevices = [] }: DeepReadonly<Container>,
  field: string,
  volumes: ReadonlyMap<string, DeepReadonly<Volume>>,
  errors: ErrorList,
): void {
  const [names, paths] = [new Set<string>(), new Set<string>()];
  eachItem(volumeDevices, `${field}.volumeDevices`, ({ name, devicePath = '' }, at) => {
    const volume = volumes.get(name);
    if (!name) errors.required(`${at}.name`);
    if (names.has(name)) errors.invalid(`${at}.name`, name, 'must be unique');
    if (!volume) errors.notFound(`${at}.name`, name);
    else if (!volume.persistentVolumeClaim && !volume.ephemeral) {
      const why = 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode';
      errors.invalid(`${at}.name`, name, why);
    }
    if (!devicePath) errors.required(`${at}.devicePath`);
    if (paths.has(devicePath)) errors.invalid(`${at}.devicePath`, devicePath, 'must be unique');
    if (localPathErrors(devicePath, false).length > 0)
      errors.invalid(`${at}.devicePath`, devicePath, "can not contain backsteps ('..')");
    else paths.add(devicePath);
    if (volumeMounts.some((mount) => mount.name === name)) {
      errors.invalid(`${at}.name`, name, 'must not already exist in volumeMounts');
    }
    if (volumeMounts.some((mount) => mount.mountPath === devicePath)) {
      errors.invalid(`${at}.devicePath`, devicePath, 'must not already exist as a path in volumeMounts');
    }
    if (name) names.add(name);
  });
}
