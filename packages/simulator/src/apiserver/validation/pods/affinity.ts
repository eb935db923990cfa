/** Validates a Pod's affinity. Source: pkg/apis/core/validation/validation.go `validateAffinity`. */

import type {
  Affinity,
  LabelSelector,
  NodeSelector,
  NodeSelectorTerm,
  PodAffinityTerm,
} from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import {
  dnsLabelErrors,
  dnsSubdomainErrors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../../api/validation/names.ts';
import { type Check, eachItem } from '../checks.ts';
import { validateLabels } from '../metadata.ts';

export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
export const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';

export function validateAffinity(affinity: DeepReadonly<Affinity> | undefined, errors: ErrorList): void {
  const { nodeAffinity } = affinity ?? {};
  const nodeField = 'spec.affinity.nodeAffinity';
  const required = nodeAffinity?.[REQUIRED];
  if (required) validateNodeSelector(required, `${nodeField}.${REQUIRED}`, errors);
  eachItem(nodeAffinity?.[PREFERRED], `${nodeField}.${PREFERRED}`, ({ weight, preference }, field) => {
    validateWeight(weight, field, errors);
    // Label values aren't validated in preferred terms.
    validateNodeTerm(preference, `${field}.preference`, errors, false);
  });
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const field = `spec.affinity.${kind}`;
    eachItem(affinity?.[kind]?.[REQUIRED], `${field}.${REQUIRED}`, (term, at) =>
      validatePodTerm(term, at, errors),
    );
    eachItem(affinity?.[kind]?.[PREFERRED], `${field}.${PREFERRED}`, ({ weight, podAffinityTerm }, at) => {
      validateWeight(weight, at, errors);
      validatePodTerm(podAffinityTerm, `${at}.podAffinityTerm`, errors);
    });
  }
}

const validateWeight: Check<number> = (weight, field, errors) => {
  if (!(weight >= 1 && weight <= 100))
    errors.invalid(`${field}.weight`, weight, 'must be in the range 1-100');
};

export function validateNodeSelector(
  { nodeSelectorTerms: terms = [] }: DeepReadonly<NodeSelector>,
  field: string,
  errors: ErrorList,
): void {
  const at = `${field}.nodeSelectorTerms`;
  if (terms.length === 0) errors.required(at, 'must have at least one node selector term');
  eachItem(terms, at, (term, path) => validateNodeTerm(term, path, errors, true));
}

function validateNodeTerm(
  term: DeepReadonly<NodeSelectorTerm> | undefined,
  field: string,
  errors: ErrorList,
  checksValues: boolean,
): void {
  eachItem(term?.matchExpressions, `${field}.matchExpressions`, ({ key = '', operator, values = [] }, at) => {
    if (operator !== 'Gt' && operator !== 'Lt') validateOperator(operator, values, at, errors);
    else if (values.length !== 1)
      errors.required(`${at}.values`, "must be specified single value when `operator` is 'Lt' or 'Gt'");
    validateKeyAndValues(key, checksValues ? values : [], at, errors);
  });
  eachItem(term?.matchFields, `${field}.matchFields`, ({ key = '', operator, values = [] }, at) => {
    if (operator !== 'In' && operator !== 'NotIn')
      errors.invalid(`${at}.operator`, operator, 'not a valid selector operator');
    else if (values.length !== 1) {
      const why = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
      errors.required(`${at}.values`, why);
    }
    if (key !== 'metadata.name') errors.invalid(`${at}.key`, key, 'not a valid field selector key');
    else
      eachItem(values, `${at}.values`, (value, path) =>
        errors.allInvalid(path, value, dnsSubdomainErrors(value)),
      );
  });
}

const validatePodTerm: Check<PodAffinityTerm | undefined> = (term, field, errors) => {
  const { topologyKey = '', labelSelector, namespaceSelector, namespaces, matchLabelKeys } = term ?? {};
  validateSelector(labelSelector, `${field}.labelSelector`, errors);
  validateSelector(namespaceSelector, `${field}.namespaceSelector`, errors);
  for (const namespace of namespaces ?? [])
    errors.allInvalid(`${field}.namespace`, namespace, dnsLabelErrors(namespace));
  validateLabelKeys(field, matchLabelKeys, term?.mismatchLabelKeys, labelSelector, errors);
  if (!topologyKey) errors.required(`${field}.topologyKey`, 'can not be empty');
  errors.allInvalid(`${field}.topologyKey`, topologyKey, qualifiedNameErrors(topologyKey));
};

/** Validates matchLabelKeys and mismatchLabelKeys. Source: `ValidateMatchLabelKeysAndMismatchLabelKeys`. */
export function validateLabelKeys(
  field: string,
  matching: readonly string[] = [],
  mismatching: readonly string[] = [],
  selector: DeepReadonly<LabelSelector> | undefined,
  errors: ErrorList,
): void {
  for (const [name, keys] of Object.entries({ matchLabelKeys: matching, mismatchLabelKeys: mismatching })) {
    if (keys.length > 0 && !selector)
      errors.forbidden(`${field}.${name}`, 'must not be specified when labelSelector is not set');
    else
      eachItem(keys, `${field}.${name}`, (key, at) => errors.allInvalid(at, key, qualifiedNameErrors(key)));
  }
  const selected = new Set(Object.keys(selector?.matchLabels ?? {}));
  for (const { key = '' } of selector?.matchExpressions ?? []) {
    const index = matching.lastIndexOf(key);
    if (index >= 0 && selected.has(key))
      errors.invalid(`${field}[${index}]`, key, 'exists in both matchLabelKeys and labelSelector');
    selected.add(key);
  }
  eachItem(matching, `${field}.matchLabelKeys`, (key, at) => {
    if (mismatching.includes(key))
      errors.invalid(at, key, 'exists in both matchLabelKeys and mismatchLabelKeys');
  });
}

export const validateSelector: Check<LabelSelector | undefined> = (selector, field, errors) => {
  validateLabels(`${field}.matchLabels`, selector?.matchLabels, errors);
  eachItem(selector?.matchExpressions, `${field}.matchExpressions`, (requirement, at) => {
    const { key = '', operator, values = [] } = requirement;
    validateOperator(operator, values, at, errors);
    validateKeyAndValues(key, values, at, errors);
  });
};

/** Validates the operators that node selectors and label selectors have in common. */
function validateOperator(
  operator: string | undefined,
  values: readonly string[],
  at: string,
  errors: ErrorList,
): void {
  if (operator === 'In' || operator === 'NotIn') {
    if (values.length === 0)
      errors.required(`${at}.values`, "must be specified when `operator` is 'In' or 'NotIn'");
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (values.length > 0)
      errors.forbidden(`${at}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
  } else errors.invalid(`${at}.operator`, operator, 'not a valid selector operator');
}

function validateKeyAndValues(key: string, values: readonly string[], at: string, errors: ErrorList): void {
  errors.allInvalid(`${at}.key`, key, qualifiedNameErrors(key));
  eachItem(values, `${at}.values`, (value, path) => errors.allInvalid(path, value, labelValueErrors(value)));
}
