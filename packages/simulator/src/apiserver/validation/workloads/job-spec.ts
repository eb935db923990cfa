/** Validates the spec of a Job or of a CronJob's template. Source: pkg/apis/batch/validation `validateJobSpec`. */

import type { JobSpec, PodFailurePolicyRule, SuccessPolicyRule } from '../../../api/generated/batch-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../../api/validation/names.ts';
import { withGoNames } from '../../decoding/go-names.ts';
import { type Check, eachItem, requireUnique } from '../checks.ts';
import { validateDomainPath } from '../domain-path.ts';
import { invalidWithoutValue } from '../without-value.ts';
import { countIndexes } from './job-indexes.ts';
import { validateTemplate } from './workload.ts';

const PARALLELISM_MAX = 100_000;
const COMPLETIONS_SOFT_MAX = 100_000;
const LARGE_JOB_PARALLELISM_MAX = 10_000;
const LARGE_JOB_FAILED_INDEXES_MAX = 10_000;
const RULES_MAX = 20;
const EXIT_CODES_MAX = 255;
const CONDITIONS_MAX = 20;
const MANAGED_BY_BYTES_MAX = 63;

const counts = [
  ...['parallelism', 'completions', 'activeDeadlineSeconds', 'backoffLimit', 'ttlSecondsAfterFinished'],
  ...['backoffLimitPerIndex', 'maxFailedIndexes'],
] as readonly (keyof JobSpec)[];

