/**
 * Validates a ResourceQuota.
 * Source: pkg/apis/core/validation/validation.go `ValidateResourceQuota`, pkg/apis/core/helper/helpers.go.
 */

import type { ResourceQuota, ResourceQuotaSpec } from '../../api/generated/core-v1.ts';
import type { DeepReadonly, Quantity } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { compareQuantities } from '../../api/quantities.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import type { Validate, ValidateUpdate, Warnings } from './checks.ts';
import { validateMetadata } from './metadata.ts';
import {
  countedResources,
  isQuotaHugePages,
  validateAmount,
  validateResourceName,
} from './pods/resources.ts';

const compute = ['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory'];
const storage = ['ephemeral-storage', 'requests.ephemeral-storage', 'limits.ephemeral-storage'];
const quotaResources = [...compute, ...storage, 'requests.storage', ...countedResources];
const isQuotaResource = (name: string): boolean => quotaResources.includes(name) || isQuotaHugePages(name);

/** The resources that a scope can be used with. */
const scopedResources: Readonly<Record<string, readonly string[]>> = {
  Terminating: ['pods', ...compute],
  NotTerminating: ['pods', ...compute],
  BestEffort: ['pods'],
  NotBestEffort: ['pods', ...compute],
  PriorityClass: ['pods', ...compute],
  CrossNamespacePodAffinity: ['pods', ...compute],
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
};
const existsOnlyScopes = [
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'CrossNamespacePodAffinity',
];

export const validate: Validate<ResourceQuota> = ({ metadata, spec = {} }) => {
  const errors = validateMetadata(metadata);
  validateSpec(spec, errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<ResourceQuota> = ({ spec = {} }, old) => {
  const errors = new ErrorList();
  validateSpec(spec, errors);
  const sorted = (scopes: readonly string[] = []): string => [...new Set(scopes)].sort().join();
  if (sorted(spec.scopes) !== sorted(old.spec?.scopes))
    errors.invalid('spec.scopes', spec.scopes, 'field is immutable');
  return errors.causes;
};

export const validateStatus: Validate<ResourceQuota> = ({ metadata, status }) => {
  const errors = new ErrorList();
  if (!metadata.resourceVersion) errors.required('resourceVersion');
  validateQuantities(status?.hard, 'status.hard', errors);
  validateQuantities(status?.used, 'status.used', errors);
  return errors.causes;
};

function validateSpec(spec: DeepReadonly<ResourceQuotaSpec>, errors: ErrorList): void {
  validateQuantities(spec.hard, 'spec.hard', errors);
  const { scopes = [], scopeSelector } = spec;
  for (const scope of scopes) {
    if (!ownValue(scopedResources, scope)) errors.invalid('spec.scopes', scopes, 'unsupported scope');
    validateScopeUse(scope, spec, 'spec.scopes', scopes, errors);
  }
  rejectConflictingScopes(scopes, 'spec.scopes', scopes, errors);
  if (!scopeSelector) return;
  const field = 'spec.scopeSelector.matchExpressions';
  const { matchExpressions = [] } = scopeSelector;
  const shown = {
    MatchExpressions: matchExpressions.map(({ scopeName, operator, values = null }) => ({
      ScopeName: scopeName,
      Operator: operator,
      Values: values,
    })),
  };
  for (const { scopeName, operator, values = [] } of matchExpressions) {
    if (!ownValue(scopedResources, scopeName))
      errors.invalid(`${field}.scopeName`, scopeName, 'unsupported scope');
    validateScopeUse(scopeName, spec, field, shown, errors);
    if (existsOnlyScopes.includes(scopeName) && operator !== 'Exists') {
      const why =
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, " +
        'ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity';
      errors.invalid(`${field}.operator`, operator, why);
    }
    if (operator === 'In' || operator === 'NotIn') {
      if (values.length === 0)
        errors.required(
          `${field}.values`,
          "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector",
        );
    } else if (operator === 'Exists' || operator === 'DoesNotExist') {
      if (values.length > 0) {
        const why = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
        errors.invalid(`${field}.values`, values, why);
      }
    } else errors.invalid(`${field}.operator`, operator, 'not a valid selector operator');
  }
  rejectConflictingScopes(
    matchExpressions.map(({ scopeName }) => scopeName),
    field,
    scopes,
    errors,
  );
}

function validateQuantities(
  quantities: Readonly<Record<string, Quantity>> = {},
  field: string,
  errors: ErrorList,
): void {
  for (const [name, quantity] of Object.entries(quantities)) {
    const at = `${field}[${name}]`;
    validateResourceName(name, at, errors);
    if (!name.includes('/') && !isQuotaResource(name))
      errors.invalid(at, name, 'must be a standard resource for quota');
    validateAmount(name, quantity, at, errors);
  }
}

function validateScopeUse(
  scope: string,
  { hard = {} }: DeepReadonly<ResourceQuotaSpec>,
  field: string,
  shown: unknown,
  errors: ErrorList,
): void {
  for (const name of Object.keys(hard).sort()) {
    if (isQuotaResource(name) && ownValue(scopedResources, scope)?.includes(name) === false)
      errors.invalid(field, shown, 'unsupported scope applied to resource');
  }
}

function rejectConflictingScopes(
  scopes: readonly string[],
  field: string,
  shown: unknown,
  errors: ErrorList,
): void {
  for (const scope of ['BestEffort', 'Terminating']) {
    if (scopes.includes(scope) && scopes.includes(`Not${scope}`))
      errors.invalid(field, shown, 'conflicting scopes');
  }
}

/** Warns about a request quota that's above its limit quota. Source: pkg/registry/core/resourcequota/strategy.go. */
export const warnings: Warnings<ResourceQuota> = ({ spec }, old) => {
  if (old) return [];
  const hard = spec?.hard ?? {};
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((name) => {
    const isBare = hard[`requests.${name}`] === undefined && (name === 'cpu' || name === 'memory');
    const requestName = isBare ? name : `requests.${name}`;
    const [request, limit] = [hard[requestName], hard[`limits.${name}`]];
    if (request === undefined || limit === undefined || compareQuantities(request, limit) <= 0) return [];
    return [`ResourceQuota ${requestName} (${request}) should be less than limits.${name} (${limit})`];
  });
};
