/** Validates a Job. Source: pkg/apis/batch/validation `ValidateJob`, `ValidateJobUpdate`; pkg/registry/batch/job. */

import type { Job, JobSpec } from '../../../api/generated/batch-v1.ts';
import type { PodSpec } from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { labelSelector } from '../../../api/selectors.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { withGoNames } from '../../decoding/go-names.ts';
import { goStruct } from '../../decoding/go-struct.ts';
import type { Validate, ValidateUpdate, Warnings } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { jobWarnings, nameWarnings } from '../pods/template-warnings.ts';
import { validateJobFields } from './job-spec.ts';
import { validateSelectorMatches } from './workload.ts';

type Spec = DeepReadonly<JobSpec>;

const labels = {
  uid: ['controller-uid', 'batch.kubernetes.io/controller-uid'],
  name: ['job-name', 'batch.kubernetes.io/job-name'],
} as const;

export const validate: Validate<Job> = (job) => {
  const { metadata, spec = { template: {} } } = job;
  // If the Job inherited its template's labels, skip them here. They're validated with the template.
  const { labels: jobLabels, ...others } = metadata;
  const errors = validateMetadata(jobLabels?.[labels.uid[0]] === metadata.uid ? others : metadata);
  if (!spec.manualSelector && spec.selector) validateGeneratedSelector(job, spec, errors);
  validateSpec(spec, errors);
  const { name = '' } = metadata;
  const last = `${name}-${(spec.completions ?? 0) - 1}`;
  if (spec.completionMode === 'Indexed' && spec.completions && dnsLabelErrors(last).length > 0)
    errors.invalid('metadata.name', name, `will not able to create pod with invalid DNS label: ${last}`);
  return errors.causes;
};

function validateSpec(spec: Spec, errors: ErrorList): void {
  validateJobFields(spec, 'spec', errors);
  const { selector, template } = spec;
  if (!selector) errors.required('spec.selector');
  const before = errors.causes.length;
  validateSelector(selector, 'spec.selector', errors);
  if (errors.causes.length === before) validateSelectorMatches(labelSelector(selector), template, errors);
}

/** Checks that the template still has the generated labels, which identify the Job's Pods. */
function validateGeneratedSelector({ metadata }: DeepReadonly<Job>, spec: Spec, errors: ErrorList): void {
  const templateLabels = spec.template.metadata?.labels ?? {};
  const expected: Record<string, string> = {};
  for (const [from, keys] of Object.entries(labels)) {
    for (const key of keys) expected[key] = metadata[from as keyof typeof labels] ?? '';
  }
  for (const key of [labels.uid[0], labels.name[0], labels.uid[1], labels.name[1]]) {
    const field = 'spec.template.metadata.labels';
    if (templateLabels[key] === undefined) errors.required(`${field}[${key}]`, `must be '${expected[key]}'`);
    else if (templateLabels[key] !== expected[key])
      errors.invalid(`${field}[${key}]`, templateLabels, `must be '${expected[key]}'`);
  }
  const inSelector = new ErrorList();
  validateSelector(spec.selector, 'spec.selector', inSelector);
  if (spec.selector && inSelector.causes.length === 0 && !labelSelector(spec.selector).matches(expected))
    errors.invalid('spec.selector', spec.selector, '`selector` not auto-generated');
}

const immutable = [
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const;

const structs: Readonly<Record<string, string>> = {
  podFailurePolicy: 'batch.PodFailurePolicy',
  successPolicy: 'batch.SuccessPolicy',
};

export const validateUpdate: ValidateUpdate<Job> = (job, old) => {
  const errors = new ErrorList();
  const [spec, oldSpec] = [job.spec ?? { template: {} }, old.spec ?? { template: {} }];
  validateSpec(spec, errors);
  validateCompletions(spec, oldSpec, errors);
  errors.immutable('spec.selector', spec.selector, oldSpec.selector);
  validateTemplateUpdate(job, old, errors);
  for (const field of immutable) {
    const type = structs[field];
    const [now, then] = [spec, oldSpec].map((each) => (type ? withGoNames(type, each[field]) : each[field]));
    errors.immutable(`spec.${field}`, now, then);
  }
  return [...validate(job), ...errors.causes];
};

function validateCompletions(spec: Spec, old: Spec, errors: ErrorList): void {
  const { completions, parallelism } = spec;
  if (spec.completionMode !== 'Indexed')
    return errors.immutable('spec.completions', completions, old.completions);
  if (completions === undefined || completions === old.completions || completions === parallelism) return;
  errors.invalid('spec.completions', completions, 'can only be modified in tandem with spec.parallelism');
}

/** Rejects template changes, except to the metadata, scheduling fields and resources of a suspended Job. */
function validateTemplateUpdate(job: DeepReadonly<Job>, old: DeepReadonly<Job>, errors: ErrorList): void {
  const { startTime, active = 0, conditions = [] } = old.status ?? {};
  const isSuspended = conditions.some(({ type, status }) => type === 'Suspended' && status === 'True');
  const isPartlyMutable = old.spec?.suspend === true && (!startTime || isSuspended) && active === 0;
  const [template = {}, oldTemplate = {}] = [job.spec?.template, old.spec?.template];
  const why = 'field is immutable';
  if (isPartlyMutable) {
    if (!deepEqual(immutableFieldsOf(template.spec), immutableFieldsOf(oldTemplate.spec)))
      errors.invalid('spec.template.spec', goStruct('PodSpec', template.spec), why);
  } else if (!deepEqual(template, oldTemplate)) {
    const shown = { ...template.metadata, Spec: goStruct('PodSpec', template.spec) };
    errors.invalid('spec.template', shown, why);
  }
}

/** The fields of a template's spec that can't change even while the Job is suspended. */
function immutableFieldsOf(spec: DeepReadonly<PodSpec> = { containers: [] }): unknown {
  const { nodeSelector: _, tolerations: __, schedulingGates: ___, affinity, ...fixed } = spec;
  const { nodeAffinity: ____, ...others } = affinity ?? {};
  const withoutResources = (containers: DeepReadonly<PodSpec['containers']> = []): unknown[] =>
    containers.map(({ resources: _____, ...container }) => container);
  const { containers, initContainers, ...rest } = fixed;
  return [rest, others, withoutResources(containers), withoutResources(initContainers)];
}

export const warnings: Warnings<Job> = ({ metadata, spec }, old) => [
  ...(old ? [] : nameWarnings(metadata.name)),
  ...jobWarnings(spec, 'spec'),
];
