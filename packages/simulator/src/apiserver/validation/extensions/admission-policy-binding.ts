/**
 * Validates the binding of a validating or mutating admission policy.
 * Source: pkg/apis/admissionregistration/validation/validation.go, 1.36.4.
 */

import type { KubeObject } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, pathSegmentErrors } from '../../../api/validation/names.ts';
import type { ParamRef, PolicyBinding } from '../../admission/policies/policy.ts';
import { type Check, eachItem, requireName, requireOneOf, requireUnique, type Validate } from '../checks.ts';
import { validateLenientMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { validateMatchResources, validateMutatingOperations } from './admission-match-resources.ts';

export const bindingErrors: Validate<KubeObject> = (binding) => {
  const { spec = {} } = binding as { spec?: PolicyBinding['spec'] };
  const errors = validateLenientMetadata(binding.metadata);
  const { policyName, paramRef, matchResources } = spec;
  requireName('spec.policyName', policyName, dnsSubdomainErrors, errors);
  if (paramRef) validateParamRef(paramRef, 'spec.paramRef', errors);
  if (matchResources) validateMatchResources(matchResources, 'spec.matchResources', errors);
  if (binding.kind === 'ValidatingAdmissionPolicyBinding')
    validateActions(spec.validationActions ?? [], 'spec.validationActions', errors);
  else if (matchResources) validateMutatingOperations(matchResources, 'spec.matchResources', errors);
  return errors.causes;
};

function validateParamRef(
  { name, selector, parameterNotFoundAction: action }: ParamRef,
  at: string,
  errors: ErrorList,
): void {
  if (name) {
    errors.allInvalid(`${at}.name`, name, pathSegmentErrors(name));
    if (selector) errors.forbidden(`${at}.name`, 'name and selector are mutually exclusive');
  }
  if (selector) {
    validateSelector(selector, `${at}.selector`, errors);
    if (name) errors.forbidden(`${at}.selector`, 'name and selector are mutually exclusive');
  }
  if (!name && !selector) errors.required(at, 'one of name or selector must be specified');
  requireOneOf(`${at}.parameterNotFoundAction`, action, ['Deny', 'Allow'], errors);
}

const validateActions: Check<readonly string[]> = (actions, at, errors) => {
  const seen = new Set<string>();
  eachItem(actions, at, (action, field) => {
    errors.oneOf(field, action, ['Audit', 'Deny', 'Warn']);
    requireUnique(field, action, seen, errors);
  });
  if (seen.has('Deny') && seen.has('Warn')) {
    const why =
      'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)';
    errors.invalid(at, actions, why);
  }
  if (seen.size === 0) errors.required(at, 'at least one validation action is required');
};
