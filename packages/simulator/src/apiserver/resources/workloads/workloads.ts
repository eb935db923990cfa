/** Shared code for the kinds that manage replicated Pods. Source: pkg/registry/apps, pkg/apis/apps/validation. */

import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import type { PodTemplateSpec, ReplicaStatus } from '../../../api/types/apps-v1.ts';
import { defaultPodSpec } from '../../defaults/pod.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, type Column, column, nameColumn, wideColumn } from '../columns.ts';
import {
  clearStatusAndInitGeneration,
  keepStatusAndUpdateGeneration,
  statusSubresource,
} from '../spec-and-status.ts';
import { scaleSubresource, workloadScaling } from './scaling.ts';

interface Workload extends KubeObject {
  spec?: { replicas?: number; template?: PodTemplateSpec; selector?: unknown };
  status?: ReplicaStatus;
}

/** The create and update behavior of Deployments, ReplicaSets, StatefulSets and ReplicationControllers. */
export const workloadStrategy = {
  prepareForCreate: clearStatusAndInitGeneration,
  prepareForUpdate: keepStatusAndUpdateGeneration,
  subresources: { ...statusSubresource(), ...scaleSubresource(workloadScaling()) },
} satisfies Partial<Resource<Workload>>;

export function defaultWorkload(draft: Workload): void {
  draft.spec ??= {};
  draft.spec.replicas ??= 1;
  if (draft.spec.template) defaultTemplate(draft.spec.template);
}

export function defaultTemplate(template: PodTemplateSpec): void {
  template.metadata ??= {};
  template.spec ??= { containers: [] };
  template.spec.containers ??= [];
  defaultPodSpec(template.spec);
  // Drop this field, because its feature gate is off.
  delete template.spec.schedulingGroup;
}

/** Lists the names or the images of a template's containers. */
export const formatContainers = (
  template: DeepReadonly<PodTemplateSpec> | undefined,
  key: 'name' | 'image',
) => (template?.spec?.containers ?? []).map((container) => container[key]).join(',');

export const containerColumns: Column<{ spec?: { template?: PodTemplateSpec } }>[] = [
  wideColumn('Containers', ({ spec }) => formatContainers(spec?.template, 'name')),
  wideColumn('Images', ({ spec }) => formatContainers(spec?.template, 'image')),
];

/** The columns that ReplicaSets and ReplicationControllers share. */
export const replicaColumns: Column<Workload>[] = [
  nameColumn,
  column('Desired', ({ spec }) => spec?.replicas ?? 0, 'integer'),
  column('Current', ({ status }) => status?.replicas ?? 0, 'integer'),
  column('Ready', ({ status }) => status?.readyReplicas ?? 0, 'integer'),
  ageColumn,
  ...containerColumns,
];
