/** Validates ReplicaSets, ReplicationControllers and Pod templates. Source: pkg/apis/apps/validation. */

import type { Pod } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../../api/object.ts';
import { labelSelector, type Selector, selectorFromSet } from '../../../api/selectors.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { PodTemplateSpec, ReplicaSet, ReplicationController } from '../../../api/types/apps-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Validation } from '../../resource.ts';
import { validateAnnotationsMatch, validatePodAnnotations } from '../annotations.ts';
import { validateAnnotations, validateLabels, validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { validatePodSpec } from '../pods/pod.ts';
import { workloadWarnings as warnings } from '../pods/template-warnings.ts';

export const replicaSet: Validation<ReplicaSet> = {
  validate: ({ metadata, spec = {} }) => validateReplicaSet(spec, validateMetadata(metadata)).causes,
  validateUpdate: ({ spec = {} }, { spec: old }) => {
    const errors = validateReplicaSet(spec, new ErrorList());
    errors.immutable('spec.selector', spec.selector, old?.selector);
    return errors.causes;
  },
  warnings,
};

export const replicationController: Validation<ReplicationController> = {
  validate: ({ metadata, spec = {} }) => validateController(spec, validateMetadata(metadata)).causes,
  validateUpdate: ({ spec = {} }) => validateController(spec, new ErrorList()).causes,
  warnings,
};

type Template = DeepReadonly<PodTemplateSpec>;
type Spec<T extends KubeObject & { spec?: object }> = NonNullable<DeepReadonly<T>['spec']>;

/** Validates a ReplicaSet's spec. Source: pkg/apis/apps/validation/validation.go `ValidateReplicaSetSpec`. */
function validateReplicaSet(spec: Spec<ReplicaSet>, errors: ErrorList): ErrorList {
  errors.notNegative('spec.replicas', spec.replicas);
  errors.notNegative('spec.minReadySeconds', spec.minReadySeconds);
  validateSelectorAndTemplate(spec, errors);
  return errors;
}

/**
 * Validates a ReplicationController's spec.
 * Source: pkg/apis/core/validation/validation.go `ValidateReplicationControllerSpec`.
 */
function validateController(spec: Spec<ReplicationController>, errors: ErrorList): ErrorList {
  const { selector = {}, template } = spec;
  errors.notNegative('spec.minReadySeconds', spec.minReadySeconds);
  const isEmpty = Object.keys(selector).length === 0;
  if (isEmpty) errors.required('spec.selector');
  errors.notNegative('spec.replicas', spec.replicas);
  if (template) validateReplicaTemplate(template, selectorFromSet(selector), 'ReplicationController', errors);
  else errors.required('spec.template');
  return errors;
}

/** Validates the selector and template of a ReplicaSet or a Deployment, which get the same messages. */
export function validateSelectorAndTemplate(
  { selector, template = {} }: Spec<ReplicaSet>,
  errors: ErrorList,
): void {
  const before = errors.causes.length;
  if (!selector) errors.required('spec.selector');
  else {
    validateSelector(selector, 'spec.selector', errors);
    if (errors.causes.length > before)
      return errors.invalid('spec.selector', selector, 'invalid label selector');
    if (labelSelector(selector).empty)
      errors.invalid('spec.selector', selector, 'empty selector is invalid for deployment');
  }
  validateReplicaTemplate(template, labelSelector(selector), 'ReplicaSet', errors);
}

function validateReplicaTemplate(
  template: Template,
  selector: Selector,
  kind: string,
  errors: ErrorList,
): void {
  validateSelectorMatches(selector, template, errors);
  errors.causes.push(...validateTemplate(template, 'spec.template'));
  validateRunsForever(template, kind, errors);
}

export function validateSelectorMatches(selector: Selector, { metadata }: Template, errors: ErrorList): void {
  const why = '`selector` does not match template `labels`';
  if (!selector.matches(metadata?.labels))
    errors.invalid('spec.template.metadata.labels', metadata?.labels, why);
}

/** Checks that the template's Pods always restart, and have no deadline. */
export function validateRunsForever({ spec }: Template, kind: string, errors: ErrorList): void {
  if (spec?.restartPolicy !== 'Always')
    errors.notSupported('spec.template.spec.restartPolicy', spec?.restartPolicy, ['Always']);
  if (spec?.activeDeadlineSeconds !== undefined) {
    const why = `activeDeadlineSeconds in ${kind} is not Supported`;
    errors.forbidden('spec.template.spec.activeDeadlineSeconds', why);
  }
}

/**
 * Validates the Pod template at the path `field`.
 * Source: pkg/apis/core/validation/validation.go `ValidatePodTemplateSpec`.
 */
export function validateTemplate(template: Template, field: string): ReasonCause[] {
  const errors = new ErrorList();
  const { metadata = {}, spec = { containers: [] } } = template;
  const { labels, annotations } = metadata;
  validateLabels('labels', labels, errors);
  validateAnnotations(annotations, errors, 'annotations');
  const pod = { metadata, spec, status: {} } as DeepReadonly<Pod>;
  validatePodAnnotations(pod, errors, 'annotations');
  validatePodSpec(spec, {}, errors);
  validateAnnotationsMatch(pod, errors);
  if (spec.ephemeralContainers?.length)
    errors.forbidden('spec.ephemeralContainers', 'ephemeral containers not allowed in pod template');
  return errors.causes.map((cause) => ({ ...cause, field: `${field}.${cause.field}` }));
}
