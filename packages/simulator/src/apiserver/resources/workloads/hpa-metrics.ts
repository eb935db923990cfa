/**
 * Formats the TARGETS column of `kubectl get hpa`, such as `cpu: 50%/80%`.
 * Source: pkg/printers/internalversion/printers.go `formatHPAMetrics`.
 */

import type {
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../../../api/generated/autoscaling-v2.ts';
import type { DeepReadonly } from '../../../api/object.ts';

const SHOWN_MAX = 2;

export function formatHpaMetrics(
  specs: DeepReadonly<MetricSpec[]>,
  statuses: DeepReadonly<MetricStatus[]>,
): string {
  if (specs.length === 0) return '<none>';
  const list = specs.map((spec, index) => formatMetric(spec, statuses[index]));
  const more = list.length - SHOWN_MAX;
  return list.slice(0, SHOWN_MAX).join(', ') + (more > 0 ? ` + ${more} more...` : '');
}

function formatMetric(
  spec: DeepReadonly<MetricSpec>,
  status: DeepReadonly<MetricStatus> | undefined,
): string {
  if (spec.external) return formatValueMetric(spec.external.target, status?.external?.current);
  if (spec.object) return formatValueMetric(spec.object.target, status?.object?.current);
  if (spec.pods)
    return `${status?.pods?.current.averageValue ?? '<unknown>'}/${spec.pods.target.averageValue}`;
  const resource = spec.resource ?? spec.containerResource;
  if (!resource) return '<unknown type>';
  const current = (status?.resource ?? status?.containerResource)?.current;
  const { averageValue, averageUtilization } = resource.target;
  if (averageValue !== undefined)
    return `${resource.name}: ${current?.averageValue ?? '<unknown>'}/${averageValue}`;
  return `${resource.name}: ${formatPercent(current?.averageUtilization, '<unknown>')}/${formatPercent(averageUtilization, '<auto>')}`;
}

const formatPercent = (value: number | undefined, none: string): string =>
  value === undefined ? none : `${value}%`;

function formatValueMetric(
  target: DeepReadonly<MetricTarget>,
  current: DeepReadonly<MetricValueStatus> | undefined,
): string {
  return target.averageValue === undefined
    ? `${current?.value ?? '<unknown>'}/${target.value}`
    : `${current?.averageValue ?? '<unknown>'}/${target.averageValue} (avg)`;
}
