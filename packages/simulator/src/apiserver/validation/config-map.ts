/** Validates a ConfigMap. Source: pkg/apis/core/validation/validation.go `ValidateConfigMap`, `ValidateConfigMapUpdate`. */
import { fromBase64 } from '../../api/encoding/base64-text.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { ConfigMap } from '../../api/generated/core-v1.ts';
import { deepEqual } from '../../api/object.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { configKeyErrors } from '../../api/validation/text-formats.ts';
import type { Validate, ValidateUpdate } from './checks.ts';
import { validateMetadata } from './metadata.ts';

const BYTES_MAX = 1024 * 1024;

export const validate: Validate<ConfigMap> = ({ metadata, data = {}, binaryData = {} }) => {
  const errors = validateMetadata(metadata);
  let bytes = 0;
  for (const [key, value] of Object.entries(data)) {
    const field = `data[${key}]`;
    errors.allInvalid(field, key, configKeyErrors(key));
    if (Object.hasOwn(binaryData, key)) errors.invalid(field, key, 'duplicate of key present in binaryData');
    bytes += utf8(value).length;
  }
  for (const [key, value] of Object.entries(binaryData)) {
    errors.allInvalid(`binaryData[${key}]`, key, configKeyErrors(key));
    bytes += fromBase64(value).length;
  }
  if (bytes > BYTES_MAX) errors.tooLong('[]', BYTES_MAX);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<ConfigMap> = (map, old) => {
  const errors = new ErrorList();
  if (old.immutable) {
    const why = 'field is immutable when `immutable` is set';
    if (!map.immutable) errors.forbidden('immutable', why);
    for (const key of ['data', 'binaryData'] as const)
      if (!deepEqual(map[key], old[key])) errors.forbidden(key, why);
  }
  return [...errors.causes, ...validate(map)];
};
