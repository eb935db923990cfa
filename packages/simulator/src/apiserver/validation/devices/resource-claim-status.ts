/** Validates an update of a ResourceClaim's status. Source: pkg/apis/resource/validation. */

import type {
  AllocatedDeviceStatus,
  AllocationResult,
  ResourceClaim,
} from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { type Check, eachItem, requireOneOf, type ValidateUpdate } from '../checks.ts';
import { parseCidr } from '../networking/ip-addresses.ts';
import { validateNodeSelector } from '../pods/affinity.ts';
import { validateConditions } from '../status.ts';
import { validateBindingConditions, validateDeviceDriver, validatePoolName } from './device-names.ts';
import { validateOpaque, validateRequestNameRef, validateRequestNameRefs } from './devices.ts';

type Claim = DeepReadonly<ResourceClaim>;
type DeviceName = Pick<AllocatedDeviceStatus, 'driver' | 'pool' | 'device' | 'shareID'>;

const RESERVED_MAX = 256;
const RESULTS_MAX = 32;
/** The lengths that Go's UUID parser accepts: without dashes, standard, in braces, and with `urn:uuid:`. */
const UUID_LENGTHS = [32, 36, 38, 45];

export const validateUpdate: ValidateUpdate<Claim> = (claim, old) => {
  const errors = new ErrorList();
  const { reservedFor = [], allocation } = claim.status ?? {};
  const field = 'status.reservedFor';
  if (reservedFor.length > RESERVED_MAX) errors.tooMany(field, reservedFor.length, RESERVED_MAX);
  reservedFor.forEach(({ resource, name, uid }, i) => {
    for (const [part, text] of Object.entries({ resource, name, uid }))
      if (!text) errors.required(`${field}[${i}].${part}`);
    if (reservedFor.findIndex((each) => each.uid === uid) < i) errors.duplicate(`${field}[${i}]`, uid);
  });
  validateDevices(claim, errors);
  const oldUids = old.status?.reservedFor?.map(({ uid }) => uid) ?? [];
  if (reservedFor.length > 0 && !allocation)
    errors.forbidden(field, 'may not be specified when `allocated` is not set');
  else if (claim.metadata.deletionTimestamp && reservedFor.some(({ uid }) => !oldUids.includes(uid)))
    errors.forbidden(
      field,
      'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set',
    );
  if (allocation && !old.status?.allocation) validateAllocation(allocation, claim, errors);
  else if (allocation && !semanticEqual(allocation, old.status?.allocation))
    errors.invalid('status.allocation', allocation, 'field is immutable');
  return errors.causes;
};

function validateAllocation(
  { devices, nodeSelector }: DeepReadonly<AllocationResult>,
  { spec }: Claim,
  errors: ErrorList,
): void {
  const { results = [], config = [] } = devices ?? {};
  const field = 'status.allocation.devices';
  if (results.length > RESULTS_MAX) errors.tooMany(`${field}.results`, results.length, RESULTS_MAX);
  eachItem(results, `${field}.results`, (result, at) => {
    validateRequestNameRef(result.request, spec, `${at}.request`, errors);
    validateName(result, at, errors);
    validateBindingConditions(result, at, errors);
    validateShareId(result, at, errors);
  });
  eachItem(config, `${field}.config`, ({ source, requests, opaque }, at) => {
    requireOneOf(`${at}.source`, source, ['FromClaim', 'FromClass'], errors);
    validateRequestNameRefs(requests, spec, at, errors);
    validateOpaque(opaque, at, errors);
  });
  if (nodeSelector) validateNodeSelector(nodeSelector, 'status.allocation.nodeSelector', errors);
}

/** Formats a device's ID for an error message, which uses the field names of the Go struct. */
const idOf = ({ driver, pool, device, shareID = '' }: DeviceName): object => ({
  Driver: driver,
  Pool: pool,
  Device: device,
  ShareID: shareID,
});

function validateDevices({ status }: Claim, errors: ErrorList): void {
  const keyOf = (name: DeviceName): string => JSON.stringify(idOf(name));
  const allocated = new Set(status?.allocation?.devices?.results?.map(keyOf));
  const seen = new Set<string>();
  eachItem(status?.devices, 'status.devices', (device, at) => {
    validateName(device, at, errors);
    validateShareId(device, at, errors);
    if (!allocated.has(keyOf(device)))
      errors.invalid(at, idOf(device), 'must be an allocated device in the claim');
    validateConditions(device.conditions ?? [], `${at}.conditions`, errors);
    for (const [j, address] of (device.networkData?.ips ?? []).entries())
      if (!parseCidr(address)) {
        const why = 'must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)';
        errors.invalid(`${at}.networkData.ips[${j}]`, address, why);
      }
    if (seen.has(keyOf(device))) errors.duplicate(at, idOf(device));
    seen.add(keyOf(device));
  });
}

const validateName: Check<DeviceName> = ({ driver, pool, device }, field, errors) => {
  validateDeviceDriver(driver, `${field}.driver`, errors);
  validatePoolName(pool, `${field}.pool`, errors);
  errors.allInvalid(`${field}.device`, device, dnsLabelErrors(device));
};

const validateShareId: Check<DeviceName> = ({ shareID: id }, field, errors) => {
  if (id === undefined || /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(id)) return;
  const why = UUID_LENGTHS.includes(id.length)
    ? 'uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters'
    : `error validating uid: invalid UUID length: ${id.length}`;
  errors.invalid(`${field}.shareID`, id, why);
};
