/**
 * Evaluates the matchConditions of policies and webhooks.
 * Source: k8s.io/apiserver/pkg/admission/plugin/webhook/matchconditions.
 */
import type { AdmissionAttributes, AdmissionContext } from '../../../plugin-api/admission/admission.ts';
import type { EventData } from '../../../trace/events.ts';
import { perObject } from '../../per-object.ts';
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
import { FieldReads, type RecordedReads } from './field-reads.ts';
import type { Params, PolicySpec } from './policy.ts';
import { offerReevaluation } from './unknown-fields.ts';

export interface MatchResult {
  readonly matches: boolean;
  /** Set if a condition couldn't be evaluated. */
  readonly error?: string;
  /** The condition that was false or had the error, and the fields that it read. */
  readonly unmet?: RecordedReads & { readonly expression: string };
}

export interface CompiledConditions {
  readonly variables: Variables;
  readonly conditions: readonly CompiledExpression[];
}

/** Compiles a policy's variables and matchConditions. Use the returned compiler for its other expressions. */
export function compileConditions({ paramKind, variables, matchConditions = [] }: PolicySpec) {
  const compiler = new PolicyCompiler(paramKind !== undefined);
  for (const variable of variables ?? []) compiler.compileVariable(variable);
  const conditions = matchConditions.map(({ expression }) => compiler.compileExpression(expression, BOOLEAN));
  return { compiler, variables: compiler.variables, conditions };
}

/** Whether all conditions are true. If one is false, errors in the other conditions are ignored. */
export function evaluateConditions(
  { conditions, variables }: CompiledConditions,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  params: Params = null,
): MatchResult {
  if (conditions.length === 0) return { matches: true };
  const values = activation(attributes, context, params, { withNamespace: false });
  const evaluator = new Evaluator(values, variables, MATCH_CONDITIONS_BUDGET);
  const unmetBy = (condition: CompiledExpression): NonNullable<MatchResult['unmet']> => {
    const reads = new FieldReads(values);
    new Evaluator(reads.values, variables).evaluate(condition);
    const unmet = { expression: condition.expression, ...reads.all };
    offerReevaluation(context, unmet, { expressions: [condition], result: false, values, variables });
    return unmet;
  };
  const errors = new Map<string, CompiledExpression>();
  try {
    const results = conditions.map((condition) => [condition, evaluator.evaluate(condition)] as const);
    for (const [condition, result] of results) {
      if ('error' in result) errors.set(result.error, condition);
      else if (result.value === false) return { matches: false, unmet: unmetBy(condition) };
    }
  } catch (error) {
    if (error instanceof OutOfBudget) return { matches: false, error: error.message };
    throw error;
  }
  const [failed] = errors.values();
  if (!failed) return { matches: true };
  const all = [...errors.keys()].join(', ');
  return { matches: false, error: errors.size > 1 ? `[${all}]` : all, unmet: unmetBy(failed) };
}

/** Re-evaluates matchConditions that have passed, to find the fields that they read. */
export function findConditionReads(
  { conditions, variables }: CompiledConditions,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
  params: Params,
): Pick<EventData['policy.evaluated'], 'conditionReads'> {
  if (conditions.length === 0) return {};
  const reads = new FieldReads(activation(attributes, context, params, { withNamespace: false }));
  const evaluator = new Evaluator(reads.values, variables);
  for (const condition of conditions) evaluator.evaluate(condition);
  return { conditionReads: reads.all.reads ?? [] };
}

export const compiledWebhookConditions = perObject(
  (declared: readonly MatchCondition[]): CompiledConditions => {
    const compiler = new PolicyCompiler(false, false);
    const conditions = declared.map(({ expression }) => compiler.compileExpression(expression, BOOLEAN));
    return { variables: new Map(), conditions };
  },
);