export const validateJobFields: Check<JobSpec> = (spec, field, errors) => {
  for (const count of counts) errors.notNegative(`${field}.${count}`, spec[count] as number | undefined);
  const { backoffLimitPerIndex, maxFailedIndexes, managedBy, completionMode, podFailurePolicy } = spec;
  if (maxFailedIndexes !== undefined && backoffLimitPerIndex === undefined)
    errors.required(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified');
  if (managedBy !== undefined) {
    validateDomainPath(managedBy, `${field}.managedBy`, errors);
    if (managedBy.length > MANAGED_BY_BYTES_MAX) errors.tooLong(`${field}.managedBy`, MANAGED_BY_BYTES_MAX);
  }
  errors.oneOf(`${field}.completionMode`, completionMode, ['NonIndexed', 'Indexed']);
  const why = 'requires indexed completion mode';
  if (completionMode === 'Indexed') validateIndexed(spec, field, errors);
  else {
    if (backoffLimitPerIndex !== undefined)
      errors.invalid(`${field}.backoffLimitPerIndex`, backoffLimitPerIndex, why);
    if (maxFailedIndexes !== undefined) errors.invalid(`${field}.maxFailedIndexes`, maxFailedIndexes, why);
  }
  if (podFailurePolicy) validateFailurePolicy(spec, `${field}.podFailurePolicy.rules`, errors);
  if (spec.successPolicy) {
    if (completionMode === 'Indexed') validateSuccessPolicy(spec, `${field}.successPolicy.rules`, errors);
    else
      errors.invalid(`${field}.successPolicy`, withGoNames('batch.SuccessPolicy', spec.successPolicy), why);
  }
  const replacements = podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'];
  errors.oneOf(`${field}.podReplacementPolicy`, spec.podReplacementPolicy, replacements);
  errors.causes.push(...validateTemplate(spec.template, `${field}.template`));
  validateRestartPolicy(spec, `${field}.template.spec.restartPolicy`, errors);
};

const validateRestartPolicy: Check<JobSpec> = ({ template, podFailurePolicy }, field, errors) => {
  const restartPolicy = template.spec?.restartPolicy || 'Always';
  if (restartPolicy === 'Always') errors.required(field, 'valid values: "OnFailure", "Never"');
  else if (restartPolicy !== 'OnFailure' && restartPolicy !== 'Never')
    errors.notSupported(field, restartPolicy, ['OnFailure', 'Never']);
  else if (podFailurePolicy && restartPolicy !== 'Never')
    errors.invalid(field, restartPolicy, 'only "Never" is supported when podFailurePolicy is specified');
};

const validateIndexed: Check<JobSpec> = (spec, field, errors) => {
  const { completions, parallelism, maxFailedIndexes, backoffLimitPerIndex } = spec;
  const atMost = (name: keyof JobSpec, value: number | undefined, max: number, when = ''): void => {
    if (value !== undefined && value > max)
      errors.invalid(`${field}.${name}`, value, `must be less than or equal to ${max}${when}`);
  };
  if (completions === undefined) errors.required(`${field}.completions`, 'when completion mode is Indexed');
  atMost('parallelism', parallelism, PARALLELISM_MAX, ' when completion mode is Indexed');
  if (completions !== undefined && maxFailedIndexes !== undefined && maxFailedIndexes > completions) {
    const why = 'must be less than or equal to completions';
    errors.invalid(`${field}.maxFailedIndexes`, maxFailedIndexes, why);
  }
  atMost('maxFailedIndexes', maxFailedIndexes, COMPLETIONS_SOFT_MAX);
  if ((completions ?? 0) <= COMPLETIONS_SOFT_MAX || backoffLimitPerIndex === undefined) return;
  if (maxFailedIndexes === undefined)
    errors.required(
      `${field}.maxFailedIndexes`,
      `must be specified when completions is above ${COMPLETIONS_SOFT_MAX}`,
    );
  const when = ` when completions are above ${COMPLETIONS_SOFT_MAX} and used with backoff limit per index`;
  atMost('parallelism', parallelism, LARGE_JOB_PARALLELISM_MAX, when);
  atMost('maxFailedIndexes', maxFailedIndexes, LARGE_JOB_FAILED_INDEXES_MAX, when);
};

const validateFailurePolicy: Check<JobSpec> = (spec, field, errors) => {
  const rules = spec.podFailurePolicy?.rules ?? [];
  if (rules.length > RULES_MAX) errors.tooMany(field, rules.length, RULES_MAX);
  const { containers = [], initContainers = [] } = spec.template.spec ?? {};
  const names = [...containers, ...initContainers].map(({ name }) => name);
  eachItem(rules, field, (rule, at) => validateFailureRule(rule, spec, names, at, errors));
};

function validateFailureRule(
  { action, onExitCodes, onPodConditions }: DeepReadonly<PodFailurePolicyRule>,
  { backoffLimitPerIndex }: DeepReadonly<JobSpec>,
  containerNames: readonly string[],
  field: string,
  errors: ErrorList,
): void {
  if (!action) errors.required(`${field}.action`, 'valid values: ["Count" "FailIndex" "FailJob" "Ignore"]');
  else if (action === 'FailIndex' && backoffLimitPerIndex === undefined)
    errors.invalid(`${field}.action`, action, 'requires the backoffLimitPerIndex to be set');
  else errors.oneOf(`${field}.action`, action, ['Count', 'FailIndex', 'FailJob', 'Ignore']);
  if (onExitCodes) {
    const { operator, values = [], containerName } = onExitCodes;
    const at = `${field}.onExitCodes`;
    if (!operator) errors.required(`${at}.operator`, 'valid values: ["In" "NotIn"]');
    else errors.oneOf(`${at}.operator`, operator, ['In', 'NotIn']);
    if (containerName !== undefined && !containerNames.includes(containerName)) {
      const why = 'must be one of the container or initContainer names in the pod template';
      errors.invalid(`${at}.containerName`, containerName, why);
    }
    if (values.length === 0) errors.invalid(`${at}.values`, null, 'at least one value is required');
    else if (values.length > EXIT_CODES_MAX) errors.tooMany(`${at}.values`, values.length, EXIT_CODES_MAX);
    const seen = new Set<number>();
    eachItem(values, `${at}.values`, (value, path) => {
      if (operator === 'In' && value === 0) errors.invalid(path, value, 'must not be 0 for the In operator');
      requireUnique(path, value, seen, errors);
    });
    if (values.some((value, i) => value < (values[i - 1] ?? value)))
      errors.invalid(`${at}.values`, values, 'must be ordered');
  }
  if ((onPodConditions?.length ?? 0) > CONDITIONS_MAX)
    errors.tooMany(`${field}.onPodConditions`, onPodConditions?.length ?? 0, CONDITIONS_MAX);
  eachItem(onPodConditions, `${field}.onPodConditions`, ({ type, status }, at) => {
    errors.allInvalid(`${at}.type`, type, qualifiedNameErrors(type));
    if (!status) errors.required(`${at}.status`, 'valid values: ["False" "True" "Unknown"]');
    else errors.oneOf(`${at}.status`, status, ['False', 'True', 'Unknown']);
  });
  if (onExitCodes && (onPodConditions?.length ?? 0) > 0)
    invalidWithoutValue(errors, field, 'specifying both OnExitCodes and OnPodConditions is not supported');
  if (!onExitCodes && (onPodConditions?.length ?? 0) === 0)
    invalidWithoutValue(errors, field, 'specifying one of OnExitCodes and OnPodConditions is required');
}

const validateSuccessPolicy: Check<JobSpec> = (spec, field, errors) => {
  const rules = spec.successPolicy?.rules ?? [];
  if (rules.length === 0)
    errors.required(field, 'at least one rules must be specified when the successPolicy is specified');
  if (rules.length > RULES_MAX) errors.tooMany(field, rules.length, RULES_MAX);
  eachItem(rules, field, (rule, at) => validateSuccessRule(rule, spec.completions ?? 0, at, errors));
};

function validateSuccessRule(
  { succeededCount, succeededIndexes }: DeepReadonly<SuccessPolicyRule>,
  completions: number,
  field: string,
  errors: ErrorList,
): void {
  if (succeededCount === undefined && succeededIndexes === undefined)
    errors.required(field, 'at least one of succeededCount or succeededIndexes must be specified');
  let indexes = 0;
  if (succeededIndexes !== undefined) {
    const total = countIndexes(succeededIndexes, completions);
    if (typeof total === 'number') indexes = total;
    else {
      const why = `error parsing succeededIndexes: ${total.error}`;
      errors.invalid(`${field}.succeededIndexes`, succeededIndexes, why);
    }
  }
  if (succeededCount === undefined) return;
  const at = `${field}.succeededCount`;
  errors.notNegative(at, succeededCount);
  const atMost = (max: number, what: string): void => {
    if (succeededCount > max)
      errors.invalid(at, succeededCount, `must be less than or equal to ${max} (${what})`);
  };
  atMost(completions, 'the number of specified completions');
  if (succeededIndexes !== undefined)
    atMost(indexes, 'the number of indexes in the specified succeededIndexes field');
}
