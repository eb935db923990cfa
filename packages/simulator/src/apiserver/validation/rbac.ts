/** Validates roles and bindings. Source: pkg/apis/rbac/validation/validation.go. */

import type { DeepReadonly } from '../../api/object.ts';
import type { ClusterRole, PolicyRule, Role, RoleBinding, Subject } from '../../api/types/rbac-v1.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, pathSegmentErrors } from '../../api/validation/names.ts';
import { eachItem, requireName, type Validate, type ValidateUpdate } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { validateSelector } from './pods/affinity.ts';

const GROUP = 'rbac.authorization.k8s.io';

export const validateRole: Validate<Role> = ({ kind, metadata, rules }) => {
  const errors = validateMetadata(metadata, pathSegmentErrors);
  eachItem(rules, 'rules', (rule, at) => validateRule(at, rule, kind === 'Role', errors));
  return errors.causes;
};

export const validateClusterRole: Validate<ClusterRole> = (role) => {
  const errors = new ErrorList();
  if (role.aggregationRule && !role.aggregationRule.clusterRoleSelectors?.length) {
    errors.required(
      'aggregationRule.clusterRoleSelectors',
      'at least one clusterRoleSelector required if aggregationRule is non-nil',
    );
  }
  role.aggregationRule?.clusterRoleSelectors?.forEach((selector, i) => {
    const [field, before] = [`aggregationRule.clusterRoleSelectors[${i}]`, errors.causes.length];
    validateSelector(selector, field, errors);
    if (errors.causes.length > before) errors.invalid(field, null, 'invalid label selector.');
  });
  return [...validateRole(role), ...errors.causes];
};

function validateRule(
  field: string,
  rule: DeepReadonly<PolicyRule>,
  isNamespaced: boolean,
  errors: ErrorList,
): void {
  const { verbs, apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule;
  if (!verbs?.length) errors.required(`${field}.verbs`, 'verbs must contain at least one value');
  if (nonResourceURLs.length > 0) {
    const refuse = (why: string): void => errors.invalid(`${field}.nonResourceURLs`, nonResourceURLs, why);
    if (isNamespaced) refuse('namespaced rules cannot apply to non-resource URLs');
    if (apiGroups.length + resources.length + resourceNames.length > 0)
      refuse('rules cannot apply to both regular resources and non-resource URLs');
    return;
  }
  if (apiGroups.length === 0)
    errors.required(`${field}.apiGroups`, 'resource rules must supply at least one api group');
  if (resources.length === 0)
    errors.required(`${field}.resources`, 'resource rules must supply at least one resource');
}

export const validateBinding: Validate<RoleBinding> = (binding) => {
  const { kind, metadata, roleRef, subjects = [] } = binding;
  const isNamespaced = kind === 'RoleBinding';
  const errors = validateMetadata(metadata, pathSegmentErrors);
  if (roleRef.apiGroup !== GROUP) errors.notSupported('roleRef.apiGroup', roleRef.apiGroup, [GROUP]);
  const kinds = isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  if (!kinds.includes(roleRef.kind)) errors.notSupported('roleRef.kind', roleRef.kind, kinds);
  requireName('roleRef.name', roleRef.name, pathSegmentErrors, errors);
  eachItem(subjects, 'subjects', (subject, at) => validateSubject(at, subject, isNamespaced, errors));
  return errors.causes;
};

function validateSubject(
  field: string,
  { kind, name, apiGroup = '', namespace }: DeepReadonly<Subject>,
  isNamespaced: boolean,
  errors: ErrorList,
): void {
  if (!name) errors.required(`${field}.name`);
  switch (kind) {
    case 'ServiceAccount':
      if (name) errors.allInvalid(`${field}.name`, name, dnsSubdomainErrors(name));
      if (apiGroup) errors.notSupported(`${field}.apiGroup`, apiGroup, ['']);
      if (!isNamespaced && !namespace) errors.required(`${field}.namespace`);
      break;
    case 'User':
    case 'Group':
      if (apiGroup !== GROUP) errors.notSupported(`${field}.apiGroup`, apiGroup, [GROUP]);
      break;
    default:
      errors.notSupported(`${field}.kind`, kind, ['ServiceAccount', 'User', 'Group']);
  }
}

/**
 * Validates an update of a binding. The roleRef is immutable, so that permission to edit the subjects isn't
 * enough to grant another role.
 */
export const validateBindingUpdate: ValidateUpdate<RoleBinding> = (binding, old) => {
  const { apiGroup, kind, name } = binding.roleRef;
  const errors = new ErrorList();
  const oldRef = old.roleRef;
  if (oldRef.apiGroup !== apiGroup || oldRef.kind !== kind || oldRef.name !== name)
    errors.invalid('roleRef', { APIGroup: apiGroup, Kind: kind, Name: name }, 'cannot change roleRef');
  return [...validateBinding(binding), ...errors.causes];
};
