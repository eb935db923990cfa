/** Validates a Node. Source: pkg/apis/core/validation/validation.go `ValidateNode`, `ValidateNodeUpdate`. */

import { goQuote } from '../../api/encoding/go-quote.ts';
import type { Node, Taint } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../api/object.ts';
import type { ReasonCause } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { labelValueErrors, qualifiedNameErrors } from '../../api/validation/names.ts';
import { parseAnnotationList } from './annotated-lists.ts';
import { validateAvoidPods } from './avoid-pods.ts';
import {
  type Check,
  eachItem,
  requireOneOf,
  type Validate,
  type ValidateUpdate,
  type Warnings,
} from './checks.ts';
import { validateMetadata } from './metadata.ts';
import { cidrErrors } from './networking/ip-addresses.ts';
import { validateAmount } from './pods/resources.ts';
import { taintEffects } from './pods/tolerations.ts';

export const validate: Validate<Node> = (node) => {
  const errors = validateMetadata(node.metadata);
  validateTaints(node, errors);
  validateResources(node, errors);
  validateFeatures(node, errors);
  const { podCIDRs = [] } = node.spec ?? {};
  eachItem(podCIDRs, 'spec.podCIDRs', (range, at) => errors.allInvalid(at, range, cidrErrors(range)));
  const families = new Set(podCIDRs.map((range) => range.includes(':')));
  if (podCIDRs.length > 1 && (families.size < 2 || podCIDRs.length > 2))
    errors.invalid('spec.podCIDRs', podCIDRs, 'may specify no more than one CIDR for each IP family');
  return errors.causes;
};

/** An update must pass the checks for a new Node, and a few more. */
export const validateUpdate: ValidateUpdate<Node> = (node, old) => [
  ...validate(node),
  ...validateChange(node, old),
];

export const status = { validateUpdate: validateChange };

function validateChange(node: DeepReadonly<Node>, old: DeepReadonly<Node>): readonly ReasonCause[] {
  const errors = new ErrorList();
  validateResources(node, errors);
  validateFeatures(node, errors);
  const seen: string[] = [];
  eachItem(node.status?.addresses, 'status.addresses', ({ type, address }, at) => {
    const key = JSON.stringify([type, address]);
    if (seen.includes(key)) errors.duplicate(at, { Type: type, Address: address });
    seen.push(key);
  });
  const { podCIDRs, providerID } = old.spec ?? {};
  if (podCIDRs?.length && !deepEqual(node.spec?.podCIDRs, podCIDRs))
    errors.forbidden('spec.podCIDRs', 'node updates may not change podCIDR except from "" to valid');
  if (providerID && providerID !== node.spec?.providerID)
    errors.forbidden('spec.providerID', 'node updates may not change providerID except from "" to valid');
  validateTaints(node, errors);
  if (node.spec?.externalID !== old.spec?.externalID)
    errors.forbidden('spec.externalID', 'may not be updated');
  return errors.causes;
}

export const warnings: Warnings<Node> = ({ spec }) =>
  spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : [];

function validateResources({ status = {} }: DeepReadonly<Node>, errors: ErrorList): void {
  for (const part of ['capacity', 'allocatable'] as const)
    for (const [name, amount] of Object.entries(status[part] ?? {}))
      validateAmount(name, amount, `status.${part}.${name}`, errors);
}

const TAINTS = 'scheduler.alpha.kubernetes.io/taints';

function validateTaints({ metadata, spec }: DeepReadonly<Node>, errors: ErrorList): void {
  const annotated = parseAnnotationList<Taint>(metadata, TAINTS, 'Taint', 'metadata.annotations', errors);
  validateTaintList(annotated, `metadata.annotations.${TAINTS}`, errors);
  validateAvoidPods(metadata, errors);
  validateTaintList(spec?.taints ?? [], 'metadata.taints', errors);
}

const validateTaintList: Check<Taint[]> = (taints, path, errors) => {
  const seen = new Set<string>();
  eachItem(taints, path, ({ key = '', value = '', effect = '', timeAdded = null }, field) => {
    errors.allInvalid(`${field}.key`, key, qualifiedNameErrors(key));
    const messages = labelValueErrors(value);
    if (messages.length > 0) errors.invalid(`${field}.value`, value, messages.join(';'));
    requireOneOf(`${field}.effect`, effect, taintEffects, errors);
    const taintKey = `${effect} ${key}`;
    if (seen.has(taintKey)) {
      const taint = JSON.stringify({ Key: key, Value: value, Effect: effect, TimeAdded: timeAdded });
      const message = `Duplicate value: ${taint}: taints must be unique by key and effect pair`;
      errors.causes.push({ reason: 'FieldValueDuplicate', message, field });
    }
    seen.add(taintKey);
  });
};

function validateFeatures({ status }: DeepReadonly<Node>, errors: ErrorList): void {
  status?.declaredFeatures?.forEach((name, i, all) => {
    const [field, previous] = [`status.declaredFeatures[${i}]`, all[i - 1]];
    if (name === previous) errors.duplicate(field, name);
    else if (name < (previous ?? '')) errors.invalid(field, name, 'list must be sorted alphabetically');
    if (!/^[A-Z][a-zA-Z\d]*(\/[a-zA-Z][a-zA-Z\d]*)*$/.test(name))
      errors.invalid(
        field,
        name,
        `invalid feature name ${goQuote(name)}: must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes`,
      );
  });
}
