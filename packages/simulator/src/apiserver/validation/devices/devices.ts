/** Validates DeviceClasses, ResourceClaims and their templates. Source: pkg/apis/resource/validation. */

import type {
  DeviceClass,
  DeviceConstraint,
  DeviceRequest,
  DeviceSelector,
  ExactDeviceRequest,
  OpaqueDeviceConfiguration,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceClaimTemplate,
} from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../../api/validation/names.ts';
import { withGoNames } from '../../decoding/go-names.ts';
import type { Validation } from '../../resource.ts';
import { type Check, eachItem, requireName } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { isExtended } from '../pods/resources.ts';
import { deviceTaintEffects, validateAttributeName, validateDeviceDriver } from './device-names.ts';
import { validateDeviceSelector } from './device-selector.ts';

const REQUESTS_MAX = 32;
const CONSTRAINTS_MAX = 32;
const CONFIG_MAX = 32;
const SELECTORS_MAX = 32;
const SUBREQUESTS_MAX = 8;

export const deviceClass: Validation<DeviceClass> = {
  validate: ({ metadata, spec }) => {
    const errors = validateMetadata(metadata);
    validateSelectors(spec?.selectors, 'spec.selectors', errors);
    const { config = [], extendedResourceName } = spec ?? {};
    if (config.length > CONFIG_MAX) errors.tooMany('spec.config', config.length, CONFIG_MAX);
    eachItem(config, 'spec.config', ({ opaque }, at) => validateOpaque(opaque, at, errors));
    if (extendedResourceName !== undefined && !isExtended(extendedResourceName)) {
      const why = 'must be a valid extended resource name';
      errors.invalid('spec.extendedResourceName', extendedResourceName, why);
    }
    return errors.causes;
  },
  validateUpdate: (object) => deviceClass.validate?.(object) ?? [],
};

export const resourceClaim: Validation<ResourceClaim> = {
  validate: ({ metadata, spec }) => {
    const errors = validateMetadata(metadata);
    validateClaim(spec, 'spec', errors);
    return errors.causes;
  },
  validateUpdate: (object, old) => {
    const errors = new ErrorList();
    if (!semanticEqual(object.spec, old.spec))
      errors.invalid('spec', withGoNames('resource.ResourceClaimSpec', object.spec), 'field is immutable');
    return errors.causes;
  },
};

export const resourceClaimTemplate: Validation<ResourceClaimTemplate> = {
  validate: ({ metadata, spec }) => {
    const errors = validateMetadata(metadata);
    validateClaim(spec?.spec, 'spec.spec', errors);
    return errors.causes;
  },
  validateUpdate: ({ spec }, old) => {
    const errors = new ErrorList();
    validateClaim(spec?.spec, 'spec.spec', errors);
    if (!semanticEqual(spec, old.spec))
      errors.invalid(
        'spec',
        { ...spec?.metadata, Spec: withGoNames('resource.ResourceClaimSpec', spec?.spec) },
        'field is immutable',
      );
    return errors.causes;
  },
};

const validateClaim: Check<ResourceClaimSpec | undefined> = (spec, field, errors) => {
  const { requests = [], constraints = [], config = [] } = spec?.devices ?? {};
  const at = `${field}.devices`;
  if (requests.length > REQUESTS_MAX) errors.tooMany(`${at}.requests`, requests.length, REQUESTS_MAX);
  requests.forEach((request, i) => {
    validateRequest(request, `${at}.requests[${i}]`, errors);
    if (requests.findIndex(({ name }) => name === request.name) < i)
      errors.duplicate(`${at}.requests[${i}]`, request.name);
  });
  if (constraints.length > CONSTRAINTS_MAX)
    errors.tooMany(`${at}.constraints`, constraints.length, CONSTRAINTS_MAX);
  eachItem(constraints, `${at}.constraints`, (constraint, path) => {
    validateRequestNameRefs(constraint.requests, spec, path, errors);
    validateConstraint(constraint, path, errors);
  });
  if (config.length > CONFIG_MAX) errors.tooMany(`${at}.config`, config.length, CONFIG_MAX);
  eachItem(config, `${at}.config`, (each, path) => {
    validateRequestNameRefs(each.requests, spec, path, errors);
    validateOpaque(each.opaque, path, errors);
  });
};

/** Validates a reference to one of the claim's requests: `request` or `request/subrequest`. */
export function validateRequestNameRef(
  name: string,
  spec: DeepReadonly<ResourceClaimSpec> | undefined,
  field: string,
  errors: ErrorList,
): void {
  const parts = name.split('/');
  const [requestName, subrequest] = parts;
  for (const part of parts.length > 2 ? [] : parts) errors.allInvalid(field, part, dnsLabelErrors(part));
  const request = spec?.devices?.requests?.find((each) => each.name === requestName);
  const exists =
    parts.length === 2 ? request?.firstAvailable?.some((each) => each.name === subrequest) : request;
  if (parts.length > 2 || !exists)
    errors.invalid(
      field,
      name,
      "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
    );
}

