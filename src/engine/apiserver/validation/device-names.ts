/** Faults of the names that claims and slices share. Source: pkg/apis/resource/validation. */
import type { Faults } from '../../api/faults.ts';
import { dnsSubdomainFaults, regexSentence } from '../../api/name-faults.ts';

const IDENTIFIER = '[A-Za-z_][A-Za-z0-9_]*';
const IDENTIFIER_RULE =
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'";

export const deviceTaintEffects = ['NoExecute', 'NoSchedule', 'None'];

export function validateDeviceDriver(driver: string | undefined, field: string, faults: Faults): void {
  if (!driver) faults.required(field);
  else faults.allInvalid(field, driver, dnsSubdomainFaults(driver.toLowerCase()));
}

/** The name of an attribute or a capacity: `model`, or `example.com/model`. */
export function validateAttributeName(text: string, field: string, faults: Faults): void {
  const [name = '', domain, ...more] = text.split('/').reverse();
  if (more.length > 0) return;
  if (domain === '') faults.invalid(field, '', 'the domain must not be empty');
  else if (domain) validateDeviceDriver(domain, field, faults);
  if (name === '' && domain !== undefined) faults.invalid(field, '', 'the name must not be empty');
  else if (!new RegExp(`^${IDENTIFIER}$`).test(name))
    faults.invalid(field, name, regexSentence(IDENTIFIER_RULE, IDENTIFIER, 'my_name', 'MY_NAME', 'MyName'));
}
