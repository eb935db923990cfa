/**
 * Converts to and from autoscaling/v1, which keeps all metrics except CPU utilization as JSON in annotations.
 * Source: pkg/apis/autoscaling/v1/conversion.go.
 */

import { jsonIfValid } from '../../../api/encoding/json-if-valid.ts';
import type * as v1 from '../../../api/generated/autoscaling-v1.ts';
import type {
  HorizontalPodAutoscaler,
  MetricSpec,
  MetricTarget,
} from '../../../api/generated/autoscaling-v2.ts';
import { type DeepReadonly, deepCopy } from '../../../api/object.ts';

export type HorizontalPodAutoscalerV1 = v1.HorizontalPodAutoscaler;

/** The target CPU utilization of an autoscaler without metrics. */
export const DEFAULT_CPU_PERCENT = 80;

export const HPA_ANNOTATION_PREFIX = 'autoscaling.alpha.kubernetes.io/';

type Json = Record<string, unknown>;

const emptySpec = (): NonNullable<HorizontalPodAutoscaler['spec'] & HorizontalPodAutoscalerV1['spec']> => ({
  scaleTargetRef: { kind: '', name: '' },
  maxReplicas: 0,
});

const isCpuUse = ({ resource }: DeepReadonly<MetricSpec>): boolean =>
  resource?.name === 'cpu' && resource.target.averageUtilization !== undefined;

export function toVersion1(object: DeepReadonly<HorizontalPodAutoscaler>): HorizontalPodAutoscalerV1 {
  const { metadata, spec, status } = deepCopy<HorizontalPodAutoscaler>(object);
  const { metrics = [], behavior, ...commonSpec } = spec ?? emptySpec();
  const { currentMetrics, conditions, ...counts } = status ?? { desiredReplicas: 0 };
  const cpu = metrics.find(isCpuUse)?.resource?.target.averageUtilization;
  const currentCpu = currentMetrics?.find(({ resource }) => resource?.name === 'cpu')?.resource?.current;
  const others = metrics.filter((metric) => !isCpuUse(metric));
  const v2OnlyFields: Json = {
    ...(behavior && { behavior }),
    ...(conditions?.length && { conditions }),
    ...(currentMetrics?.length && { 'current-metrics': currentMetrics.map(metricStatusToV1) }),
    ...(others.length > 0 && { metrics: others.map(metricToV1) }),
  };
  if (Object.keys(v2OnlyFields).length > 0) {
    metadata.annotations = { ...metadata.annotations };
    for (const [name, value] of Object.entries(v2OnlyFields))
      metadata.annotations[HPA_ANNOTATION_PREFIX + name] = JSON.stringify(value);
  }
  return {
    kind: 'HorizontalPodAutoscaler',
    apiVersion: 'autoscaling/v1',
    metadata,
    spec: { ...commonSpec, ...(cpu !== undefined && { targetCPUUtilizationPercentage: cpu }) },
    status: {
      currentReplicas: 0,
      ...counts,
      ...(currentCpu?.averageUtilization !== undefined && {
        currentCPUUtilizationPercentage: currentCpu.averageUtilization,
      }),
    },
  };
}

export function fromVersion1(object: DeepReadonly<HorizontalPodAutoscalerV1>): HorizontalPodAutoscaler {
  const { metadata, spec, status } = deepCopy<HorizontalPodAutoscalerV1>(object);
  const { targetCPUUtilizationPercentage: cpu, ...commonSpec } = spec ?? emptySpec();
  const v1Status = status ?? { currentReplicas: 0, desiredReplicas: 0 };
  const { currentCPUUtilizationPercentage: used, currentReplicas, ...counts } = v1Status;
  const extractAnnotation = (name: string): unknown => {
    const text = metadata.annotations?.[HPA_ANNOTATION_PREFIX + name];
    if (text === undefined) return undefined;
    delete metadata.annotations?.[HPA_ANNOTATION_PREFIX + name];
    // As in Kubernetes, an annotation that isn't valid JSON is ignored.
    return jsonIfValid(text);
  };
  const [behavior, conditions, currentMetrics, others] = [
    ...['behavior', 'conditions', 'current-metrics', 'metrics'].map(extractAnnotation),
  ] as [Json | undefined, ...(Json[] | undefined)[]];
  if (metadata.annotations && Object.keys(metadata.annotations).length === 0) delete metadata.annotations;
  const metrics = (others ?? []).map(metricToV2);
  if (cpu !== undefined || metrics.length === 0) metrics.push(cpuMetric(cpu ?? DEFAULT_CPU_PERCENT));
  return {
    kind: 'HorizontalPodAutoscaler',
    apiVersion: 'autoscaling/v2',
    metadata,
    spec: { ...commonSpec, metrics, ...(behavior && { behavior }) },
    status: {
      ...(currentReplicas && { currentReplicas }),
      ...counts,
      ...(used !== undefined && {
        currentMetrics: [
          { type: 'Resource', resource: { name: 'cpu', current: { averageUtilization: used } } },
        ],
      }),
      ...(currentMetrics && { currentMetrics: currentMetrics.map(metricStatusToV2) }),
      ...(conditions && { conditions }),
    },
  } as unknown as HorizontalPodAutoscaler;
}

