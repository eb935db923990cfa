/** Validates a HorizontalPodAutoscaler. Source: pkg/apis/autoscaling/validation. */

import type {
  CrossVersionObjectReference,
  HorizontalPodAutoscaler,
  HPAScalingRules,
  MetricIdentifier,
  MetricSpec,
  MetricTarget,
} from '../../../api/generated/autoscaling-v2.ts';
import type { DeepReadonly, Quantity } from '../../../api/object.ts';
import { quantityMillis } from '../../../api/quantities.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, pathSegmentErrors } from '../../../api/validation/names.ts';
import { type Check, eachItem, requireName, type Validate, type ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateContainerResourceName } from '../pods/resources.ts';

const STABILIZATION_SECONDS_MAX = 3_600;
const PERIOD_SECONDS_MAX = 1_800;

type Spec = NonNullable<DeepReadonly<HorizontalPodAutoscaler>['spec']>;

export const validate: Validate<HorizontalPodAutoscaler> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  validateSpec(spec, undefined, errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<HorizontalPodAutoscaler> = ({ spec }, old) => {
  const errors = new ErrorList();
  validateSpec(spec, old.spec, errors);
  return errors.causes;
};

function validateSpec(
  spec: Spec = { scaleTargetRef: { kind: '', name: '' }, maxReplicas: 0 },
  old: Spec | undefined,
  errors: ErrorList,
): void {
  const { minReplicas, maxReplicas = 0, scaleTargetRef: target, metrics = [], behavior } = spec;
  if (minReplicas !== undefined && minReplicas < 1)
    errors.invalid('spec.minReplicas', minReplicas, 'must be greater than or equal to 1');
  if (maxReplicas === 0) errors.required('spec.maxReplicas', 'must be set and greater than 0');
  else if (maxReplicas < 0)
    errors.invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to 1');
  if (minReplicas !== undefined && maxReplicas < minReplicas)
    errors.invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`');
  const { scaleTargetRef: oldTarget } = old ?? {};
  const isSameKind = oldTarget?.kind === target.kind && oldTarget.apiVersion === target.apiVersion;
  const needsGroup = !isSameKind && target.kind !== 'ReplicationController';
  validateReference(target, 'spec.scaleTargetRef', needsGroup, errors);
  eachItem(metrics, 'spec.metrics', (metric, at) => validateMetric(metric, at, errors));
  for (const direction of ['scaleUp', 'scaleDown'] as const) {
    const rules = behavior?.[direction];
    if (rules) validateRules(rules, `spec.behavior.${direction}`, errors);
  }
  if (minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External'))
    errors.forbidden(
      'spec.metrics',
      'must specify at least one Object or External metric to support scaling to zero replicas',
    );
}

function validateReference(
  { kind, name, apiVersion = '' }: DeepReadonly<CrossVersionObjectReference>,
  field: string,
  needsGroup: boolean,
  errors: ErrorList,
): void {
  for (const [part, text] of Object.entries({ kind, name }))
    requireName(`${field}.${part}`, text, pathSegmentErrors, errors);
  if (apiVersion.split('/').length > 2)
    errors.invalid(`${field}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`);
  else if (needsGroup && !apiVersion.includes('/'))
    errors.invalid(`${field}.apiVersion`, apiVersion, 'apiVersion must specify API group');
}

/** The field for each type of metric, in the order in which they're checked. */
const sources = {
  object: 'Object',
  external: 'External',
  pods: 'Pods',
  resource: 'Resource',
  containerResource: 'ContainerResource',
} as const;
type Source = keyof typeof sources;
const types = Object.values(sources).sort();

const validateMetric: Check<MetricSpec> = (metric, field, errors) => {
  const { type } = metric;
  if (!type) errors.required(`${field}.type`, 'must specify a metric source type');
  const expected = (Object.keys(sources) as Source[]).find((source) => sources[source] === type);
  if (!expected) errors.notSupported(`${field}.type`, type ?? '', types);
  const present = (Object.keys(sources) as Source[]).filter((source) => metric[source]);
  const [first] = present;
  if (first) validateSource(first, metric[first] as AnySource, `${field}.${first}`, errors);
  if (!expected) errors.notSupported(`${field}.type`, type ?? '', types);
  else if (!metric[expected])
    errors.required(`${field}.${expected}`, 'must populate information for the given metric source');
  if (present.length === 1) return;
  for (const source of present)
    if (source !== expected)
      errors.forbidden(`${field}.${source}`, 'must populate the given metric source only');
};

interface AnySource {
  readonly describedObject?: DeepReadonly<CrossVersionObjectReference>;
  readonly metric?: DeepReadonly<MetricIdentifier>;
  readonly name?: string;
  readonly container?: string;
  readonly target?: DeepReadonly<MetricTarget>;
}

function validateSource(source: Source, details: AnySource, field: string, errors: ErrorList): void {
  const { describedObject = { kind: '', name: '' }, metric = { name: '' }, name, container } = details;
  const target = details.target ?? { type: '' };
  const isResource = source === 'resource' || source === 'containerResource';
  if (source === 'object') validateReference(describedObject, `${field}.describedObject`, false, errors);
  if (isResource) {
    if (!name) errors.required(`${field}.name`, 'must specify a resource name');
    else if (source === 'containerResource') validateContainerResourceName(name, `${field}.name`, errors);
    if (source === 'containerResource') {
      if (!container) errors.required(`${field}.container`, 'must specify a container');
      else errors.allInvalid(`${field}.container`, container, dnsLabelErrors(container));
    }
  } else {
    if (!metric.name) errors.required(`${field}.metric.name`, 'must specify a metric name');
    else errors.allInvalid(`${field}.metric.name`, metric.name, pathSegmentErrors(metric.name));
  }
  validateTarget(target, `${field}.target`, errors);
  const { value, averageValue, averageUtilization } = target;
  const at = `${field}.target`;
  if (isResource) {
    if (averageUtilization === undefined && averageValue === undefined)
      errors.required(
        `${at}.averageUtilization`,
        'must set either a target raw value or a target utilization',
      );
    if (averageUtilization !== undefined && averageValue !== undefined)
      errors.forbidden(`${at}.averageValue`, 'may not set both a target raw value and a target utilization');
  } else if (source === 'pods') {
    if (averageValue === undefined)
      errors.required(`${at}.averageValue`, 'must specify a positive target averageValue');
  } else if (value === undefined && averageValue === undefined) {
    const what = source === 'object' ? 'value or averageValue' : 'value for metric or a per-pod target';
    errors.required(`${at}.averageValue`, `must set either a target ${what}`);
  } else if (source === 'external' && value !== undefined && averageValue !== undefined)
    errors.forbidden(`${at}.value`, 'may not set both a target value for metric and a per-pod target');
}

function validateTarget(
  { type, value, averageValue, averageUtilization }: DeepReadonly<MetricTarget>,
  field: string,
  errors: ErrorList,
): void {
  if (!type) errors.required(`${field}.type`, 'must specify a metric target type');
  if (!['Utilization', 'Value', 'AverageValue'].includes(type))
    errors.invalid(`${field}.type`, type, 'must be either Utilization, Value, or AverageValue');
  const isPositive = (quantity: Quantity): boolean => quantityMillis(quantity) > 0;
  if (value !== undefined && !isPositive(value)) errors.invalid(`${field}.value`, value, 'must be positive');
  if (averageValue !== undefined && !isPositive(averageValue))
    errors.invalid(`${field}.averageValue`, averageValue, 'must be positive');
  if (averageUtilization !== undefined && averageUtilization < 1)
    errors.invalid(`${field}.averageUtilization`, averageUtilization, 'must be greater than 0');
}

const validateRules: Check<HPAScalingRules> = (rules, field, errors) => {
  const { stabilizationWindowSeconds: window, selectPolicy, policies = [], tolerance } = rules;
  const refuse = (why: string): void => errors.invalid(`${field}.stabilizationWindowSeconds`, window, why);
  if (window !== undefined && window < 0) refuse('must be greater than or equal to zero');
  if (window !== undefined && window > STABILIZATION_SECONDS_MAX)
    refuse(`must be less than or equal to ${STABILIZATION_SECONDS_MAX}`);
  errors.oneOf(`${field}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']);
  if (policies.length === 0) errors.required(`${field}.policies`, 'must specify at least one Policy');
  eachItem(policies, `${field}.policies`, ({ type, value, periodSeconds }, at) => {
    errors.oneOf(`${at}.type`, type ?? '', ['Percent', 'Pods']);
    if (!(value > 0)) errors.invalid(`${at}.value`, value, 'must be greater than zero');
    if (!(periodSeconds > 0))
      errors.invalid(`${at}.periodSeconds`, periodSeconds, 'must be greater than zero');
    if (periodSeconds > PERIOD_SECONDS_MAX) {
      const why = `must be less than or equal to ${PERIOD_SECONDS_MAX}`;
      errors.invalid(`${at}.periodSeconds`, periodSeconds, why);
    }
  });
  if (tolerance !== undefined && quantityMillis(tolerance) < 0)
    errors.invalid(`${field}.tolerance`, tolerance, 'must be greater than or equal to 0');
};
