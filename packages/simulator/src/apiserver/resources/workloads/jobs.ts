import type { Job, JobSpec } from '../../../api/generated/batch-v1.ts';
import { type DeepReadonly, deepCopy } from '../../../api/object.ts';
import { sortedRecord } from '../../../api/sorted-keys.ts';
import { humanDuration } from '../../../api/tables.ts';
import { EPOCH_SECONDS, type Micros, parseRfc3339 } from '../../../sim/time.ts';
import type { Resource } from '../../resource.ts';
import { metadataInOrder } from '../../storage/metadata.ts';
import { ageColumn, column, nameColumn, selectorCell, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { keepStatusAndUpdateGeneration, statusSubresource } from '../spec-and-status.ts';
import { containerColumns, defaultTemplate } from './workloads.ts';

/** The default backoffLimit of a Job with backoffLimitPerIndex, so that only the per-index limit applies. */
const BACKOFF_LIMIT_MAX = 2_147_483_647;

/** Defines the Job resource. Source: pkg/registry/batch/job, pkg/apis/batch/v1/defaults.go. */
export const jobs: Resource<Job> = {
  ...resourceNames('batch/v1', 'jobs'),
  defaults: (draft) => {
    draft.spec ??= { template: {} };
    const { spec } = draft;
    defaultJobTemplate(spec);
    if (spec.completions === undefined && spec.parallelism === undefined) spec.completions = 1;
    spec.parallelism ??= 1;
    spec.backoffLimit ??= spec.backoffLimitPerIndex === undefined ? 6 : BACKOFF_LIMIT_MAX;
    spec.completionMode ??= 'NonIndexed';
    spec.suspend ??= false;
    spec.podReplacementPolicy ??= spec.podFailurePolicy ? 'Failed' : 'TerminatingOrFailed';
    spec.manualSelector ??= false;
    inheritTemplateLabels(draft);
  },
  prepareForCreate: (draft, _now, _warn, { metadata, spec }) => {
    draft.metadata.generation = 1;
    draft.status = {};
    if (draft.spec && !draft.spec.manualSelector) generateSelector(draft, draft.spec);
    // In the real server, a Job that inherited its template's labels shares one map with the template, so the
    // Job gets the generated labels too.
    if (metadata.labels && metadata.labels === spec?.template.metadata?.labels)
      draft.metadata.labels = { ...draft.metadata.labels, ...draft.spec?.template.metadata?.labels };
  },
  asRead: (job) => {
    const draft = deepCopy<Job>(job);
    inheritTemplateLabels(draft);
    draft.metadata = metadataInOrder(draft.metadata);
    return draft;
  },
  asCreated: (job) => {
    const draft = deepCopy<Job>(job);
    const names = Object.keys(draft.metadata.labels ?? {});
    if (names.every((name) => /^(batch\.kubernetes\.io\/)?(job-name|controller-uid)$/.test(name)))
      delete draft.metadata.labels;
    return draft;
  },
  prepareForUpdate: keepStatusAndUpdateGeneration,
  orphansByDefault:
    'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning',
  loadValidation: () => import('../../validation/workloads/job.ts'),
  fieldNames: ['status.successful'],
  fields: ({ status }) => ({ 'status.successful': String(status?.succeeded ?? 0) }),
  ...table<Job>(
    nameColumn,
    column('Status', statusOf),
    column('Completions', formatCompletions),
    column('Duration', formatJobDuration),
    ageColumn,
    ...containerColumns,
    wideColumn('Selector', ({ spec }) => selectorCell(spec?.selector)),
  ),
  subresources: statusSubresource({
    loadValidation: () => import('../../validation/workloads/job-status.ts'),
  }),
};

/** Gives a Job without labels its Pod template's labels, as the same object rather than a copy. */
function inheritTemplateLabels({ metadata, spec }: Job): void {
  const { labels } = spec?.template.metadata ?? {};
  if (labels && Object.keys(metadata.labels ?? {}).length === 0) metadata.labels = labels;
}

/** Fills in the defaults that a Job shares with a CronJob's template. */
export function defaultJobTemplate(spec: JobSpec): void {
  spec.template ??= {};
  defaultTemplate(spec.template);
  for (const { onPodConditions } of spec.podFailurePolicy?.rules ?? [])
    for (const pattern of onPodConditions ?? []) pattern.status ||= 'True';
}

/** Adds the Job's uid to its Pod labels and its selector, so that the Job only selects its own Pods. */
function generateSelector({ metadata: { name = '', uid = '' } }: Job, spec: JobSpec): void {
  spec.template.metadata ??= {};
  spec.template.metadata.labels = sortedRecord({
    'job-name': name,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'batch.kubernetes.io/controller-uid': uid,
    ...spec.template.metadata.labels,
  });
  spec.selector ??= {};
  spec.selector.matchLabels = sortedRecord({
    'batch.kubernetes.io/controller-uid': uid,
    ...spec.selector.matchLabels,
  });
}

function statusOf({ metadata, status }: DeepReadonly<Job>): string {
  const has = (type: string): boolean =>
    status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') === true;
  if (has('Complete')) return 'Complete';
  if (has('Failed')) return 'Failed';
  if (metadata.deletionTimestamp) return 'Terminating';
  return ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(has) ?? 'Running';
}

function formatCompletions({ spec, status }: DeepReadonly<Job>): string {
  const succeeded = status?.succeeded ?? 0;
  if (spec?.completions !== undefined) return `${succeeded}/${spec.completions}`;
  const parallelism = spec?.parallelism ?? 0;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function formatJobDuration({ status }: DeepReadonly<Job>, now: Micros): string {
  const start = status?.startTime ? parseRfc3339(status.startTime) : undefined;
  if (start === undefined) return '';
  const end = status?.completionTime ? parseRfc3339(status.completionTime) : undefined;
  return humanDuration((end ?? EPOCH_SECONDS + Math.floor(now / 1_000_000)) - start);
}
