/** Validates a VolumeAttributesClass. Source: pkg/apis/storage/validation `ValidateVolumeAttributesClass`. */

import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { VolumeAttributesClass } from '../../../api/types/volume-attributes-class-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../../api/validation/names.ts';
import type { Validate, ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';

const PARAMETERS_MAX = 512;
const PARAMETERS_BYTES_MAX = 262_144;

export const validate: Validate<VolumeAttributesClass> = ({ metadata, driverName, parameters = {} }) => {
  const errors = validateMetadata(metadata);
  if (!driverName) errors.required('driverName');
  else
    errors.allInvalid('driverName', driverName.toLowerCase(), qualifiedNameErrors(driverName.toLowerCase()));
  const entries = Object.entries(parameters);
  if (entries.length > PARAMETERS_MAX) {
    errors.tooLong('parameters', PARAMETERS_MAX);
    return errors.causes;
  }
  let bytes = 0;
  for (const [key, value] of entries) {
    if (key === '') errors.invalid('parameters', key, 'field can not be empty.');
    bytes += key.length + value.length;
  }
  if (bytes > PARAMETERS_BYTES_MAX) errors.tooLong('parameters', PARAMETERS_BYTES_MAX);
  if (entries.length === 0) errors.required('parameters', 'must contain at least one key/value pair');
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<VolumeAttributesClass> = (object, old) => {
  const errors = new ErrorList();
  for (const field of ['driverName', 'parameters'] as const)
    if (!semanticEqual(object[field], old[field]))
      errors.forbidden(field, `updates to ${field} are forbidden.`);
  return [...errors.causes, ...validate(object)];
};
