import type { HorizontalPodAutoscaler, HPAScalingRules } from '../../../api/generated/autoscaling-v2.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { keepStatus, statusSubresource } from '../spec-and-status.ts';
import { formatHpaMetrics } from './hpa-metrics.ts';
import {
  cpuMetric,
  DEFAULT_CPU_PERCENT,
  fromVersion1,
  type HorizontalPodAutoscalerV1,
  HPA_ANNOTATION_PREFIX,
  toVersion1,
} from './hpa-version-1.ts';

const hundredPercent = { type: 'Percent', value: 100, periodSeconds: 15 };

/**
 * Defines the HorizontalPodAutoscaler resource.
 * Source: pkg/registry/autoscaling/horizontalpodautoscaler, pkg/apis/autoscaling/v2/defaults.go.
 */
export const horizontalPodAutoscalers: Resource<HorizontalPodAutoscaler> = {
  ...resourceNames('autoscaling/v2', 'horizontalpodautoscalers'),
  versions,
  defaults: ({ spec }) => {
    if (!spec) return;
    spec.minReplicas ??= 1;
    if (!spec.metrics?.length) spec.metrics = [cpuMetric(DEFAULT_CPU_PERCENT)];
    if (!spec.behavior) return;
    const { scaleUp, scaleDown } = spec.behavior;
    const up = [{ type: 'Pods', value: 4, periodSeconds: 15 }, hundredPercent];
    spec.behavior = {
      scaleUp: { stabilizationWindowSeconds: 0, ...withRuleDefaults(scaleUp, up) },
      scaleDown: withRuleDefaults(scaleDown, [hundredPercent]),
    };
  },
  prepareForCreate: (draft) => {
    draft.status = { desiredReplicas: 0 };
  },
  prepareForUpdate: keepStatus,
  loadValidation: () => import('../../validation/workloads/horizontal-pod-autoscaler.ts'),
  ...table<HorizontalPodAutoscaler>(
    nameColumn,
    column('Reference', ({ spec }) => `${spec?.scaleTargetRef.kind}/${spec?.scaleTargetRef.name}`),
    column('Targets', ({ spec, status }) =>
      formatHpaMetrics(spec?.metrics ?? [], status?.currentMetrics ?? []),
    ),
    column('MinPods', ({ spec }) => String(spec?.minReplicas ?? '<unset>')),
    column('MaxPods', ({ spec }) => spec?.maxReplicas ?? 0),
    column('Replicas', ({ status }) => status?.currentReplicas ?? 0),
    ageColumn,
  ),
  subresources: statusSubresource(),
};

/** Serves the stored v2 autoscalers as autoscaling/v1, whose only metric field is CPU utilization. */
export const horizontalPodAutoscalersV1: Resource<HorizontalPodAutoscalerV1> = {
  ...resourceNames('autoscaling/v1', 'horizontalpodautoscalers'),
  versions,
  defaults: ({ metadata, spec }) => {
    if (!spec) return;
    spec.minReplicas ??= 1;
    if (!metadata.annotations?.[`${HPA_ANNOTATION_PREFIX}metrics`])
      spec.targetCPUUtilizationPercentage ??= DEFAULT_CPU_PERCENT;
  },
  prepareForCreate: (draft) => {
    draft.status = { currentReplicas: 0, desiredReplicas: 0 };
  },
  prepareForUpdate: keepStatus,
  loadValidation: async () => {
    const { validate, validateUpdate } = await import(
      '../../validation/workloads/horizontal-pod-autoscaler.ts'
    );
    return {
      validate: (object) => validate(fromVersion1(object)),
      validateUpdate: (object, old) => validateUpdate(fromVersion1(object), fromVersion1(old)),
    };
  },
  columns: horizontalPodAutoscalers.columns ?? [],
  cells: (object, now) => horizontalPodAutoscalers.cells?.(fromVersion1(object), now) ?? [],
  subresources: statusSubresource(),
  storedAs: {
    resource: horizontalPodAutoscalers as Resource,
    toStorage: fromVersion1,
    fromStorage: (stored) => toVersion1(stored as HorizontalPodAutoscaler),
  },
};

function versions(): readonly Resource[] {
  return [horizontalPodAutoscalers, horizontalPodAutoscalersV1];
}

function withRuleDefaults(
  rules: HPAScalingRules | undefined,
  policies: HPAScalingRules['policies'],
): HPAScalingRules {
  return { selectPolicy: 'Max', ...(policies && { policies }), ...rules };
}
