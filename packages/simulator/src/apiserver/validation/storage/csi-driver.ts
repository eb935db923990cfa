/** Validates a CSIDriver. Source: pkg/apis/storage/validation `ValidateCSIDriver`. */

import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { CSIDriver } from '../../../api/types/storage-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { eachItem, requireUnique, type Validate, type ValidateUpdate, type Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';

export const validate: Validate<CSIDriver> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  errors.oneOf('spec.fsGroupPolicy', spec.fsGroupPolicy, ['File', 'None', 'ReadWriteOnceWithFSType']);
  const { nodeAllocatableUpdatePeriodSeconds: period = 10 } = spec;
  if (period < 10) {
    const why = 'must be greater than or equal to 10 seconds';
    errors.invalid('spec.nodeAllocatableUpdatePeriodSeconds', period, why);
  }
  const audiences = new Set<string>();
  eachItem(spec.tokenRequests, 'spec.tokenRequests', ({ audience = '', expirationSeconds = 600 }, at) => {
    requireUnique(`${at}.audience`, audience, audiences, errors);
    if (expirationSeconds < 600) {
      const why = 'may not specify a duration less than 10 minutes';
      errors.invalid(`${at}.expirationSeconds`, expirationSeconds, why);
    }
  });
  for (const mode of spec.volumeLifecycleModes ?? [])
    errors.oneOf('spec.volumeLifecycleModes', mode, ['Persistent', 'Ephemeral']);
  if (spec.serviceAccountTokenInSecrets !== undefined && !spec.tokenRequests?.length) {
    const why = 'serviceAccountTokenInSecrets is set but no tokenRequests are specified';
    errors.invalid('spec.serviceAccountTokenInSecrets', spec.serviceAccountTokenInSecrets, why);
  }
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<CSIDriver> = (driver, old) => {
  const errors = new ErrorList();
  // The real server misspells this field.
  errors.immutable('spec.attachedRequired', driver.spec.attachRequired, old.spec.attachRequired);
  errors.immutable(
    'spec.volumeLifecycleModes',
    driver.spec.volumeLifecycleModes,
    old.spec.volumeLifecycleModes,
  );
  return [...validate(driver), ...errors.causes];
};

export const warnings: Warnings<CSIDriver> = ({ spec }, old) => {
  const hasNewTokens =
    spec.tokenRequests?.length && !semanticEqual(spec.tokenRequests, old?.spec.tokenRequests);
  if (!hasNewTokens || spec.serviceAccountTokenInSecrets !== undefined) return [];
  return [
    'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
  ];
};
