/**
 * The checks that PersistentVolumes and their claims share, such as access modes. Source:
 * pkg/apis/core/validation.
 */

import { shortModes } from '../../../api/access-modes.ts';
import type { Quantity } from '../../../api/object.ts';
import { compareQuantities, quantityValue } from '../../../api/quantities.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors } from '../../../api/validation/names.ts';

interface VolumeSpec {
  readonly accessModes?: readonly string[];
  readonly storageClassName?: string;
  readonly volumeMode?: string;
}

export function validateAccessModes(
  { accessModes: modes = [] }: VolumeSpec,
  specPath: string,
  whyRequired: string,
  errors: ErrorList,
): void {
  const field = `${specPath}.accessModes`;
  if (modes.length === 0) errors.required(field, whyRequired);
  for (const mode of modes) errors.oneOf(field, mode, Object.keys(shortModes).sort());
  if (
    modes.includes('ReadWriteOncePod') &&
    modes.some((mode) => mode !== 'ReadWriteOncePod' && shortModes[mode])
  )
    errors.forbidden(field, 'may not use ReadWriteOncePod with other access modes');
}

export function validateClassAndMode(
  { storageClassName, volumeMode }: VolumeSpec,
  specPath: string,
  errors: ErrorList,
): void {
  if (storageClassName)
    errors.allInvalid(`${specPath}.storageClassName`, storageClassName, dnsSubdomainErrors(storageClassName));
  errors.oneOf(`${specPath}.volumeMode`, volumeMode, ['Block', 'Filesystem']);
}

export function validateSize(field: string, size: Quantity, errors: ErrorList): void {
  if (compareQuantities(size, '0') <= 0) errors.invalid(field, size, 'must be greater than zero');
}

export function validateNotNegative(field: string, size: Quantity, errors: ErrorList): void {
  if (size.startsWith('-')) errors.invalid(field, quantityValue(size), 'must be a valid resource quantity');
}
