/** `kubectl describe hpa`. Source: k8s.io/kubectl/pkg/describe/describe.go, `describeHorizontalPodAutoscalerV2`. */

import type {
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../../api/generated/autoscaling-v2.ts';
import { formatLongTime } from './describe-object.ts';
import type { ObjectDescription } from './describer.ts';

export function describeAutoscaler(description: ObjectDescription): void {
  const { text } = description;
  const { metadata, spec, status } = description.object as HorizontalPodAutoscaler;
  const { metrics = [], minReplicas, maxReplicas = 0, behavior } = spec ?? {};
  const target = spec?.scaleTargetRef ?? { kind: '', name: '' };
  description.writeHeader();
  description.line('CreationTimestamp', formatLongTime(metadata.creationTimestamp));
  description.line('Reference', `${target.kind}/${target.name}`);
  description.line('Metrics', '( current / target )');
  for (const [index, metric] of metrics.entries())
    text.line(1, metricText(metric, status?.currentMetrics?.[index]));
  description.line('Min replicas', minReplicas ?? '<unset>');
  description.line('Max replicas', maxReplicas);
  if (behavior) {
    text.line(0, 'Behavior:');
    writeScalingRules(description, 'Scale Up', behavior.scaleUp);
    writeScalingRules(description, 'Scale Down', behavior.scaleDown);
  }
  const { currentReplicas = 0, desiredReplicas = 0, conditions = [] } = status ?? {};
  description.line(`${target.kind} pods`, `${currentReplicas} current / ${desiredReplicas} desired`);
  if (conditions.length > 0) {
    text.line(0, 'Conditions:');
    const rows = conditions.map((one) => [one.type, one.status, one.reason ?? '', one.message ?? '']);
    text.table(1, ['Type', 'Status', 'Reason', 'Message'], rows);
  }
}

/** Formats a metric's current and target values, such as `resource cpu on pods: 10m / 50m`. */
function metricText(metric: MetricSpec, status: MetricStatus | undefined): string {
  const { resource, containerResource, pods, object, external } = metric;
  if (resource)
    return `resource ${resource.name} on pods${usageText(resource.target, status?.resource?.current)}`;
  if (containerResource) {
    const { name, container, target } = containerResource;
    return `resource ${name} of container "${container}" on pods${usageText(target, status?.containerResource?.current)}`;
  }
  if (pods) {
    const current = status?.pods?.current.averageValue ?? '<unknown>';
    return `"${pods.metric.name}" on pods:\t${current} / ${pods.target.averageValue}`;
  }
  if (object) {
    const { kind, name } = object.describedObject;
    return `"${object.metric.name}" on ${kind}/${name} ${valueText(object.target, status?.object?.current)}`;
  }
  if (external) return `"${external.metric.name}" ${valueText(external.target, status?.external?.current)}`;
  return `<unknown metric type "${metric.type}">`;
}

function usageText(target: MetricTarget, current?: MetricValueStatus): string {
  if (target.averageValue !== undefined)
    return `:\t${current?.averageValue ?? '<unknown>'} / ${target.averageValue}`;
  const used =
    current?.averageUtilization === undefined
      ? '<unknown>'
      : `${current.averageUtilization}% (${current.averageValue})`;
  const wanted = target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`;
  return `  (as a percentage of request):\t${used} / ${wanted}`;
}

const valueText = (target: MetricTarget, current?: MetricValueStatus): string =>
  target.averageValue === undefined
    ? `(target value):\t${current?.value ?? '<unknown>'} / ${target.value}`
    : `(target average value):\t${current?.averageValue ?? '<unknown>'} / ${target.averageValue}`;

function writeScalingRules(
  { text }: ObjectDescription,
  direction: string,
  rules: HPAScalingRules | undefined,
): void {
  if (!rules) return;
  const { stabilizationWindowSeconds: window, policies = [], selectPolicy = 'Max' } = rules;
  text.line(1, `${direction}:`);
  if (window !== undefined) text.line(2, `Stabilization Window: ${window} seconds`);
  if (policies.length === 0) return;
  text.line(2, `Select Policy: ${selectPolicy}`);
  text.line(2, 'Policies:');
  for (const { type, value, periodSeconds } of policies)
    text.line(3, `- Type: ${type}\tValue: ${value}\tPeriod: ${periodSeconds} seconds`);
}
