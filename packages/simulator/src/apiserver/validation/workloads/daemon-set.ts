/** Validates a DaemonSet. Source: pkg/apis/apps/validation `ValidateDaemonSet`. */

import { labelSelector } from '../../../api/selectors.ts';
import type { DaemonSet } from '../../../api/types/daemonsets-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Validate, ValidateUpdate, Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { templateWarnings } from '../pods/template-warnings.ts';
import {
  isZeroIntOrPercent,
  type RolloutStrategy,
  toGoStrategy,
  validateAtMost100Percent,
  validateIntOrPercent,
} from '../shares.ts';
import { validateRunsForever, validateSelectorMatches, validateTemplate } from './workload.ts';

export const validate: Validate<DaemonSet> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  const { selector, template = {} } = spec ?? {};
  const before = errors.causes.length;
  validateSelector(selector, 'spec.selector', errors);
  if (errors.causes.length === before) validateSelectorMatches(labelSelector(selector), template, errors);
  if (selector && Object.values(selector).every((part) => Object.keys(part ?? {}).length === 0))
    errors.invalid('spec.selector', selector, 'empty selector is invalid for daemonset');
  errors.causes.push(...validateTemplate(template, 'spec.template'));
  validateRunsForever(template, 'DaemonSet', errors);
  errors.notNegative('spec.minReadySeconds', spec?.minReadySeconds);
  validateUpdateStrategy(spec?.updateStrategy, errors);
  errors.notNegative('spec.revisionHistoryLimit', spec?.revisionHistoryLimit);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<DaemonSet> = (daemonSet, old) => {
  const errors = new ErrorList();
  errors.immutable('spec.selector', daemonSet.spec?.selector, old.spec?.selector);
  return [...errors.causes, ...validate(daemonSet)];
};

function validateUpdateStrategy(strategy: RolloutStrategy | undefined, errors: ErrorList): void {
  const field = 'spec.updateStrategy';
  if (strategy?.type === 'OnDelete') return;
  if (strategy?.type !== 'RollingUpdate')
    return errors.notSupported(field, toGoStrategy(strategy), ['RollingUpdate', 'OnDelete']);
  const { maxUnavailable = 0, maxSurge = 0 } = strategy.rollingUpdate ?? {};
  const limits = { maxUnavailable, maxSurge };
  for (const [name, limit] of Object.entries(limits))
    validateIntOrPercent(`${field}.rollingUpdate.${name}`, limit, errors);
  for (const [name, limit] of Object.entries(limits))
    validateAtMost100Percent(`${field}.rollingUpdate.${name}`, limit, errors);
  if (!isZeroIntOrPercent(maxUnavailable) && !isZeroIntOrPercent(maxSurge)) {
    const why = 'may not be set when maxUnavailable is non-zero';
    errors.invalid(`${field}.rollingUpdate.maxSurge`, maxSurge, why);
  } else if (isZeroIntOrPercent(maxUnavailable) && isZeroIntOrPercent(maxSurge))
    errors.required(`${field}.rollingUpdate.maxUnavailable`, 'cannot be 0 when maxSurge is 0');
}

export const warnings: Warnings<DaemonSet> = ({ spec }) => templateWarnings(spec?.template, 'spec.template');
