/**
 * Evaluates the matchConditions of policies and webhooks.
 * Source: k8s.io/apiserver/pkg/admission/plugin/webhook/matchconditions.
 */
import type { AdmissionAttributes, AdmissionContext } from '../../../plugin-api/admission/admission.ts';
import { perObject } from '../../per-object.ts';
import type { FieldRead } from '../../trace-events.ts';
import type { MatchCondition } from '../webhook.ts';
import { activation } from './activation.ts';
import {
  BOOLEAN,
  type CompiledExpression,
  Evaluator,
  MATCH_CONDITIONS_BUDGET,
  OutOfBudget,
  PolicyCompiler,
  type Variables,
} from './expression.ts';
import { FieldReads } from './field-reads.ts';
import type { Params, PolicySpec } from './policy.ts';

export interface MatchResult {
  readonly matches: boolean;
  /** Set if a condition couldn't be evaluated. */
  readonly error?: string;
  /** The condition that was false, and the fields that the conditions read. */
  readonly unmet?: { readonly expression: string; readonly reads: readonly FieldRead[] };
}

export interface CompiledConditions {
  readonly variables: Variables;
  readonly conditions: readonly CompiledExpression[];
}

/** Compiles the parts that both kinds of policy have. Use the returned compiler for the other expressions. */
export function compileConditions({ paramKind, variables, matchConditions = [] }: PolicySpec) {
  const compiler = new PolicyCompiler(paramKind !== undefined);
  for (const variable of variables ?? []) compiler.variable(variable);
  const conditions = matchConditions.map(({ expression }) => compiler.expression(expression, BOOLEAN));
  return { compiler, variables: compiler.variables, conditions };
}

/** Whether all conditions are true. If one is false, errors in the other conditions are ignored. */
export function conditionsHold(
  { conditions, variables }: CompiledConditions,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  params: Params = null,
): MatchResult {
  if (conditions.length === 0) return { matches: true };
  const reads = new FieldReads(activation(attributes, context, params, { withNamespace: false }));
  const evaluator = new Evaluator(reads.values, variables, MATCH_CONDITIONS_BUDGET);
  const errors = new Set<string>();
  try {
    const results = conditions.map((condition) => [condition, evaluator.evaluate(condition)] as const);
    for (const [{ expression }, result] of results) {
      if ('error' in result) errors.add(result.error);
      else if (result.value === false) return { matches: false, unmet: { expression, reads: reads.all } };
    }
  } catch (error) {
    if (error instanceof OutOfBudget) return { matches: false, error: error.message };
    throw error;
  }
  if (errors.size === 0) return { matches: true };
  const all = [...errors].join(', ');
  return { matches: false, error: errors.size > 1 ? `[${all}]` : all };
}

export const compiledWebhookConditions = perObject((given: readonly MatchCondition[]): CompiledConditions => {
  const compiler = new PolicyCompiler(false, false);
  const conditions = given.map(({ expression }) => compiler.expression(expression, BOOLEAN));
  return { variables: new Map(), conditions };
});
