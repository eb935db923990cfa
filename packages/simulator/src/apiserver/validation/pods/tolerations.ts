/** Validates a Pod's tolerations. Source: pkg/apis/core/validation/validation.go `ValidateTolerations`. */

import type { Toleration } from '../../../api/generated/core-v1.ts';
import { labelValueErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import type { Check } from '../checks.ts';

export const taintEffects: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

export const validateTolerations: Check<Toleration[]> = (tolerations, field, errors) => {
  tolerations.forEach((toleration, i) => {
    validateToleration(toleration, `${field}[${i}]`, errors);
  });
};

const validateToleration: Check<Toleration> = (toleration, field, errors) => {
  const { key = '', operator = '', value = '', effect = '', tolerationSeconds } = toleration;
  if (key) errors.allInvalid(`${field}.key`, key, qualifiedNameErrors(key));
  if (!key && operator !== 'Exists') {
    const why = 'operator must be Exists when `key` is empty, which means "match all values and all keys"';
    errors.invalid(`${field}.operator`, operator, why);
  }
  if (tolerationSeconds !== undefined && effect !== 'NoExecute') {
    errors.invalid(`${field}.effect`, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set");
  }
  if (operator === '' || operator === 'Equal') {
    errors.allInvalid(`${field}.operator`, value, labelValueErrors(value));
  } else if (operator === 'Exists') {
    if (value) errors.invalid(`${field}.operator`, value, "value must be empty when `operator` is 'Exists'");
  } else {
    // Lt and Gt are rejected, because their feature gate is off.
    // Oddly, the error for Lt or Gt still lists both as supported.
    const gated = operator === 'Lt' || operator === 'Gt' ? ['Lt', 'Gt'] : [];
    errors.notSupported(`${field}.operator`, operator, ['Equal', 'Exists', ...gated]);
  }
  if (effect) errors.oneOf(`${field}.effect`, effect, taintEffects);
};
