/**
 * Validates a Service's cluster IPs and IP families.
 * Source: pkg/apis/core/validation/validation.go `ValidateServiceClusterIPsRelatedFields`, `validateUpgradeDowngradeClusterIPs`.
 */

import type { ServiceSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { addressErrors } from './ip-addresses.ts';

type Spec = DeepReadonly<ServiceSpec>;

const families = ['IPv4', 'IPv6'];
const field = 'spec.clusterIPs';

export const isHeadless = ({ clusterIPs = [] }: Spec): boolean =>
  clusterIPs.length === 1 && clusterIPs[0] === 'None';

export const familyOf = (address: string): 'IPv4' | 'IPv6' => (address.includes(':') ? 'IPv6' : 'IPv4');

export function validateClusterIps(spec: Spec, old: Spec | undefined, errors: ErrorList): void {
  if (spec.type === 'ExternalName') return;
  const { clusterIP, clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = spec;
  if (clusterIP) {
    if (clusterIPs.length === 0) errors.required(field);
    else if (clusterIPs[0] !== clusterIP)
      errors.invalid(field, clusterIPs, 'first value must match `clusterIP`');
  } else if (clusterIPs.length > 0)
    errors.invalid(field, clusterIPs, 'must be empty when `clusterIP` is not specified');
  ipFamilies.forEach((family, i) => {
    errors.oneOf(`spec.ipFamilies[${i}]`, family, families);
    if (ipFamilies.indexOf(family) < i) errors.duplicate(`spec.ipFamilies[${i}]`, family);
  });
  const policies = ['PreferDualStack', 'RequireDualStack', 'SingleStack'];
  errors.oneOf('spec.ipFamilyPolicy', ipFamilyPolicy, policies);
  if (validateAddresses(clusterIPs, old?.clusterIPs ?? [], errors)) validateFamilies(spec, errors);
}

/** Returns whether all the cluster IPs are valid. */
function validateAddresses(addresses: readonly string[], old: readonly string[], errors: ErrorList): boolean {
  let allValid = true;
  addresses.forEach((address, i) => {
    if (i === 0 && address === 'None') {
      if (addresses.length === 1) return;
      allValid = false;
      errors.invalid(field, addresses, "'None' must be the first and only value");
      return;
    }
    const messages = old.includes(address) ? [] : addressErrors(address);
    if (messages.length > 0) allValid = false;
    errors.allInvalid(`${field}[${i}]`, address, messages);
  });
  if (addresses.length > 2) errors.invalid(field, addresses, 'may only hold up to 2 values');
  return allValid;
}

function validateFamilies(spec: Spec, errors: ErrorList): void {
  const { clusterIPs = [], ipFamilies = [] } = spec;
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(familyOf)).size < 2)
    errors.invalid(field, clusterIPs, 'may specify no more than one IP for each IP family');
  if (isHeadless(spec)) return;
  clusterIPs.forEach((address, i) => {
    const family = ipFamilies[i];
    if (family === undefined || !families.includes(family) || family === familyOf(address)) return;
    const why = `expected an ${family} value as indicated by \`ipFamilies[${i}]\``;
    errors.invalid(`${field}[${i}]`, address, why);
  });
}

/** Validates an update, which may add or remove a secondary IP, but can't change the existing ones. */
export function validateClusterIpsUpdate(spec: Spec, old: Spec, errors: ErrorList): void {
  if (spec.type === 'ExternalName' || old.type === 'ExternalName') return;
  if (!isHeadless(spec) || !isHeadless(old)) {
    const [now = [], before = []] = [spec.clusterIPs, old.clusterIPs];
    if (now.length === 0 && before.length > 0)
      errors.invalid(`${field}[0]`, spec.clusterIPs ?? null, 'primary clusterIP can not be unset');
    before.forEach((address, i) => {
      const compared = i === 0 || now.length === before.length;
      if (compared && now[i] !== undefined && now[i] !== address)
        errors.invalid(`${field}[${i}]`, now, 'may not change once set');
    });
    if (now.length === 1 && before.length > 1) validateRelease(spec, 'clusterIP', errors);
  }
  if (isHeadless(spec) || isHeadless(old)) return;
  const [now = [], before = []] = [spec.ipFamilies, old.ipFamilies];
  before.forEach((family, i) => {
    const compared = i === 0 || now.length === before.length;
    if (compared && now[i] !== undefined && now[i] !== family)
      errors.invalid('spec.ipFamilies[0]', now, 'may not change once set');
  });
  if (now.length === 1 && before.length > 1) validateRelease(spec, 'ipFamily', errors);
}

function validateRelease({ ipFamilyPolicy }: Spec, what: string, errors: ErrorList): void {
  if (ipFamilyPolicy === 'SingleStack') return;
  const why = `must be set to 'SingleStack' when releasing the secondary ${what}`;
  errors.invalid('spec.ipFamilyPolicy', ipFamilyPolicy, why);
}
