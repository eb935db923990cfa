/** Node selectors and node affinity. Source: k8s.io/component-helpers/scheduling/corev1/nodeaffinity. */

import type { NodeSelector, NodeSelectorRequirement, NodeSelectorTerm } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { requirementMatches } from '../../api/selectors.ts';
import { causesText } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { labelValueErrors } from '../../api/validation/names.ts';
import type { NodeInfo } from './node-info.ts';
import type { ReadonlyPod } from './readonly-pod.ts';

/** The parts of a node that a selector can match. */
type Selected = Pick<NodeInfo, 'name' | 'labels'>;

/** Whether the node matches the Pod's `nodeSelector` and its required node affinity. */
export function matchesRequiredNodeAffinity(pod: ReadonlyPod, node: Selected): boolean {
  const { nodeSelector, affinity } = pod.spec;
  for (const key in nodeSelector) if (node.labels[key] !== nodeSelector[key]) return false;
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return !required || matchesNodeSelector(required, node);
}

/** Whether a node matches at least one of the terms. A selector without terms doesn't match any node. */
export const matchesNodeSelector = (selector: DeepReadonly<NodeSelector>, node: Selected): boolean =>
  selector.nodeSelectorTerms?.some((term) => matchesNodeSelectorTerm(term, node)) ?? false;

/** Whether a node matches all expressions and fields of a term. An empty term doesn't match any node. */
export function matchesNodeSelectorTerm(term: DeepReadonly<NodeSelectorTerm>, node: Selected): boolean {
  const { matchExpressions = [], matchFields = [] } = term;
  if (matchExpressions.length === 0 && matchFields.length === 0) return false;
  return (
    matchExpressions.every((requirement) => meets(node.labels[requirement.key], requirement)) &&
    matchFields.every((field) => meets(field.key === 'metadata.name' ? node.name : undefined, field))
  );
}

/**
 * Says why the scheduler can't parse the Pod's preferred node affinity, or returns undefined if it can. The API server
 * accepts any values there, such as `16Gi` where `Gt` needs an integer.
 */
export function preferredNodeAffinityError(pod: ReadonlyPod): string | undefined {
  const errors = new ErrorList();
  const terms = pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const [term, { preference }] of terms.entries())
    for (const [index, expression] of preference?.matchExpressions?.entries() ?? [])
      validateValues(expression, `[${term}].matchExpressions[${index}].values`, errors);
  return errors.causes.length > 0 ? causesText(errors.causes) : undefined;
}

/** Checks each value of an expression. Source: k8s.io/apimachinery/pkg/labels, `NewRequirement`. */
export function validateValues(
  { key = '', operator, values = [] }: DeepReadonly<{ key?: string; operator?: string; values?: string[] }>,
  path: string,
  errors: ErrorList,
): void {
  for (const [index, value] of values.entries()) {
    const field = `${path}[${index}]`;
    if ((operator === 'Gt' || operator === 'Lt') && parseInt64(value) === undefined)
      errors.invalid(field, value, "for 'Gt', 'Lt' operators, the value must be an integer");
    const reasons = labelValueErrors(value).join('; ');
    if (reasons) errors.invalid(`${field}[${key}]`, value, reasons);
  }
}

const labelOperators = ['In', 'NotIn', 'Exists', 'DoesNotExist'];

function meets(value: string | undefined, requirement: DeepReadonly<NodeSelectorRequirement>): boolean {
  const { operator, values = [] } = requirement;
  if (operator === 'Gt' || operator === 'Lt') return compares(operator, value, values);
  return labelOperators.includes(operator) && requirementMatches(value, operator, values);
}

/** Compares both sides as 64-bit integers. If either isn't an integer, the requirement doesn't match. */
function compares(operator: 'Gt' | 'Lt', value: string | undefined, values: readonly string[]): boolean {
  const bound = values.length === 1 ? parseInt64(values[0]) : undefined;
  const number = parseInt64(value);
  if (bound === undefined || number === undefined) return false;
  return operator === 'Gt' ? number > bound : number < bound;
}

function parseInt64(text: string | undefined): bigint | undefined {
  if (text === undefined || !/^[+-]?\d+$/.test(text)) return undefined;
  const number = BigInt(text.replace(/^\+/, ''));
  return BigInt.asIntN(64, number) === number ? number : undefined;
}
