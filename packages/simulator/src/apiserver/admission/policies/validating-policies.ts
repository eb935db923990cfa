/**
 * Checks a request against the matching ValidatingAdmissionPolicies.
 * Source: k8s.io/apiserver/pkg/admission/plugin/policy/validating/{dispatcher,validator}.go, 1.36.4.
 */

import { utf8 } from '../../../api/encoding/utf8.ts';
import { StatusError } from '../../../api/status.ts';
import { NULL, STRING } from '../../../cel/cel-type.ts';
import {
  type AdmissionAttributes,
  type AdmissionContext,
  refused,
} from '../../../plugin-api/admission/admission.ts';
import { perObject } from '../../per-object.ts';
import { VALIDATING_POLICIES } from '../order.ts';
import { activation } from './activation.ts';
import {
  type Evaluation,
  type Invocation,
  invocationNames,
  invocationsOf,
  traceEvaluation,
} from './bound-policies.ts';
import {
  BOOLEAN,
  type CompiledExpression,
  Evaluator,
  type ExpressionResult,
  OutOfBudget,
} from './expression.ts';
import { FieldReads } from './field-reads.ts';
import {
  compileConditions,
  evaluateConditions,
  findConditionReads,
  type MatchResult,
} from './match-conditions.ts';
import type { Params, ValidatingAdmissionPolicy, Validation } from './policy.ts';
import { offerReevaluation } from './unknown-fields.ts';

/** Why a policy rejects a request. */
interface Denial {
  readonly message: string;
  readonly reason?: string;
}

interface PolicyResult {
  /** One entry for each validation, which is undefined if the validation passed. */
  readonly denials: readonly (Denial | undefined)[];
  readonly annotations: readonly (readonly [key: string, value: string])[];
  readonly annotationErrors: readonly string[];
  /** The outcome to record in the trace, assuming that the binding's action is Deny. */
  readonly evaluation: Evaluation;
}

const MESSAGE_BYTES_MAX = 5 * 1024;
const ANNOTATION_BYTES_MAX = 10 * 1024;
const FAILURE_ANNOTATION = 'validation.policy.admission.k8s.io/validation_failure';

/** Checks a request against every matching policy. Throws a StatusError for the first denial. */
export function validateByPolicies(attributes: AdmissionAttributes, context: AdmissionContext): void {
  const invocations = invocationsOf<ValidatingAdmissionPolicy>('validating', attributes, context);
  const denied: { invocation: Invocation<ValidatingAdmissionPolicy>; denial: Denial }[] = [];
  const annotations = new Map<string, Set<string>>();
  for (const invocation of invocations) {
    const { denials, warned } = enforceBinding(invocation, context, annotations);
    denied.push(...denials.map((denial) => ({ invocation, denial })));
    const [first] = denials;
    const message = first?.message ?? warned;
    context.emit('admission.validated', {
      plugin: VALIDATING_POLICIES,
      ...invocationNames(invocation),
      allowed: first === undefined,
      ...(message !== undefined && { message }),
    });
  }
  for (const [key, values] of annotations) context.auditAnnotations[key] = [...values].join(', ');
  const [first] = denied;
  if (first) throw denialError(first.invocation, first.denial, attributes);
}

function denialError(
  { policy, binding }: Invocation<ValidatingAdmissionPolicy>,
  { message, reason = 'Invalid' }: Denial,
  attributes: AdmissionAttributes,
): StatusError {
  const bound = binding ? ` with binding '${binding.metadata.name}'` : '';
  const text = `ValidatingAdmissionPolicy '${policy.metadata.name}'${bound} denied request: ${message}`;
  const { message: whole, status } = refused(attributes, text);
  const { details } = status;
  return new StatusError(codes[reason] ?? 422, reason, whole, { ...details, causes: [{ message: text }] });
}

/** The HTTP status code for each denial reason. Source: policy/validating/errors.go `reasonToCode`. */
const codes: Record<string, number> = { Forbidden: 403, Unauthorized: 401, RequestEntityTooLarge: 413 };

/**
 * Evaluates a policy and applies its binding's validationActions. Returns the denials and the first warning.
 */