export function validateRequestNameRefs(
  references: readonly string[] = [],
  spec: DeepReadonly<ResourceClaimSpec> | undefined,
  field: string,
  errors: ErrorList,
): void {
  eachItem(references, `${field}.requests`, (name, at) => validateRequestNameRef(name, spec, at, errors));
  for (const [i, name] of references.entries())
    if (references.indexOf(name) < i) errors.duplicate(`${field}.requests[${i}]`, name);
}

function validateRequest(
  { name = '', exactly, firstAvailable = [] }: DeepReadonly<DeviceRequest>,
  field: string,
  errors: ErrorList,
): void {
  errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
  const sentence = 'exactly one of `exactly` or `firstAvailable` is required';
  if (!exactly && firstAvailable.length === 0) return errors.required(field, sentence);
  if (exactly && firstAvailable.length > 0)
    return errors.invalid(field, null, `${sentence}, but multiple fields are set`);
  if (exactly) return validateExactRequest(exactly, `${field}.exactly`, errors);
  const at = `${field}.firstAvailable`;
  if (firstAvailable.length > SUBREQUESTS_MAX) errors.tooMany(at, firstAvailable.length, SUBREQUESTS_MAX);
  firstAvailable.forEach((each, i) => {
    errors.allInvalid(`${at}[${i}].name`, each.name, dnsLabelErrors(each.name));
    validateExactRequest(each, `${at}[${i}]`, errors);
    if (firstAvailable.findIndex((other) => other.name === each.name) < i)
      errors.duplicate(`${at}[${i}]`, each.name);
  });
}

function validateExactRequest(
  {
    deviceClassName,
    selectors,
    allocationMode,
    count = 0,
    tolerations = [],
  }: DeepReadonly<ExactDeviceRequest>,
  field: string,
  errors: ErrorList,
): void {
  requireName(`${field}.deviceClassName`, deviceClassName, dnsSubdomainErrors, errors);
  validateSelectors(selectors, `${field}.selectors`, errors);
  if (allocationMode === 'All') {
    if (count !== 0)
      errors.invalid(`${field}.count`, count, "must not be specified when allocationMode is 'All'");
  } else if (allocationMode === 'ExactCount') {
    if (count <= 0) errors.invalid(`${field}.count`, count, 'must be greater than zero');
  } else errors.notSupported(`${field}.allocationMode`, allocationMode, ['All', 'ExactCount']);
  eachItem(tolerations, `${field}.tolerations`, ({ key, operator, value = '', effect }, at) => {
    if (key) errors.allInvalid(`${at}.key`, key, qualifiedNameErrors(key));
    if (operator === 'Equal') errors.allInvalid(`${at}.value`, value, labelValueErrors(value));
    if (operator === 'Exists' && value)
      errors.invalid(`${at}.value`, value, 'must be empty for operator `Exists`');
    errors.oneOf(`${at}.operator`, operator, ['Equal', 'Exists']);
    if (effect) errors.oneOf(`${at}.effect`, effect, deviceTaintEffects);
  });
}

const validateSelectors: Check<DeviceSelector[] | undefined> = (selectors = [], field, errors) => {
  if (selectors.length > SELECTORS_MAX) errors.tooMany(field, selectors.length, SELECTORS_MAX);
  eachItem(selectors, field, ({ cel }, at) => {
    if (!cel) errors.required(`${at}.cel`);
    else validateDeviceSelector(cel.expression ?? '', `${at}.cel.expression`, errors);
  });
};

function validateConstraint(
  { matchAttribute, distinctAttribute }: DeepReadonly<DeviceConstraint>,
  field: string,
  errors: ErrorList,
): void {
  if (matchAttribute === undefined && distinctAttribute === undefined)
    return errors.required(
      field,
      'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set',
    );
  const name = matchAttribute === undefined ? 'distinctAttribute' : 'matchAttribute';
  const value = matchAttribute ?? distinctAttribute ?? '';
  validateAttributeName(value, `${field}.${name}`, errors);
  if (!value.includes('/')) {
    const why = 'a fully qualified name must be a domain and a name separated by a slash';
    errors.invalid(`${field}.${name}`, value, why);
  }
}

export const validateOpaque: Check<OpaqueDeviceConfiguration | undefined> = (opaque, field, errors) => {
  if (!opaque) return errors.required(`${field}.opaque`);
  const { driver, parameters } = opaque;
  validateDeviceDriver(driver, `${field}.opaque.driver`, errors);
  if (parameters === undefined || parameters === null) errors.required(`${field}.opaque.parameters`);
  else if (typeof parameters !== 'object' || Array.isArray(parameters))
    errors.invalid(`${field}.opaque.parameters`, '<value omitted>', 'must be a valid JSON object');
};
