/** Validates the container fields that few Pods set. Source: pkg/apis/core/validation/validation.go `validateContainers`. */

import type { Container, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { type Check, eachItem, requireUnique } from '../checks.ts';
import { validateLifecycle, validateProbes } from './probes.ts';
import { validateResources } from './resources.ts';

const restartPolicies = ['Always', 'Never', 'OnFailure'];
const RULES_MAX = 20;
const EXIT_CODES_MAX = 255;

export function validateContainerResources(
  { resources }: DeepReadonly<Container>,
  field: string,
  spec: DeepReadonly<PodSpec>,
  errors: ErrorList,
): void {
  const claimNames = new Set(spec.resourceClaims?.map((claim) => claim.name));
  validateResources(resources ?? {}, `${field}.resources`, claimNames, errors);
}

export const validateRestart: Check<Container> = (container, field, errors) => {
  const { restartPolicy } = container;
  const rules = container.restartPolicyRules ?? [];
  requireRestartPolicyForRules(container, field, errors);
  errors.oneOf(`${field}.restartPolicy`, restartPolicy, restartPolicies);
  if (rules.length > RULES_MAX) errors.tooMany(`${field}.restartPolicyRules`, rules.length, RULES_MAX);
  eachItem(rules, `${field}.restartPolicyRules`, ({ action = '', exitCodes }, at) => {
    errors.oneOf(`${at}.action`, action, ['Restart', 'RestartAllContainers']);
    if (!exitCodes) errors.required(`${at}.exitCodes`, 'must be specified');
    else {
      const { operator = '', values = [] } = exitCodes;
      errors.oneOf(`${at}.exitCodes.operator`, operator, ['In', 'NotIn']);
      if (values.length > EXIT_CODES_MAX)
        errors.tooMany(`${at}.exitCodes.values`, values.length, EXIT_CODES_MAX);
    }
  });
};

export const requireRestartPolicyForRules: Check<Container> = (
  { restartPolicy, restartPolicyRules },
  field,
  errors,
) => {
  if (restartPolicy === undefined && restartPolicyRules?.length)
    errors.required(`${field}.restartPolicy`, 'must specify restartPolicy when restart rules are used');
};

/** Validates a container's lifecycle hooks and probes. */
export function validateLifecycleAndProbes(
  container: DeepReadonly<Container>,
  field: string,
  spec: DeepReadonly<PodSpec>,
  errors: ErrorList,
): void {
  const { lifecycle } = container;
  if (lifecycle) validateLifecycle(lifecycle, `${field}.lifecycle`, spec, errors);
  validateProbes(container, field, errors);
}

const notForEphemeral = [
  'ports',
  'resources',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
] as const;

/** Validates a Pod's ephemeral containers. Source: `validateEphemeralContainers`. */
export function validateEphemeral(
  spec: DeepReadonly<PodSpec>,
  otherContainerNames: ReadonlySet<string>,
  errors: ErrorList,
  validateCommon: (container: DeepReadonly<Container>, field: string) => void,
): void {
  const names = new Set(otherContainerNames);
  eachItem(spec.ephemeralContainers, 'spec.ephemeralContainers', (container, field) => {
    validateCommon(container as DeepReadonly<Container>, field);
    const { image = '' } = container;
    if (image !== image.trim())
      errors.invalid(`${field}.image`, image, 'must not have leading or trailing whitespace');
    requireUnique(`${field}.name`, container.name, names, errors);
    const target = container.targetContainerName;
    if (target && !otherContainerNames.has(target)) errors.notFound(`${field}.targetContainerName`, target);
    const why = 'cannot be set for an Ephemeral Container';
    for (const part of notForEphemeral) {
      const value = container[part];
      // `resources` is always present, so it only counts as set if it isn't empty.
      if (value && (part !== 'resources' || Object.keys(value).length > 0))
        errors.forbidden(`${field}.${part}`, why);
    }
    eachItem(container.volumeMounts, `${field}.volumeMounts`, ({ subPath, subPathExpr }, at) => {
      if (subPath) errors.forbidden(`${at}.subPath`, why);
      if (subPathExpr) errors.forbidden(`${at}.subPathExpr`, why);
    });
  });
}
