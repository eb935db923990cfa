/** `kubectl describe` for Jobs and CronJobs. Source: k8s.io/kubectl/pkg/describe/describe.go. */

import type { CronJob, Job, JobSpec } from '../../api/generated/batch-v1.ts';
import { selectorText } from '../../api/selector-text.ts';
import { humanDuration } from '../../api/tables.ts';
import { parseRfc3339 } from '../../sim/time.ts';
import { writePodTemplate } from './describe-containers.ts';
import { formatLongTime } from './describe-object.ts';
import { formatOptionalBool, type ObjectDescription } from './describer.ts';

/** The length after which the list of completed indexes is truncated. */
const INDEXES_CHARS_MAX = 50;

export function describeJob(description: ObjectDescription): void {
  const { spec, status = {} } = description.object as Job;
  description.writeName();
  description.line('Selector', selectorText(spec?.selector));
  description.writeLabelsAndAnnotations();
  description.writeController();
  description.text.fields(0, {
    Parallelism: spec?.parallelism,
    Completions: spec?.completions ?? '<unset>',
    'Completion Mode': spec?.completionMode,
    Suspend: spec?.suspend,
    'Backoff Limit': spec?.backoffLimit,
    'TTL Seconds After Finished': spec?.ttlSecondsAfterFinished,
  });
  const { startTime, completionTime } = status;
  if (startTime) description.line('Start Time', formatLongTime(startTime));
  if (completionTime) description.line('Completed At', formatLongTime(completionTime));
  if (startTime && completionTime) {
    const seconds = (parseRfc3339(completionTime) ?? 0) - (parseRfc3339(startTime) ?? 0);
    description.line('Duration', humanDuration(seconds));
  }
  if (spec?.activeDeadlineSeconds !== undefined)
    description.line('Active Deadline Seconds', `${spec.activeDeadlineSeconds}s`);
  const { active = 0, ready, succeeded = 0, failed = 0 } = status;
  const readyOnes = ready === undefined ? '' : ` (${ready} Ready)`;
  description.line(
    'Pods Statuses',
    `${active} Active${readyOnes} / ${succeeded} Succeeded / ${failed} Failed`,
  );
  if (spec?.completionMode === 'Indexed')
    description.line('Completed Indexes', truncateIndexes(status.completedIndexes ?? ''));
  writePodTemplate(description.text, spec?.template ?? {});
}

/** Cuts a long list at the first comma after the limit. */
function truncateIndexes(indexes: string): string {
  const comma = indexes.indexOf(',', INDEXES_CHARS_MAX);
  return comma < 0 ? indexes || '<none>' : `${indexes.slice(0, comma + 1)}...`;
}

export function describeCronJob(description: ObjectDescription): void {
  const { spec, status } = description.object as CronJob;
  const orUnset = (value: unknown, unit = ''): string =>
    value === undefined ? '<unset>' : `${value}${unit}`;
  description.writeHeader();
  description.line('Schedule', spec?.schedule);
  description.line('Concurrency Policy', spec?.concurrencyPolicy ?? '');
  description.line('Suspend', formatOptionalBool(spec?.suspend));
  description.line('Time Zone', orUnset(spec?.timeZone));
  description.line('Successful Job History Limit', orUnset(spec?.successfulJobsHistoryLimit));
  description.line('Failed Job History Limit', orUnset(spec?.failedJobsHistoryLimit));
  description.line('Starting Deadline Seconds', orUnset(spec?.startingDeadlineSeconds, 's'));
  writeJobTemplate(description, spec?.jobTemplate.spec);
  description.line(
    'Last Schedule Time',
    status?.lastScheduleTime ? formatLongTime(status.lastScheduleTime) : '<unset>',
  );
  description.line('Active Jobs', (status?.active ?? []).map(({ name }) => name).join(', ') || '<none>');
}

function writeJobTemplate(description: ObjectDescription, spec: JobSpec | undefined): void {
  description.line('Selector', spec?.selector ? selectorText(spec.selector) : '<unset>');
  description.line('Parallelism', spec?.parallelism ?? '<unset>');
  description.line('Completions', spec?.completions ?? '<unset>');
  if (spec?.activeDeadlineSeconds !== undefined)
    description.line('Active Deadline Seconds', `${spec.activeDeadlineSeconds}s`);
  writePodTemplate(description.text, spec?.template ?? {});
}
