/**
 * Validates NodeAffinity's `addedAffinity`. Preferred terms with the weight 0 aren't checked.
 * Source: k8s.io/component-helpers/scheduling/corev1/nodeaffinity, 1.36.4.
 */
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../api/validation/names.ts';
import { validateValues } from '../../plugin-api/scheduling/node-affinity.ts';

interface Requirement {
  readonly key?: string;
  readonly operator?: string;
  readonly values?: readonly string[];
}

interface Term {
  readonly matchExpressions?: readonly Requirement[];
  readonly matchFields?: readonly Requirement[];
}

export interface AddedAffinity {
  readonly requiredDuringSchedulingIgnoredDuringExecution?: { readonly nodeSelectorTerms?: readonly Term[] };
  readonly preferredDuringSchedulingIgnoredDuringExecution?: readonly {
    readonly weight?: number;
    readonly preference?: Term;
  }[];
}

const operators = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'];
const fieldOperators = ['In', 'NotIn'];

export function validateAddedAffinity(affinity: AddedAffinity, path: string, errors: ErrorList): void {
  const required = affinity.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  for (const [index, term] of required.entries()) {
    const field = `${path}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${index}]`;
    validateTerm(term, field, errors);
  }
  const preferred = affinity.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [index, { weight = 0, preference = {} }] of preferred.entries()) {
    if (weight === 0) continue;
    validateTerm(preference, `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}]`, errors);
  }
}

function validateTerm(term: Term, path: string, errors: ErrorList): void {
  const { matchExpressions = [], matchFields = [] } = term;
  for (const [index, requirement] of matchExpressions.entries())
    validateExpression(requirement, `${path}.matchExpressions[${index}]`, errors);
  for (const [index, { operator = '', values }] of matchFields.entries()) {
    const field = `${path}.matchFields[${index}]`;
    if (!fieldOperators.includes(operator))
      errors.notSupported(`${field}.operator`, operator, fieldOperators);
    else if (values?.length !== 1) errors.invalid(`${field}.values`, values, 'must have one element');
  }
}

function validateExpression(expression: Requirement, path: string, errors: ErrorList): void {
  const { key = '', operator = '', values } = expression;
  if (!operators.includes(operator)) return errors.notSupported(`${path}.operator`, operator, operators);
  errors.allInvalid(`${path}.key`, key, qualifiedNameErrors(key));
  const count = values?.length ?? 0;
  const field = `${path}.values`;
  if (operator === 'In' || operator === 'NotIn') {
    if (count === 0) errors.invalid(field, values, "for 'in', 'notin' operators, values set can't be empty");
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    if (count > 0) errors.invalid(field, values, 'values set must be empty for exists and does not exist');
  } else if (count !== 1) {
    errors.invalid(field, values, "for 'Gt', 'Lt' operators, exactly one value is required");
  }
  validateValues(expression, field, errors);
}
