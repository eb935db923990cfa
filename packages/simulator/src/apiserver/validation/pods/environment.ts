/**
 * Validates a container's environment variables.
 * Source: pkg/apis/core/validation/validation.go `ValidateEnv`, `ValidateEnvFrom`.
 */

import type { Container, EnvVar, FileKeySelector } from '../../../api/generated/core-v1.ts';
import { dnsLabelErrors, dnsSubdomainErrors, localPathErrors } from '../../../api/validation/names.ts';
import { configKeyErrors, environmentNameErrors } from '../../../api/validation/text-formats.ts';
import { type Check, eachItem, requireName } from '../checks.ts';
import { validateResourceSelector } from '../devices/resource-selectors.ts';
import { validateFieldSelector } from '../field-selectors.ts';

export const validateEnvironment: Check<Container> = ({ env, envFrom }, field, errors) => {
  eachItem(env, `${field}.env`, (variable, at) => validateVariable(variable, at, errors));
  eachItem(envFrom, `${field}.envFrom`, ({ prefix, configMapRef, secretRef }, at) => {
    if (prefix) errors.allInvalid(`${at}.prefix`, prefix, environmentNameErrors(prefix));
    for (const [key, reference] of Object.entries({ configMapRef, secretRef })) {
      if (!reference) continue;
      // The real server validates this as a name prefix, so it may end with a dash.
      const prefixErrors = (name: string) => dnsSubdomainErrors(name.replace(/.-$/, 'a'));
      requireName(`${at}.${key}.name`, reference.name, prefixErrors, errors);
    }
    if (configMapRef && secretRef)
      errors.invalid(`${field}.envFrom`, '', 'may not have more than one field specified at a time');
    if (!configMapRef && !secretRef)
      errors.invalid(`${field}.envFrom`, '', 'must specify one of: `configMapRef` or `secretRef`');
  });
};

const validateVariable: Check<EnvVar> = ({ name, value, valueFrom }, field, errors) => {
  requireName(`${field}.name`, name, environmentNameErrors, errors);
  if (!valueFrom) return;
  const from = `${field}.valueFrom`;
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = valueFrom;
  if (fieldRef) validateFieldSelector(fieldRef, `${from}.fieldRef`, 'variable', errors);
  if (resourceFieldRef)
    validateResourceSelector(resourceFieldRef, `${from}.resourceFieldRef`, 'variable', errors);
  for (const [key, reference] of Object.entries({ configMapKeyRef, secretKeyRef })) {
    if (!reference) continue;
    const { name = '' } = reference;
    errors.allInvalid(`${from}.${key}.name`, name, dnsSubdomainErrors(name));
    requireName(`${from}.${key}.key`, reference.key, configKeyErrors, errors);
  }
  if (fileKeyRef) validateFileKey(fileKeyRef, `${from}.fileKeyRef`, errors);
  const sources = Object.keys(valueFrom).length;
  if (sources === 0) {
    const one =
      'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`';
    errors.invalid(from, '', one);
  } else if (value) {
    errors.invalid(from, '', 'may not be specified when `value` is not empty');
  } else if (sources > 1) {
    errors.invalid(from, '', 'may not have more than one field specified at a time');
  }
};

const validateFileKey: Check<FileKeySelector> = ({ key, volumeName, path }, field, errors) => {
  requireName(`${field}.key`, key, environmentNameErrors, errors);
  requireName(`${field}.volumeName`, volumeName, dnsLabelErrors, errors);
  if (!path) errors.required(`${field}.path`);
  else errors.allInvalid(`${field}.path`, path, localPathErrors(path, false));
};