function enforceBinding(
  { policy, attributes, binding, params, error }: Invocation<ValidatingAdmissionPolicy>,
  context: AdmissionContext,
  annotations: Map<string, Set<string>>,
): { denials: readonly Denial[]; warned: string | undefined } {
  const { failurePolicy } = policy.spec;
  if (error !== undefined) {
    traceEvaluation(policy, { result: 'failed', message: error }, attributes, context);
    return { denials: failurePolicy === 'Ignore' ? [] : [{ message: error }], warned: undefined };
  }
  const denials: Denial[] = [];
  let warned: string | undefined;
  for (const each of params) {
    const result = evaluate(policy, each, attributes, context);
    const earlier = context.warnings.length;
    for (const [index, denial] of result.denials.entries()) {
      if (!denial) continue;
      for (const action of binding?.spec.validationActions ?? []) {
        if (action === 'Deny') denials.push(denial);
        else if (action === 'Warn') {
          warned ??= denial.message;
          context.warnings.push(
            `Validation failed for ValidatingAdmissionPolicy '${policy.metadata.name}' with binding '${binding?.metadata.name}': ${denial.message}`,
          );
        } else if (action === 'Audit') {
          const failure = {
            message: denial.message,
            policy: binding?.spec.policyName,
            binding: binding?.metadata.name,
            expressionIndex: index,
            validationActions: binding?.spec.validationActions,
          };
          context.auditAnnotations[FAILURE_ANNOTATION] = JSON.stringify([failure]);
        }
      }
    }
    const warnings = context.warnings.slice(earlier);
    const evaluation = withActions(result, binding?.spec.validationActions);
    traceEvaluation(policy, { ...evaluation, ...(warnings.length > 0 && { warnings }) }, attributes, context);
    for (const [key, value] of result.annotations) {
      const name = `${policy.metadata.name}/${key}`;
      annotations.set(name, (annotations.get(name) ?? new Set()).add(value));
    }
    denials.push(...result.annotationErrors.map((message) => ({ message })));
  }
  return { denials, warned };
}

/**
 * Adjusts a traced evaluation for the binding's actions and the policy's audit annotations. For example,
 * `denied` becomes `warned` if the action is Warn.
 */
function withActions(
  { evaluation, annotations, annotationErrors: [error] }: PolicyResult,
  actions: readonly string[] = [],
): Evaluation {
  const { result } = evaluation;
  if (error !== undefined) return { result: 'failed', message: error };
  if (result === 'allowed' && annotations.length > 0)
    return {
      ...evaluation,
      result: 'audited',
      message: annotations.map((each) => each.join(': ')).join(', '),
    };
  if (actions.includes('Deny')) return evaluation;
  if (result === 'denied') return { ...evaluation, result: actions.includes('Warn') ? 'warned' : 'audited' };
  return result === 'failed' ? { ...evaluation, result: 'ignored' } : evaluation;
}

const compiledPolicy = perObject(({ spec }: ValidatingAdmissionPolicy) => {
  const { compiler, ...common } = compileConditions(spec);
  const { validations = [], auditAnnotations = [] } = spec;
  return {
    ...common,
    validations: validations.map(({ expression }) => compiler.compileExpression(expression, BOOLEAN)),
    messages: validations.map(({ messageExpression }) =>
      messageExpression
        ? compiler.compileExpression(messageExpression, [STRING], { authorizer: false })
        : undefined,
    ),
    annotations: auditAnnotations.map((each) =>
      compiler.compileExpression(each.valueExpression, [STRING, NULL]),
    ),
  };
});

const emptyResult: Omit<PolicyResult, 'evaluation'> = { denials: [], annotations: [], annotationErrors: [] };

