/** Validates an EndpointSlice. Source: pkg/apis/discovery/validation. */

import type { Endpoint, EndpointPort, EndpointSlice } from '../../../api/generated/discovery-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../../api/validation/names.ts';
import {
  type Check,
  eachItem,
  requireOneOf,
  requireUnique,
  type Validate,
  type ValidateUpdate,
  type Warnings,
} from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { addressErrors, endpointAddressErrors, nonCanonicalIpWarnings, parseCidr } from './ip-addresses.ts';

const ADDRESSES_MAX = 100;
const PORTS_MAX = 20_000;
const ENDPOINTS_MAX = 1_000;
const HINTS_MAX = 8;

export const validate: Validate<EndpointSlice> = (slice) => errorsOf(slice, undefined).causes;

export const validateUpdate: ValidateUpdate<EndpointSlice> = (slice, old) => {
  const errors = errorsOf(slice, old);
  errors.immutable('addressType', slice.addressType, old.addressType);
  return errors.causes;
};

function errorsOf(
  { metadata, addressType, ports, endpoints: listed }: DeepReadonly<EndpointSlice>,
  old: DeepReadonly<EndpointSlice> | undefined,
): ErrorList {
  // Empty lists are stored as null.
  const endpoints = listed ?? [];
  const errors = old ? new ErrorList() : validateMetadata(metadata);
  requireOneOf('addressType', addressType, ['FQDN', 'IPv4', 'IPv6'], errors);
  validatePorts(ports ?? [], errors);
  if (old && deepEqual(old.endpoints ?? [], endpoints)) return errors;
  if (endpoints.length > ENDPOINTS_MAX) errors.tooMany('endpoints', endpoints.length, ENDPOINTS_MAX);
  eachItem(endpoints, 'endpoints', (endpoint, at) => validateEndpoint(endpoint, addressType, at, errors));
  return errors;
}

function validatePorts(ports: DeepReadonly<EndpointPort[]>, errors: ErrorList): void {
  if (ports.length > PORTS_MAX) errors.tooMany('ports', ports.length, PORTS_MAX);
  const names = new Set<string>();
  eachItem(ports, 'ports', ({ name = '', protocol, appProtocol }, field) => {
    if (name) errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
    requireUnique(`${field}.name`, name, names, errors);
    errors.oneOf(`${field}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']);
    if (appProtocol !== undefined)
      errors.allInvalid(`${field}.appProtocol`, appProtocol, qualifiedNameErrors(appProtocol));
  });
}

function validateEndpoint(
  { addresses = [], nodeName, hostname, hints }: DeepReadonly<Endpoint>,
  addressType: string,
  field: string,
  errors: ErrorList,
): void {
  const at = `${field}.addresses`;
  if (addresses.length === 0) errors.required(at, 'must contain at least 1 address');
  else if (addresses.length > ADDRESSES_MAX) errors.tooMany(at, addresses.length, ADDRESSES_MAX);
  eachItem(addresses, at, (address, path) => {
    if (addressType === 'FQDN') validateDomain(address, path, errors);
    if (addressType !== 'IPv4' && addressType !== 'IPv6') return;
    const messages = addressErrors(address);
    errors.allInvalid(path, address, messages);
    if (messages.length > 0) return;
    const family = parseCidr(`${address}/0`)?.address.family;
    if (addressType !== `IPv${family}`) errors.invalid(at, address, `must be an ${addressType} address`);
    errors.allInvalid(path, address, endpointAddressErrors(address));
  });
  if (nodeName !== undefined) errors.allInvalid(`${field}.nodeName`, nodeName, dnsSubdomainErrors(nodeName));
  if (hostname !== undefined) errors.allInvalid(`${field}.hostname`, hostname, dnsLabelErrors(hostname));
  validateHints(hints?.forZones ?? [], labelValueErrors, `${field}.hints.forZones`, errors);
  validateHints(hints?.forNodes ?? [], dnsSubdomainErrors, `${field}.hints.forNodes`, errors);
}

/**
 * Validates a fully qualified domain name. Source: apimachinery pkg/util/validation
 * `IsFullyQualifiedDomainName`.
 */
const validateDomain: Check<string> = (address, field, errors) => {
  if (address === '') return errors.required(field);
  const name = address.replace(/\.$/, '');
  const messages = dnsSubdomainErrors(name);
  if (messages.length > 0) return errors.invalid(field, name, messages.join(','));
  const labels = name.split('.');
  if (labels.length < 2)
    return errors.invalid(field, name, 'should be a domain with at least two segments separated by dots');
  const long = labels.find((label) => dnsLabelErrors(label).length > 0);
  if (long !== undefined) errors.invalid(field, long, dnsLabelErrors(long).join(','));
};

function validateHints(
  hints: readonly { readonly name: string }[],
  nameErrors: (name: string) => string[],
  field: string,
  errors: ErrorList,
): void {
  if (hints.length > HINTS_MAX) errors.tooMany(field, hints.length, HINTS_MAX);
  const names = new Set<string>();
  eachItem(hints, field, ({ name }, at) => {
    requireUnique(`${at}.name`, name, names, errors);
    errors.allInvalid(`${at}.name`, name, nameErrors(name));
  });
}

export const warnings: Warnings<EndpointSlice> = ({ addressType, endpoints }) => [
  ...(addressType === 'FQDN' ? ['spec.addressType: FQDN endpoints are deprecated'] : []),
  ...(endpoints ?? []).flatMap(({ addresses }, i) =>
    (addresses ?? []).flatMap((address, j) =>
      nonCanonicalIpWarnings(address, `endpoints[${i}].addresses[${j}]`),
    ),
  ),
];
