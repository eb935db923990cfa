/** Validates a Deployment. Source: pkg/apis/apps/validation/validation.go `ValidateDeploymentSpec`. */

import type { DeepReadonly } from '../../../api/object.ts';
import type { Deployment, DeploymentStrategy } from '../../../api/types/apps-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Validate, ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import {
  isZeroIntOrPercent,
  toGoStrategy,
  validateAtMost100Percent,
  validateIntOrPercent,
} from '../shares.ts';
import { validateSelectorAndTemplate } from './workload.ts';

export const validate: Validate<Deployment> = ({ metadata, spec = {} }) =>
  validateSpec(spec, validateMetadata(metadata)).causes;

function validateSpec(spec: NonNullable<DeepReadonly<Deployment>['spec']>, errors: ErrorList): ErrorList {
  const { minReadySeconds = 0, progressDeadlineSeconds } = spec;
  errors.notNegative('spec.replicas', spec.replicas);
  validateSelectorAndTemplate(spec, errors);
  validateStrategy(spec.strategy ?? {}, errors);
  errors.notNegative('spec.minReadySeconds', minReadySeconds);
  errors.notNegative('spec.revisionHistoryLimit', spec.revisionHistoryLimit);
  errors.notNegative('spec.progressDeadlineSeconds', progressDeadlineSeconds);
  if (progressDeadlineSeconds !== undefined && progressDeadlineSeconds <= minReadySeconds) {
    const why = 'must be greater than minReadySeconds';
    errors.invalid('spec.progressDeadlineSeconds', progressDeadlineSeconds, why);
  }
  return errors;
}

export const validateUpdate: ValidateUpdate<Deployment> = ({ spec = {} }, { spec: old }) => {
  const errors = validateSpec(spec, new ErrorList());
  errors.immutable('spec.selector', spec.selector, old?.selector);
  return errors.causes;
};

function validateStrategy(strategy: DeepReadonly<DeploymentStrategy>, errors: ErrorList): void {
  const { type, rollingUpdate } = strategy;
  const field = 'spec.strategy';
  if (type === 'Recreate') {
    const why = "may not be specified when strategy `type` is 'Recreate'";
    if (rollingUpdate) errors.forbidden(`${field}.rollingUpdate`, why);
    return;
  }
  if (type !== 'RollingUpdate')
    return errors.notSupported(field, toGoStrategy(strategy), ['Recreate', 'RollingUpdate']);
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  const unavailableField = `${field}.rollingUpdate.maxUnavailable`;
  validateIntOrPercent(unavailableField, maxUnavailable, errors);
  validateIntOrPercent(`${field}.rollingUpdate.maxSurge`, maxSurge, errors);
  if (isZeroIntOrPercent(maxUnavailable) && isZeroIntOrPercent(maxSurge))
    errors.invalid(unavailableField, maxUnavailable, 'may not be 0 when `maxSurge` is 0');
  validateAtMost100Percent(unavailableField, maxUnavailable, errors);
}

export { workloadWarnings as warnings } from '../pods/template-warnings.ts';
