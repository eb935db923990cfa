/** Validates a ControllerRevision. Source: pkg/apis/apps/validation `ValidateControllerRevisionCreate`. */

import type { ControllerRevision } from '../../../api/types/daemonsets-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Validate, ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';

export const validate: Validate<ControllerRevision> = ({ metadata, revision, data }) => {
  const errors = validateMetadata(metadata);
  errors.notNegative('revision', revision);
  if (data === undefined || data === null) errors.required('data', 'data is mandatory');
  else if (typeof data !== 'object' || Array.isArray(data))
    errors.required('data', 'data must be a valid JSON object');
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<ControllerRevision> = ({ revision, data }, old) => {
  const errors = new ErrorList();
  errors.notNegative('revision', revision);
  errors.immutable('data', data, old.data);
  return errors.causes;
};
