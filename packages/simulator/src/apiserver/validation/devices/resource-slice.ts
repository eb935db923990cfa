/** Validates a ResourceSlice. Source: pkg/apis/resource/validation. */

import type { Device, ResourceSlice } from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../../api/validation/names.ts';
import { eachItem, requireName, requireOneOf, type Validate, type ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateNodeSelector } from '../pods/affinity.ts';
import {
  deviceTaintEffects,
  validateAttributeName,
  validateBindingConditions,
  validateDeviceDriver,
  validatePoolName,
} from './device-names.ts';

type Slice = DeepReadonly<ResourceSlice>;
type Spec = Partial<NonNullable<Slice['spec']>>;

const DEVICES_MAX = 128;
const SEMVER = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?$/;

export const validate: Validate<Slice> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  validateSpec(spec ?? {}, undefined, errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<Slice> = ({ spec }, old) => {
  const errors = new ErrorList();
  validateSpec(spec ?? {}, old.spec, errors);
  return errors.causes;
};

function validateSpec(spec: Spec, old: Spec | undefined, errors: ErrorList): void {
  const { driver, pool, devices = [], sharedCounters = [] } = spec;
  validateDeviceDriver(driver, 'spec.driver', errors);
  const { name = '', generation = 0, resourceSliceCount = 0 } = pool ?? {};
  validatePoolName(name, 'spec.pool.name', errors);
  if (resourceSliceCount <= 0)
    errors.invalid('spec.pool.resourceSliceCount', resourceSliceCount, 'must be greater than zero');
  if (generation < 0)
    errors.invalid('spec.pool.generation', generation, 'must be greater than or equal to zero');
  if (old) {
    errors.immutable('spec.pool.name', name, old.pool?.name);
    errors.immutable('spec.driver', driver, old.driver);
    errors.immutable('spec.nodeName', spec.nodeName, old.nodeName);
  }
  validateNodes(spec, errors);
  if (sharedCounters.length > 0 && devices.length > 0)
    errors.invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed');
  if (devices.length > DEVICES_MAX) errors.tooMany('spec.devices', devices.length, DEVICES_MAX);
  devices.forEach((device, i) => {
    validateDevice(device, spec, `spec.devices[${i}]`, errors);
    if (devices.findIndex((other) => other.name === device.name) < i)
      errors.duplicate(`spec.devices[${i}]`, device.name);
  });
  for (const [i, { name, counters }] of sharedCounters.entries())
    validateCounters(name, 'name', counters, `spec.sharedCounters[${i}]`, errors);
}

/** Validates the fields that say which nodes can use the devices. */
function validateNodes(
  { nodeName, nodeSelector, allNodes, perDeviceNodeSelection }: Spec,
  errors: ErrorList,
): void {
  if (nodeName === '')
    errors.invalid('spec.nodeName', '', 'must be either unset or set to a non-empty string');
  else if (nodeName) errors.allInvalid('spec.nodeName', nodeName, dnsSubdomainErrors(nodeName));
  if (nodeSelector) validateNodeSelector(nodeSelector, 'spec.nodeSelector', errors);
  if (nodeSelector && nodeSelector.nodeSelectorTerms?.length !== 1) {
    const why = 'must have exactly one node selector term';
    errors.invalid('spec.nodeSelector.nodeSelectorTerms', nodeSelector.nodeSelectorTerms, why);
  }
  const nodeFields = Object.entries({ nodeName, nodeSelector, allNodes, perDeviceNodeSelection });
  for (const [name, value] of nodeFields)
    if (value === false) errors.invalid(`spec.${name}`, false, 'must be either unset or set to true');
  const setFields = nodeFields.filter(([, value]) => value).map(([name]) => `\`${name}\``);
  const sentence =
    'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required';
  if (setFields.length === 0) errors.required('spec', sentence);
  if (setFields.length > 1)
    errors.invalid('spec', `{${setFields.join(', ')}}`, `${sentence}, but multiple fields are set`);
}

function validateDevice(device: DeepReadonly<Device>, spec: Spec, field: string, errors: ErrorList): void {
  const { name = '', attributes = {}, capacity = {}, taints = [], consumesCounters = [] } = device;
  errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
  for (const [key, { int, bool, string, version }] of Object.entries(attributes)) {
    const at = `${field}.attributes[${key}]`;
    validateAttributeName(key, `${field}.attributes`, errors);
    if (version !== undefined && !SEMVER.test(version))
      errors.invalid(`${at}.version`, version, 'must be a string compatible with semver.org spec 2.0.0');
    if ([int, bool, string, version].filter((value) => value !== undefined).length !== 1)
      errors.invalid(at, '', 'exactly one value must be specified');
  }
  for (const [key, { requestPolicy }] of Object.entries(capacity)) {
    validateAttributeName(key, `${field}.capacity`, errors);
    if (requestPolicy && !device.allowMultipleAllocations)
      errors.forbidden(`${field}.capacity[${key}].requestPolicy`, 'allowMultipleAllocations must be true');
  }
  eachItem(taints, `${field}.taints`, ({ key = '', value = '', effect }, at) => {
    errors.allInvalid(`${at}.key`, key, qualifiedNameErrors(key));
    errors.allInvalid(`${at}.value`, value, labelValueErrors(value));
    requireOneOf(`${at}.effect`, effect, deviceTaintEffects, errors);
  });
  for (const [i, { counterSet, counters }] of consumesCounters.entries())
    validateCounters(counterSet, 'counterSet', counters, `${field}.consumesCounters[${i}]`, errors);
  if (
    !spec.perDeviceNodeSelection &&
    (device.nodeName ?? device.nodeSelector ?? device.allNodes) !== undefined
  ) {
    const why =
      '`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the ResourceSlice spec';
    errors.invalid(field, null, why);
  }
  validateBindingConditions(device, field, errors);
}

function validateCounters(
  name: string,
  nameField: string,
  counters: object | undefined,
  field: string,
  errors: ErrorList,
): void {
  requireName(`${field}.${nameField}`, name, dnsLabelErrors, errors);
  const keys = Object.keys(counters ?? {});
  if (keys.length === 0) errors.required(`${field}.counters`);
  for (const key of keys) errors.allInvalid(`${field}.counters`, key, dnsLabelErrors(key));
}
