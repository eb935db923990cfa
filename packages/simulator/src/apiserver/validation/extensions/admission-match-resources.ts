/**
 * Validates the match rules of policies and bindings.
 * Source: pkg/apis/admissionregistration/validation/validation.go, 1.36.4.
 */

import { pathSegmentErrors } from '../../../api/validation/names.ts';
import type { MatchResources, NamedRule } from '../../admission/policies/policy.ts';
import { type Check, eachItem, requireUnique } from '../checks.ts';
import { validateSelector } from '../pods/affinity.ts';
import { validateRule } from './webhook-configuration.ts';

export const validateMatchResources: Check<MatchResources> = (resources, at, errors) => {
  const { matchPolicy, namespaceSelector, objectSelector } = resources;
  if (matchPolicy === undefined) errors.required(`${at}.matchPolicy`);
  errors.oneOf(`${at}.matchPolicy`, matchPolicy, ['Equivalent', 'Exact']);
  if (namespaceSelector === undefined) errors.required(`${at}.namespaceSelector`);
  validateSelector(namespaceSelector, `${at}.namespaceSelector`, errors);
  if (objectSelector === undefined) errors.required(`${at}.objectSelector`);
  validateSelector(objectSelector, `${at}.objectSelector`, errors);
  for (const field of ['resourceRules', 'excludeResourceRules'] as const)
    eachItem(resources[field], `${at}.${field}`, (rule, path) => validateNamedRule(rule, path, errors));
};

const validateNamedRule: Check<NamedRule> = (rule, at, errors) => {
  const names = new Set<string>();
  eachItem(rule.resourceNames, `${at}.resourceNames`, (name, field) => {
    errors.allInvalid(field, name, pathSegmentErrors(name));
    requireUnique(field, name, names, errors);
  });
  validateRule(rule, at, errors);
};

const mutatingOperations = ['*', 'CONNECT', 'CREATE', 'UPDATE'];

/** Validates a mutating policy's operations. DELETE isn't allowed, because it has no object to change. */
export const validateMutatingOperations: Check<MatchResources> = ({ resourceRules = [] }, at, errors) => {
  for (const { operations = [] } of resourceRules)
    for (const operation of operations)
      errors.oneOf(`${at}.resourceRules.operations`, operation, mutatingOperations);
};