export const cpuMetric = (averageUtilization: number): MetricSpec => ({
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
});

/** The field that holds the details of each type of metric. */
const sources = ['object', 'pods', 'resource', 'containerResource', 'external'] as const;

const omitUndefined = (json: Json): Json =>
  Object.fromEntries(Object.entries(json).filter(([, value]) => value !== undefined));

function metricToV1(metric: MetricSpec): Json {
  const source = sources.find((name) => metric[name]);
  if (!source) return { type: metric.type };
  const details = metric[source] as unknown as Json & { target: MetricTarget; metric?: Json };
  const { target, metric: measured, describedObject, ...rest } = details;
  const { value, averageValue, averageUtilization } = target;
  const v1Fields: Json =
    source === 'object'
      ? { target: describedObject, targetValue: value ?? '0', averageValue }
      : source === 'external'
        ? { targetValue: value, targetAverageValue: averageValue }
        : { targetAverageUtilization: averageUtilization, targetAverageValue: averageValue };
  const selector = source === 'external' ? 'metricSelector' : 'selector';
  const names = measured ? { metricName: measured.name, [selector]: measured.selector } : {};
  return { type: metric.type, [source]: omitUndefined({ ...rest, ...names, ...v1Fields }) };
}

/** Converts the v1 fields that identify a metric and its object into v2's `metric` and `describedObject`. */
function identityToV2({ target, metricName, selector, metricSelector, ...rest }: Json): Json {
  const metric = omitUndefined({ name: metricName, selector: selector ?? metricSelector });
  return { ...rest, describedObject: target, ...(metricName !== undefined && { metric }) };
}

function metricToV2(metric: Json): MetricSpec {
  const source = sources.find((name) => metric[name]);
  if (!source) return metric as unknown as MetricSpec;
  const { targetValue, averageValue, ...rest } = metric[source] as Json;
  const { targetAverageValue = averageValue, targetAverageUtilization, ...identity } = rest;
  const type =
    targetAverageUtilization !== undefined ? 'Utilization' : targetAverageValue ? 'AverageValue' : 'Value';
  const value = type === 'Value' ? targetValue : undefined;
  return {
    type: metric.type,
    [source]: omitUndefined({
      ...identityToV2(identity),
      target: omitUndefined({
        type,
        value,
        averageValue: targetAverageValue,
        averageUtilization: targetAverageUtilization,
      }),
    }),
  } as unknown as MetricSpec;
}

function metricStatusToV1(status: object): Json {
  const json = status as Json;
  const source = sources.find((name) => json[name]);
  if (!source) return json;
  const { current, metric, describedObject, ...rest } = json[source] as Json & {
    current: Json;
    metric?: Json;
  };
  const selector = source === 'external' ? 'metricSelector' : 'selector';
  const names = metric ? { metricName: metric.name, [selector]: metric.selector } : {};
  const { value, averageValue, averageUtilization } = current;
  const v1Fields =
    source === 'object'
      ? { target: describedObject, currentValue: value ?? '0', averageValue }
      : source === 'external'
        ? { currentValue: value ?? '0', currentAverageValue: averageValue }
        : { currentAverageUtilization: averageUtilization, currentAverageValue: averageValue ?? '0' };
  return { type: json.type, [source]: omitUndefined({ ...rest, ...names, ...v1Fields }) };
}

function metricStatusToV2(status: Json): Json {
  const source = sources.find((name) => status[name]);
  if (!source) return status;
  const { currentValue, averageValue, ...rest } = status[source] as Json;
  const { currentAverageValue = averageValue, currentAverageUtilization, ...identity } = rest;
  return {
    type: status.type,
    [source]: omitUndefined({
      ...identityToV2(identity),
      current: omitUndefined({
        value: currentValue,
        averageValue: currentAverageValue,
        averageUtilization: currentAverageUtilization,
      }),
    }),
  };
}
