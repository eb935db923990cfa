/** Validates a container's volume mounts. Source: pkg/apis/core/validation/validation.go `ValidateVolumeMounts`. */

import type { Container, VolumeMount } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { validateMountOptions } from './mount-options.ts';
import { validateDevices } from './volume-devices.ts';
import type { Volumes } from './volumes.ts';

export function validateMounts(
  container: DeepReadonly<Container>,
  field: string,
  volumes: Volumes,
  errors: ErrorList,
): void {
  const { volumeMounts = [] } = container;
  const paths = new Set<string>();
  volumeMounts.forEach((mount: DeepReadonly<VolumeMount>, i) => {
    const at = `${field}.volumeMounts[${i}]`;
    const { name = '', mountPath } = mount;
    if (!name) errors.required(`${at}.name`);
    if (!volumes.has(name)) errors.notFound(`${at}.name`, name);
    if (!mountPath) errors.required(`${at}.mountPath`);
    if (paths.has(mountPath)) errors.invalid(`${at}.mountPath`, mountPath, 'must be unique');
    paths.add(mountPath);
    validateMountOptions(mount, i, container, field, errors);
  });
  validateDevices(container, field, volumes, errors);
}
