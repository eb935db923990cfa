/** Validates an update of a Job's status. Source: pkg/apis/batch/validation `ValidateJobUpdateStatus`. */

import type { Job } from '../../../api/generated/batch-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { eachItem, type ValidateUpdate } from '../checks.ts';
import { invalidWithoutValue } from '../without-value.ts';
import { countIndexes, findSharedIndex } from './job-indexes.ts';

type Status = NonNullable<DeepReadonly<Job>['status']>;

const has = ({ conditions = [] }: Status, type: string, value = 'True'): boolean =>
  conditions.some((condition) => condition.type === type && condition.status === value);

const isFinished = (status: Status): boolean => has(status, 'Complete') || has(status, 'Failed');

/**
 * Validates the new status. Most checks only apply to fields that changed, because a user may have edited the
 * spec since the last status update.
 */
export const validateUpdate: ValidateUpdate<Job> = (job, old) => {
  const errors = new ErrorList();
  const [status, before] = [job.status ?? {}, old.status ?? {}];
  for (const count of ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const)
    errors.notNegative(`status.${count}`, status[count]);
  validateUncounted(status, errors);
  validateConditions(job, status, before, errors);
  validateIndexes(job, status, before, errors);
  validateCountsAndSuccess(job, status, before, errors);
  validateChanges(job, status, before, errors);
  return errors.causes;
};

function validateUncounted({ uncountedTerminatedPods }: Status, errors: ErrorList): void {
  const seen = new Set<string>();
  for (const list of ['succeeded', 'failed'] as const) {
    eachItem(uncountedTerminatedPods?.[list], `status.uncountedTerminatedPods.${list}`, (uid, field) => {
      if (uid === '') errors.invalid(field, uid, 'must not be empty');
      else if (seen.has(uid)) errors.duplicate(field, uid);
      seen.add(uid);
    });
  }
}

function validateConditions(job: DeepReadonly<Job>, status: Status, before: Status, errors: ErrorList): void {
  const changed = (...types: readonly string[]): boolean =>
    types.some((type) => has(status, type) !== has(before, type));
  const refuse = (why: string): void => invalidWithoutValue(errors, 'status.conditions', why);
  const { startTime, completionTime, active = 0, uncountedTerminatedPods } = status;
  const isComplete = has(status, 'Complete');
  const finishes = isFinished(status) !== isFinished(before);
  if (isComplete && has(status, 'Failed') && changed('Complete', 'Failed'))
    refuse('cannot set Complete=True and Failed=true conditions');
  if (isComplete && has(status, 'FailureTarget') && changed('Complete', 'FailureTarget'))
    refuse('cannot set Complete=True and FailureTarget=true conditions');
  if (changed('Complete') || completionTime !== before.completionTime) {
    if (completionTime && !isComplete) {
      const why = 'cannot set completionTime when there is no Complete=True condition';
      errors.invalid('status.completionTime', completionTime, why);
    }
    if (!completionTime && isComplete)
      errors.required('status.completionTime', 'completionTime is required for Complete jobs');
  }
  if (startTime && completionTime && completionTime < startTime)
    errors.invalid('status.completionTime', completionTime, 'must be equal to or after `startTime`');
  if (has(status, 'Failed') && !has(status, 'FailureTarget') && changed('Failed'))
    refuse('cannot set Failed=True condition without the FailureTarget=true condition');
  if (isComplete && !has(status, 'SuccessCriteriaMet') && changed('Complete', 'SuccessCriteriaMet'))
    refuse('cannot set Complete=True condition without the SuccessCriteriaMet=true condition');
  if (isFinished(status)) {
    if (active > 0 && (finishes || active !== before.active))
      errors.invalid('status.active', active, 'active>0 is invalid for finished job');
    const nothingToRun = job.spec?.suspend && job.spec.completions === 0;
    if (!startTime && (finishes || before.startTime) && !nothingToRun)
      errors.required('status.startTime', 'startTime is required for finished job');
    const { succeeded = [], failed = [] } = uncountedTerminatedPods ?? {};
    if (succeeded.length + failed.length > 0) {
      const why = 'must be empty for finished job';
      errors.invalid('status.uncountedTerminatedPods', uncountedTerminatedPods, why);
    }
  }
}

/**
 * Validates the `terminating` and `ready` counts, and the SuccessCriteriaMet condition. The real server
 * reports these errors after the errors in the indexes.
 */