/** Evaluates a policy with one parameter object. */
function evaluate(
  policy: ValidatingAdmissionPolicy,
  params: Params,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): PolicyResult {
  const { spec } = policy;
  const compiled = compiledPolicy(policy);
  const errorDenial = (message: string) => (spec.failurePolicy === 'Ignore' ? undefined : { message });
  const failed = (message: string, why?: MatchResult['unmet']): PolicyResult => ({
    ...emptyResult,
    denials: [errorDenial(message)],
    evaluation: { result: 'failed', message, ...why },
  });
  const { matches, error, unmet } = evaluateConditions(compiled, attributes, context, params);
  if (error !== undefined) return failed(error, unmet);
  if (!matches) return { ...emptyResult, evaluation: { result: 'not matched', ...unmet } };
  const values = activation(attributes, context, params);
  const reads = new FieldReads(values);
  const evaluator = new Evaluator(reads.values, compiled.variables);
  try {
    const results = compiled.validations.map((validation) => evaluator.evaluate(validation));
    const passed: Evaluation = { result: 'allowed', ...reads.all };
    const messages = evaluateMessages(evaluator, compiled.messages);
    const denials = results.map((result, index) => {
      if ('error' in result) return errorDenial(result.error);
      if (typeof messages === 'string') return errorDenial(`failed messageExpression: ${messages}`);
      return result.value === true ? undefined : denialOf(spec.validations?.[index], messages[index]);
    });
    const failure = findFirstFailure(policy, results, denials, values);
    const evaluation = failure
      ? { ...failure, ...findConditionReads(compiled, attributes, context, params) }
      : passed;
    if (evaluation.result !== 'failed') {
      const expressions = compiled.validations.filter(
        (each) => !failure || each.expression === failure.expression,
      );
      offerReevaluation(context, evaluation, {
        expressions,
        result: !failure,
        values,
        variables: compiled.variables,
      });
    }
    return { denials, evaluation, ...evaluateAnnotations(policy, new Evaluator(values, compiled.variables)) };
  } catch (error) {
    if (error instanceof OutOfBudget) return failed(error.message);
    throw error;
  }
}

/** Finds the first validation that didn't pass, and re-evaluates it alone to see which fields it reads. */
function findFirstFailure(
  policy: ValidatingAdmissionPolicy,
  results: readonly ExpressionResult[],
  denials: PolicyResult['denials'],
  values: FieldReads['values'],
): Evaluation | undefined {
  const { validations, variables } = compiledPolicy(policy);
  const index = denials.some(Boolean)
    ? denials.findIndex(Boolean)
    : results.findIndex((each) => 'error' in each);
  const [validation, result] = [validations[index], results[index]];
  if (!validation || !result) return undefined;
  const reads = new FieldReads(values);
  new Evaluator(reads.values, variables).evaluate(validation);
  const why = { expression: validation.expression, ...reads.all };
  if ('error' in result) return { result: 'failed', message: result.error, ...why };
  return { result: 'denied', message: denials[index]?.message ?? '', ...why };
}

/** Evaluates the messageExpressions. Returns an error message if the cost budget runs out. */
function evaluateMessages(
  evaluator: Evaluator,
  messages: readonly (CompiledExpression | undefined)[],
): readonly (ExpressionResult | undefined)[] | string {
  try {
    return messages.map((message) => message && evaluator.evaluate(message));
  } catch (error) {
    if (error instanceof OutOfBudget) return error.message;
    throw error;
  }
}

function denialOf(validation: Validation | undefined, evaluated: ExpressionResult | undefined): Denial {
  const { expression = '', message = '', reason } = validation ?? {};
  const text = usableMessage(evaluated) || message.trim() || `failed expression: ${expression.trim()}`;
  return { message: text, ...(reason !== undefined && { reason }) };
}

/** The result of a messageExpression, or an empty string if it's too long or has several lines. */
function usableMessage(result: ExpressionResult | undefined): string {
  if (!result || 'error' in result || typeof result.value !== 'string') return '';
  const text = result.value.trim();
  return text.includes('\n') || utf8(text).length > MESSAGE_BYTES_MAX ? '' : text;
}

function evaluateAnnotations(
  policy: ValidatingAdmissionPolicy,
  evaluator: Evaluator,
): Omit<PolicyResult, 'denials' | 'evaluation'> {
  const { spec } = policy;
  const published: [string, string][] = [];
  const errors: string[] = [];
  for (const [index, annotation] of compiledPolicy(policy).annotations.entries()) {
    const result = evaluator.evaluate(annotation);
    const key = spec.auditAnnotations?.[index]?.key ?? '';
    if ('error' in result) {
      if (spec.failurePolicy !== 'Ignore') errors.push(result.error);
    } else if (typeof result.value === 'string' && result.value.trim() !== '') {
      published.push([key, result.value.trim().slice(0, ANNOTATION_BYTES_MAX)]);
    }
  }
  return { annotations: published, annotationErrors: errors };
}
