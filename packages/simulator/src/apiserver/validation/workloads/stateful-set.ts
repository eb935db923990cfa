/** Validates a StatefulSet. Source: pkg/apis/apps/validation `ValidateStatefulSet`. */

import type { PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { labelSelector } from '../../../api/selectors.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { StatefulSet } from '../../../api/types/apps-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import type { Validate, ValidateUpdate, Warnings } from '../checks.ts';
import { validateAnnotations, validateLabels, validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { templateWarnings } from '../pods/template-warnings.ts';
import { validateClaimSpec } from '../storage/persistent-volume-claim.ts';
import { validateRunsForever, validateSelectorMatches, validateTemplate } from './workload.ts';

type Spec = NonNullable<DeepReadonly<StatefulSet>['spec']>;

const strategies = ['RollingUpdate', 'OnDelete'];
const retentions = ['Retain', 'Delete'];
/** The fields that an update may change. */
const changeable = [
  'replicas',
  'ordinals',
  'template',
  'updateStrategy',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
  'minReadySeconds',
] as const;

export const validate: Validate<StatefulSet> = ({ metadata, spec = {} }) => {
  const errors = validateMetadata(metadata, dnsLabelErrors);
  validateSpec(spec, errors, true);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<StatefulSet> = ({ spec = {} }, { spec: old = {} }) => {
  const errors = new ErrorList();
  validateSpec(spec, errors, false);
  const fixed = (all: Spec): unknown =>
    Object.fromEntries(Object.entries(all).filter(([name]) => !changeable.includes(name as never)));
  if (!semanticEqual(fixed(spec), fixed(old))) {
    const names = `${changeable.slice(0, -1).map(quoted).join(', ')} and ${quoted('minReadySeconds')}`;
    errors.forbidden('spec', `updates to statefulset spec for fields other than ${names} are forbidden`);
  }
  return errors.causes;
};

const quoted = (name: string): string => `'${name}'`;

/**
 * Validates the spec. The claim templates and `serviceName` can't change, so they're only checked if `isNew`.
 */
function validateSpec(spec: Spec, errors: ErrorList, isNew: boolean): void {
  const { podManagementPolicy = '', volumeClaimTemplates = [], serviceName, selector, template = {} } = spec;
  if (!['OrderedReady', 'Parallel'].includes(podManagementPolicy))
    errors.invalid('spec.podManagementPolicy', podManagementPolicy, "must be 'OrderedReady' or 'Parallel'");
  validateStrategy(spec.updateStrategy, errors);
  for (const [name, policy] of Object.entries(spec.persistentVolumeClaimRetentionPolicy ?? {}))
    errors.oneOf(`spec.persistentVolumeClaimRetentionPolicy.${name}`, policy, retentions);
  if (isNew)
    for (const [index, claim] of volumeClaimTemplates.entries())
      validateClaimSpec(claim.spec ?? {}, `spec.volumeClaimTemplates[${index}].spec`, errors);
  errors.notNegative('spec.replicas', spec.replicas);
  errors.notNegative('spec.minReadySeconds', spec.minReadySeconds);
  errors.notNegative('spec.ordinals.start', spec.ordinals?.start);
  if (isNew && serviceName) errors.allInvalid('spec.serviceName', serviceName, dnsLabelErrors(serviceName));
  const before = errors.causes.length;
  let isSelectorInvalid = false;
  if (!selector) errors.required('spec.selector');
  else {
    validateSelector(selector, 'spec.selector', errors);
    isSelectorInvalid = errors.causes.length > before;
    if (Object.values(selector).every((part) => Object.keys(part ?? {}).length === 0))
      errors.invalid('spec.selector', selector, 'empty selector is invalid for statefulset');
  }
  const { labels, annotations } = template.metadata ?? {};
  if (selector && isSelectorInvalid) return errors.invalid('spec.selector', selector, '');
  validateSelectorMatches(labelSelector(selector), template, errors);
  const podSpec = withClaims(spec, template.spec ?? { containers: [] });
  errors.causes.push(...validateTemplate({ ...template, spec: podSpec }, 'spec.template'));
  validateLabels('spec.template.labels', labels, errors);
  validateAnnotations(annotations, errors, 'spec.template.annotations');
  validateRunsForever(template, 'StatefulSet', errors);
}

/**
 * Returns the Pod spec with a volume for each claim template, as the controller will create it. Drops
 * `hostname` and `subdomain`, which the controller overwrites.
 */
function withClaims(
  { volumeClaimTemplates = [] }: Spec,
  template: DeepReadonly<PodSpec>,
): DeepReadonly<PodSpec> {
  const { hostname: _, subdomain: __, volumes = [], ...spec } = template;
  const names = [...new Set(volumeClaimTemplates.map(({ metadata }) => metadata.name ?? ''))];
  const claims = names.map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = volumes.filter(({ name }) => !names.includes(name));
  return { ...spec, ...(claims.length + others.length > 0 && { volumes: [...claims, ...others] }) };
}

/** Formats a strategy for an error message, which uses the field names of the Go struct. */
function toGoUpdateStrategy({ type = '', rollingUpdate }: NonNullable<Spec['updateStrategy']> = {}): object {
  const { partition = 0, maxUnavailable = null } = rollingUpdate ?? {};
  return {
    Type: type,
    RollingUpdate: rollingUpdate ? { Partition: partition, MaxUnavailable: maxUnavailable } : null,
  };
}

function validateStrategy(strategy: Spec['updateStrategy'], errors: ErrorList): void {
  const field = 'spec.updateStrategy';
  const { type = '', rollingUpdate } = strategy ?? {};
  if (!strategies.includes(type))
    return errors.invalid(
      field,
      toGoUpdateStrategy(strategy),
      `must be ${strategies.map(quoted).join(' or ')}`,
    );
  if (!rollingUpdate) return;
  if (type === 'OnDelete') {
    const why = "only allowed for updateStrategy 'RollingUpdate'";
    return errors.invalid(`${field}.rollingUpdate`, rollingUpdate, why);
  }
  errors.notNegative(`${field}.rollingUpdate.partition`, rollingUpdate.partition);
}

export const warnings: Warnings<StatefulSet> = ({ spec }) => [
  ...templateWarnings(spec?.template, 'spec.template'),
  ...((spec?.revisionHistoryLimit ?? 0) < 0
    ? [
        'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
      ]
    : []),
];
