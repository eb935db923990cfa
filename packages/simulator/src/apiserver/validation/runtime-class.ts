/** Validates a RuntimeClass. Source: pkg/apis/node/validation/validation.go. */

import type { RuntimeClass } from '../../api/generated/node-v1.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../api/validation/names.ts';
import { goStruct } from '../decoding/go-struct.ts';
import { eachItem, requireName, type Validate, type ValidateUpdate } from './checks.ts';
import { validateLabels, validateLenientMetadata } from './metadata.ts';
import { validateResources } from './pods/resources.ts';
import { validateTolerations } from './pods/tolerations.ts';

export const validate: Validate<RuntimeClass> = (runtimeClass) => {
  const { metadata, handler, overhead, scheduling } = runtimeClass;
  const errors = validateLenientMetadata(metadata);
  requireName('handler', handler, dnsLabelErrors, errors);
  if (overhead) validateResources({ limits: overhead.podFixed ?? {} }, 'overhead', new Set(), errors);
  if (!scheduling) return errors.causes;
  const { nodeSelector, tolerations = [] } = scheduling;
  validateLabels('scheduling.nodeSelector', nodeSelector, errors);
  validateTolerations(tolerations, 'scheduling.tolerations', errors);
  const seen = new Set<string>();
  eachItem(tolerations, 'scheduling.tolerations', (toleration, at) => {
    const { key, operator, value, effect } = toleration;
    const tolerationKey = JSON.stringify([key, operator, value, effect]);
    if (seen.has(tolerationKey)) errors.duplicate(at, goStruct('Toleration', toleration));
    seen.add(tolerationKey);
  });
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<RuntimeClass> = (runtimeClass, old) => {
  const errors = new ErrorList();
  errors.immutable('handler', runtimeClass.handler, old.handler);
  return [...validate(runtimeClass), ...errors.causes];
};
