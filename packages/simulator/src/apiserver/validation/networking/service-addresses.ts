/** Validates IPAddresses and ServiceCIDRs. Source: pkg/apis/networking/validation. */

import type { IPAddress, ServiceCIDR } from '../../../api/generated/networking-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, pathSegmentErrors } from '../../../api/validation/names.ts';
import type { Validation } from '../../resource.ts';
import { eachItem, requireName } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { addressErrors, cidrErrors, parseCidr } from './ip-addresses.ts';

export const ipAddress = {
  validate: ({ metadata, spec }: DeepReadonly<IPAddress>) => {
    const errors = validateMetadata(metadata, addressErrors);
    validateParent(spec, errors);
    return errors.causes;
  },
  validateUpdate: ({ spec }: DeepReadonly<IPAddress>, old: DeepReadonly<IPAddress>) => {
    const errors = new ErrorList();
    const [now, before] = [spec, old.spec].map((each) => {
      if (!each?.parentRef) return null;
      const { group = '', resource = '', namespace = '', name = '' } = each.parentRef;
      return { Group: group, Resource: resource, Namespace: namespace, Name: name };
    });
    if (!deepEqual(now, before)) validateParent(spec, errors);
    errors.immutable('spec.parentRef', now, before);
    return errors.causes;
  },
} satisfies Validation<IPAddress>;

function validateParent(spec: DeepReadonly<IPAddress>['spec'], errors: ErrorList): void {
  const { parentRef } = spec ?? {};
  if (!parentRef) return errors.required('spec.parentRef');
  const { group, resource, name, namespace } = parentRef;
  if (group) errors.allInvalid('spec.parentRef.group', group, dnsSubdomainErrors(group));
  for (const [part, text] of Object.entries({ resource, name }))
    requireName(`spec.parentRef.${part}`, text, pathSegmentErrors, errors);
  if (namespace) errors.allInvalid('spec.parentRef.namespace', namespace, pathSegmentErrors(namespace));
}

export const serviceCidr = {
  validate: ({ metadata, spec }: DeepReadonly<ServiceCIDR>) => {
    const errors = validateMetadata(metadata);
    validateCidrs(spec?.cidrs ?? [], errors);
    return errors.causes;
  },
  validateUpdate: ({ spec }: DeepReadonly<ServiceCIDR>, old: DeepReadonly<ServiceCIDR>) => {
    const errors = new ErrorList();
    const [cidrs, before] = [spec?.cidrs ?? [], old.spec?.cidrs ?? []];
    const grows = before.length === 1 && cidrs.length === 2;
    if (cidrs.length !== before.length && !grows) {
      errors.invalid('spec.cidrs', cidrs, 'field is immutable');
      return errors.causes;
    }
    before.forEach((cidr, i) => {
      errors.immutable(`spec.cidrs[${i}]`, cidrs[i], cidr);
    });
    if (grows) validateCidrs(cidrs, errors);
    return errors.causes;
  },
} satisfies Validation<ServiceCIDR>;

function validateCidrs(cidrs: readonly string[], errors: ErrorList): void {
  const field = 'spec.cidrs';
  if (cidrs.length === 0) errors.required(field, 'at least one CIDR required');
  if (cidrs.length > 2) errors.invalid(field, { CIDRs: cidrs }, 'may only hold up to 2 values');
  eachItem(cidrs, field, (cidr, at) => errors.allInvalid(at, cidr, cidrErrors(cidr)));
  const [first, second] = cidrs.map((cidr) => parseCidr(cidr)?.address.family);
  if (cidrs.length === 2 && first !== undefined && first === second) {
    const why = 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64';
    errors.invalid(field, cidrs, why);
  }
}
