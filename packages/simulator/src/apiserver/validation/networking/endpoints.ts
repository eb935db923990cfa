/** Validates Endpoints. Source: pkg/apis/core/validation `ValidateEndpoints`. */

import type { EndpointAddress, EndpointPort, Endpoints } from '../../../api/generated/endpoints-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { type Check, eachItem, type Validate, type ValidateUpdate, type Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { addressErrors, endpointAddressErrors, nonCanonicalIpWarnings } from './ip-addresses.ts';

export const validate: Validate<Endpoints> = (endpoints) => {
  const errors = validateMetadata(endpoints.metadata);
  validateSubsets(endpoints, errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<Endpoints> = (endpoints, old) => {
  const errors = new ErrorList();
  if (!deepEqual(endpoints.subsets, old.subsets)) validateSubsets(endpoints, errors);
  return errors.causes;
};

function validateSubsets({ subsets = [] }: DeepReadonly<Endpoints>, errors: ErrorList): void {
  eachItem(subsets, 'subsets', ({ addresses = [], notReadyAddresses = [], ports = [] }, field) => {
    if (addresses.length + notReadyAddresses.length === 0)
      errors.required(field, 'must specify `addresses` or `notReadyAddresses`');
    for (const [name, list] of Object.entries({ addresses, notReadyAddresses })) {
      eachItem(list, `${field}.${name}`, (address, at) => validateAddress(address, at, errors));
    }
    eachItem(ports, `${field}.ports`, (port, at) => validatePort(port, ports.length > 1, at, errors));
  });
}

const validateAddress: Check<EndpointAddress> = ({ ip, hostname, nodeName }, field, errors) => {
  errors.allInvalid(`${field}.ip`, ip, addressErrors(ip));
  if (hostname) errors.allInvalid(`${field}.hostname`, hostname, dnsLabelErrors(hostname));
  if (nodeName !== undefined) errors.allInvalid(`${field}.nodeName`, nodeName, dnsSubdomainErrors(nodeName));
  if (addressErrors(ip)[0]?.includes('valid IP'))
    errors.invalid(`${field}.ip`, ip, 'must be a valid IP address');
  errors.allInvalid(`${field}.ip`, ip, endpointAddressErrors(ip));
};

function validatePort(
  { name = '', port = 0, protocol, appProtocol }: DeepReadonly<EndpointPort>,
  needsName: boolean,
  field: string,
  errors: ErrorList,
): void {
  if (name) errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
  else if (needsName) errors.required(`${field}.name`);
  errors.range(`${field}.port`, port, 1, 65_535);
  errors.oneOf(`${field}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']);
  if (appProtocol !== undefined)
    errors.allInvalid(`${field}.appProtocol`, appProtocol, qualifiedNameErrors(appProtocol));
}

export const warnings: Warnings<Endpoints> = ({ subsets = [] }) =>
  subsets.flatMap(({ addresses = [], notReadyAddresses = [] }, i) =>
    Object.entries({ addresses, notReadyAddresses }).flatMap(([name, list]) =>
      list.flatMap(({ ip }, j) => nonCanonicalIpWarnings(ip, `subsets[${i}].${name}[${j}].ip`)),
    ),
  );
