/** Validates a CronJob. Source: pkg/apis/batch/validation `ValidateCronJobCreate`, `ValidateCronJobUpdate`. */

import { parseCronSchedule } from '../../../api/cron-schedule.ts';
import type { CronJob } from '../../../api/generated/batch-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { timeZoneNamed } from '../../../api/time-zones.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Validate, ValidateUpdate, Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { jobWarnings, nameWarnings } from '../pods/template-warnings.ts';
import { validateJobFields } from './job-spec.ts';

/** The longest CronJob name. Its Jobs' names add 11 characters, and can't exceed 63. */
const NAME_CHARACTERS_MAX = 52;

export const validate: Validate<CronJob> = (cronJob) => {
  const errors = validateMetadata(cronJob.metadata);
  validateSpec(cronJob, undefined, errors);
  const { name = '' } = cronJob.metadata;
  if (name.length > NAME_CHARACTERS_MAX)
    errors.invalid('metadata.name', name, `must be no more than ${NAME_CHARACTERS_MAX} characters`);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<CronJob> = (cronJob, old) => {
  const errors = new ErrorList();
  validateSpec(cronJob, old, errors);
  return errors.causes;
};

function validateSpec(
  { spec }: DeepReadonly<CronJob>,
  old: DeepReadonly<CronJob> | undefined,
  errors: ErrorList,
): void {
  const { schedule = '', timeZone, concurrencyPolicy, jobTemplate } = spec ?? {};
  if (schedule === '') errors.required('spec.schedule');
  else validateSchedule(schedule, timeZone, old?.spec?.schedule.includes('TZ') === true, errors);
  errors.notNegative('spec.startingDeadlineSeconds', spec?.startingDeadlineSeconds);
  if (timeZone !== undefined && timeZone !== old?.spec?.timeZone) validateTimeZone(timeZone, errors);
  errors.oneOf('spec.concurrencyPolicy', concurrencyPolicy, ['Allow', 'Forbid', 'Replace']);
  const job = jobTemplate?.spec ?? { template: {} };
  validateJobFields(job, 'spec.jobTemplate.spec', errors);
  if (job.selector)
    errors.invalid('spec.jobTemplate.spec.selector', job.selector, '`selector` will be auto-generated');
  if (job.manualSelector)
    errors.notSupported('spec.jobTemplate.spec.manualSelector', true as never, ['nil', 'false']);
  errors.notNegative('spec.successfulJobsHistoryLimit', spec?.successfulJobsHistoryLimit);
  errors.notNegative('spec.failedJobsHistoryLimit', spec?.failedJobsHistoryLimit);
}

function validateSchedule(
  schedule: string,
  timeZone: string | undefined,
  allowsZone: boolean,
  errors: ErrorList,
): void {
  try {
    parseCronSchedule(schedule);
  } catch (error) {
    errors.invalid('spec.schedule', schedule, (error as Error).message);
  }
  if (!schedule.includes('TZ')) return;
  if (!allowsZone) {
    const why = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead';
    errors.invalid('spec.schedule', schedule, why);
  } else if (timeZone !== undefined)
    errors.invalid('spec.schedule', schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule');
}

function validateTimeZone(timeZone: string, errors: ErrorList): void {
  const refuse = (why: string): void => errors.invalid('spec.timeZone', timeZone, why);
  if (timeZone === '') return refuse('timeZone must be nil or non-empty string');
  if (timeZone.toLowerCase() === 'local')
    refuse('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  if (timeZone !== 'Local' && !timeZoneNamed(timeZone)) refuse(`unknown time zone ${timeZone}`);
}

export const warnings: Warnings<CronJob> = ({ metadata, spec }, old) => [
  ...(old ? [] : nameWarnings(metadata.name)),
  ...jobWarnings(spec?.jobTemplate.spec, 'spec.jobTemplate.spec'),
];
