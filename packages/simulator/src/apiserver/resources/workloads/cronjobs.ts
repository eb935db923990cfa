import type { CronJob } from '../../../api/generated/batch-v1.ts';
import { age } from '../../../api/tables.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, selectorCell, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import {
  clearStatusAndInitGeneration,
  keepStatusAndUpdateGeneration,
  statusSubresource,
} from '../spec-and-status.ts';
import { defaultJobTemplate } from './jobs.ts';
import { formatContainers } from './workloads.ts';

/** Defines the CronJob resource. Source: pkg/registry/batch/cronjob, pkg/apis/batch/v1/defaults.go. */
export const cronJobs: Resource<CronJob> = {
  ...resourceNames('batch/v1', 'cronjobs'),
  defaults: (draft) => {
    draft.spec ??= { schedule: '', jobTemplate: {} };
    const { spec } = draft;
    spec.concurrencyPolicy ||= 'Allow';
    spec.suspend ??= false;
    spec.successfulJobsHistoryLimit ??= 3;
    spec.failedJobsHistoryLimit ??= 1;
    spec.jobTemplate ??= {};
    spec.jobTemplate.spec ??= { template: {} };
    defaultJobTemplate(spec.jobTemplate.spec);
  },
  prepareForCreate: clearStatusAndInitGeneration,
  prepareForUpdate: keepStatusAndUpdateGeneration,
  loadValidation: () => import('../../validation/workloads/cron-job.ts'),
  ...table<CronJob>(
    nameColumn,
    column('Schedule', ({ spec }) => spec?.schedule ?? ''),
    column('Timezone', ({ spec }) => spec?.timeZone ?? '<none>'),
    column('Suspend', ({ spec }) => formatSuspend(spec?.suspend), 'boolean'),
    column('Active', ({ status }) => status?.active?.length ?? 0, 'integer'),
    column('Last Schedule', ({ status }, now) =>
      status?.lastScheduleTime ? age(status.lastScheduleTime, now) : '<none>',
    ),
    ageColumn,
    wideColumn('Containers', ({ spec }) => formatContainers(spec?.jobTemplate.spec?.template, 'name')),
    wideColumn('Images', ({ spec }) => formatContainers(spec?.jobTemplate.spec?.template, 'image')),
    wideColumn('Selector', ({ spec }) => selectorCell(spec?.jobTemplate.spec?.selector)),
  ),
  subresources: statusSubresource(),
};

function formatSuspend(suspend: boolean | undefined): string {
  if (suspend === undefined) return '<unset>';
  return suspend ? 'True' : 'False';
}