function validateCountsAndSuccess(
  job: DeepReadonly<Job>,
  status: Status,
  before: Status,
  errors: ErrorList,
): void {
  const refuse = (why: string): void => invalidWithoutValue(errors, 'status.conditions', why);
  const { active = 0, terminating = 0, ready } = status;
  const isComplete = has(status, 'Complete');
  if (isFinished(status) && terminating > 0 && (!isFinished(before) || terminating !== before.terminating))
    errors.invalid('status.terminating', terminating, 'terminating>0 is invalid for finished job');
  if (ready !== undefined && ready > active && (ready !== before.ready || active !== before.active))
    errors.invalid('status.ready', ready, 'cannot set more ready pods than active');
  const isMet = has(status, 'SuccessCriteriaMet');
  if (isMet && has(status, 'Failed')) refuse('cannot set SuccessCriteriaMet=True and Failed=true conditions');
  if (isMet && has(status, 'FailureTarget'))
    refuse('cannot set SuccessCriteriaMet=True and FailureTarget=true conditions');
  if (job.spec?.successPolicy && !isMet && isComplete)
    refuse('cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True');
}

function validateIndexes(
  { spec }: DeepReadonly<Job>,
  status: Status,
  before: Status,
  errors: ErrorList,
): void {
  const { completions = 0, completionMode, backoffLimitPerIndex } = spec ?? {};
  const { completedIndexes = '', failedIndexes } = status;
  const check = (field: 'completedIndexes' | 'failedIndexes', text: string): void => {
    const total = countIndexes(text, completions);
    if (typeof total !== 'number')
      errors.invalid(`status.${field}`, text, `error parsing ${field}: ${total.error}`);
  };
  const completedChanged = completedIndexes !== (before.completedIndexes ?? '');
  const failedChanged = failedIndexes !== before.failedIndexes;
  if (completedChanged) {
    if (spec?.completions !== undefined) check('completedIndexes', completedIndexes);
    if (completedIndexes !== '' && completionMode !== 'Indexed') {
      const why = 'cannot set non-empty completedIndexes when non-indexed completion mode';
      errors.invalid('status.completedIndexes', completedIndexes, why);
    }
  }
  if (failedChanged && failedIndexes !== undefined) {
    if (spec?.completions !== undefined && backoffLimitPerIndex !== undefined)
      check('failedIndexes', failedIndexes);
    if (backoffLimitPerIndex === undefined) {
      const why = 'cannot set non-null failedIndexes when backoffLimitPerIndex is null';
      errors.invalid('status.failedIndexes', failedIndexes, why);
    }
  }
  if (!completedChanged && !failedChanged) return;
  const shared = findSharedIndex(completedIndexes, failedIndexes ?? '', completions);
  if (shared !== undefined) {
    const why = `failedIndexes and completedIndexes overlap at index: ${shared}`;
    errors.invalid('status.failedIndexes', failedIndexes, why);
  }
}

function validateChanges(
  { spec }: DeepReadonly<Job>,
  status: Status,
  before: Status,
  errors: ErrorList,
): void {
  const refuse = (why: string): void => invalidWithoutValue(errors, 'status.conditions', why);
  for (const type of ['Failed', 'Complete', 'FailureTarget'])
    if (has(before, type) && !has(status, type)) refuse(`cannot disable the terminal ${type}=True condition`);
  const { failed = 0, succeeded = 0, completionTime, startTime } = status;
  if (failed < (before.failed ?? 0))
    errors.invalid('status.failed', failed, 'cannot decrease the failed counter');
  // An elastic indexed Job can be scaled down, which may lower `succeeded`.
  const canShrink = spec?.completionMode === 'Indexed' && spec.completions === spec.parallelism;
  if (succeeded < (before.succeeded ?? 0) && !canShrink)
    errors.invalid('status.succeeded', succeeded, 'cannot decrease the succeeded counter');
  if (completionTime && before.completionTime)
    errors.immutable('status.completionTime', completionTime, before.completionTime);
  const resumes = has(before, 'Suspended') && has(status, 'Suspended', 'False');
  if (before.startTime && !deepEqual(startTime, before.startTime) && !spec?.suspend && !resumes)
    errors.invalid('status.startTime', startTime, 'field is immutable for unsuspended job once set');
  if (has(before, 'SuccessCriteriaMet') && !has(status, 'SuccessCriteriaMet'))
    refuse('cannot disable the SuccessCriteriaMet=True condition');
  if (has(before, 'Complete') && !has(before, 'SuccessCriteriaMet') && has(status, 'SuccessCriteriaMet'))
    refuse('cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions');
}
