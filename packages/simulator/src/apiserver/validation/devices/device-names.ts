/** Validates the names that ResourceClaims and ResourceSlices share. Source: pkg/apis/resource/validation. */

import type { Device } from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, qualifiedNameErrors, regexError } from '../../../api/validation/names.ts';
import type { Check } from '../checks.ts';

const IDENTIFIER = '[A-Za-z_][A-Za-z0-9_]*';
const IDENTIFIER_RULE =
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'";

export const deviceTaintEffects = ['NoExecute', 'NoSchedule', 'None'];

export const validateDeviceDriver: Check<string | undefined> = (driver, field, errors) => {
  if (!driver) errors.required(field);
  else errors.allInvalid(field, driver, dnsSubdomainErrors(driver.toLowerCase()));
};

/** Validates the name of an attribute or a capacity, such as `model` or `example.com/model`. */
export const validateAttributeName: Check<string> = (text, field, errors) => {
  const [name = '', domain, ...more] = text.split('/').reverse();
  if (more.length > 0) return;
  if (domain === '') errors.invalid(field, '', 'the domain must not be empty');
  else if (domain) validateDeviceDriver(domain, field, errors);
  if (name === '' && domain !== undefined) errors.invalid(field, '', 'the name must not be empty');
  else if (!new RegExp(`^${IDENTIFIER}$`).test(name))
    errors.invalid(field, name, regexError(IDENTIFIER_RULE, IDENTIFIER, 'my_name', 'MY_NAME', 'MyName'));
};

export const validatePoolName: Check<string> = (name, field, errors) => {
  if (!name) return errors.required(field);
  for (const part of name.split('/')) errors.allInvalid(field, part, dnsSubdomainErrors(part));
};

export function validateBindingConditions(
  device: DeepReadonly<Pick<Device, 'bindingConditions' | 'bindingFailureConditions'>>,
  field: string,
  errors: ErrorList,
): void {
  const lists = ['bindingConditions', 'bindingFailureConditions'] as const;
  for (const list of lists)
    for (const [i, type] of (device[list] ?? []).entries())
      errors.allInvalid(`${field}.${list}[${i}]`, type, qualifiedNameErrors(type));
  const [present, missing] = [
    lists.find((list) => device[list]?.length),
    lists.find((list) => !device[list]?.length),
  ];
  if (present && missing)
    errors.invalid(`${field}.${missing}`, null, `${missing} are required to use ${present}`);
}
