/**
 * Validates the options of a volume mount, such as its subPath and propagation.
 * Source: pkg/apis/core/validation/validation.go `ValidateVolumeMounts`.
 */

import type { Container, VolumeMount } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { localPathErrors } from '../../../api/validation/names.ts';

const propagations = ['Bidirectional', 'HostToContainer', 'None'];

export function validateMountOptions(
  mount: DeepReadonly<VolumeMount>,
  index: number,
  { volumeDevices = [], securityContext }: DeepReadonly<Container>,
  field: string,
  errors: ErrorList,
): void {
  const at = `${field}.volumeMounts[${index}]`;
  const { name, mountPath, subPath, subPathExpr, recursiveReadOnly, mountPropagation: propagation } = mount;
  if (volumeDevices.some((device) => device.name === name)) {
    errors.invalid(`${at}.name`, name, 'must not already exist in volumeDevices');
  }
  if (volumeDevices.some((device) => device.devicePath === mountPath)) {
    errors.invalid(`${at}.mountPath`, mountPath, 'must not already exist as a path in volumeDevices');
  }
  if (subPath) errors.allInvalid(`${field}.volumeMounts.subPath`, subPath, localPathErrors(subPath));
  if (subPathExpr) {
    const both = 'subPathExpr and subPath are mutually exclusive';
    if (subPath) errors.invalid(`${at}.subPathExpr`, subPathExpr, both);
    errors.allInvalid(`${field}.volumeMounts.subPathExpr`, subPathExpr, localPathErrors(subPathExpr));
  }
  const propagationField = `${field}.volumeMounts.mountPropagation`;
  errors.oneOf(propagationField, propagation, propagations);
  if (propagation === 'Bidirectional' && !securityContext?.privileged) {
    errors.forbidden(
      propagationField,
      'Bidirectional mount propagation is available only to privileged containers',
    );
  }
  const recursiveField = `${field}.volumeMounts.recursiveReadOnly`;
  errors.oneOf(recursiveField, recursiveReadOnly, ['Disabled', 'Enabled', 'IfPossible']);
  if (recursiveReadOnly !== 'Enabled' && recursiveReadOnly !== 'IfPossible') return;
  if (!mount.readOnly) errors.forbidden(recursiveField, 'may only be specified when readOnly is true');
  if (propagation !== undefined && propagation !== 'None') {
    const why = 'may only be specified when mountPropagation is None or not specified';
    errors.forbidden(recursiveField, why);
  }
}
