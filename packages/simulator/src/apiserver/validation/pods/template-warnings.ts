/** Warnings about a workload's Pod template. Source: pkg/api/pod/warnings.go `GetWarningsForPodTemplate`. */

import type { JobSpec } from '../../../api/generated/batch-v1.ts';
import type { Pod } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import type { PodTemplateSpec } from '../../../api/types/apps-v1.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { podWarnings } from './pod-warnings.ts';

/** Returns the Pod warnings for a template, with their paths prefixed by `field`, such as `spec.template`. */
export const templateWarnings = (
  template: DeepReadonly<PodTemplateSpec> | undefined,
  field: string,
): readonly string[] =>
  podWarnings({
    spec: { containers: [] },
    ...template,
    metadata: { ...template?.metadata, name: 'template' },
  } as unknown as DeepReadonly<Pod>).map((text) =>
    text.replace(/^(?=metadata\.)|(?<=^| with | use )(?=spec\.)/g, `${field}.`),
  );

/** The warnings for a kind with a `spec.template`. The object's name is only checked on create. */
export const workloadWarnings = (
  { metadata, spec }: DeepReadonly<KubeObject & { spec?: { template?: PodTemplateSpec } }>,
  old?: unknown,
): readonly string[] => [
  ...(old ? [] : nameWarnings(metadata.name)),
  ...templateWarnings(spec?.template, 'spec.template'),
];

/** Returns the warnings for a Job's spec. `field` is its path, such as `spec.jobTemplate.spec`. */
export function jobWarnings(spec: DeepReadonly<JobSpec> | undefined, field: string): readonly string[] {
  const { completionMode, completions = 0, parallelism = 0 } = spec ?? {};
  const isHuge = completionMode === 'Indexed' && completions > 100_000 && parallelism > 10_000;
  const huge = `${field}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail`;
  return [...(isHuge ? [huge] : []), ...templateWarnings(spec?.template, `${field}.template`)];
}

/** Warns if a workload's name isn't a DNS label, because it becomes part of its Pods' hostnames. */
export function nameWarnings(name = ''): readonly string[] {
  const errors = dnsLabelErrors(name);
  if (errors.length === 0) return [];
  const why = 'this is used in Pod names and hostnames, which can result in surprising behavior';
  return [`metadata.name: ${why}; a DNS label is recommended: [${errors.join(' ')}]`];
}
