/**
 * Compiles the CEL expressions of policies, and evaluates them within a cost budget.
 * Source: k8s.io/apiserver/pkg/admission/plugin/cel/{compile,activation,composition,condition}.go, 1.36.4.
 */
import { BOOL, type CelType, DYN, formatFullTypeName, isSameType } from '../../../cel/cel-type.ts';
import { compile } from '../../../cel/compile.ts';
import type { Environment } from '../../../cel/environment.ts';
import type { Activation, Program } from '../../../cel/evaluate.ts';
import {
  type AdmissionEnvironmentOptions,
  admissionEnvironment,
  variableType,
} from '../../../cel/kubernetes/admission-environment.ts';
import { noteNotSimulated } from '../../../cel/note.ts';
import { CelError, CelMap, type CelValue, formatForError } from '../../../cel/values.ts';
import type { Variable } from './policy.ts';

export interface CompiledExpression {
  readonly expression: string;
  /** The executable program, or undefined if the expression doesn't compile. */
  readonly program?: Program;
  readonly type?: CelType;
  /** Why the expression doesn't compile, worded as in Kubernetes. */
  readonly compileError?: string;
}

/** A policy's variables, by name. */
export type Variables = ReadonlyMap<string, CompiledExpression>;

/** The types that an expression may return. Undefined allows any type. */
export type ReturnTypes = readonly CelType[] | undefined;

export const BOOLEAN: ReturnTypes = [BOOL];

function compileExpression(
  expression: string,
  environment: Environment,
  returnTypes: ReturnTypes,
): CompiledExpression {
  const failed = (compileError: string): CompiledExpression => ({ expression, compileError });
  let compiled: ReturnType<typeof compile>;
  try {
    compiled = compile(expression, environment);
  } catch (error) {
    return failed(`compilation failed: ${(error as Error).message}`);
  }
  if (expression.includes('managedFields'))
    noteNotSimulated('managedFields in admission', 'Expressions get objects without that field.');
  const { type } = compiled;
  if (returnTypes && !returnTypes.some((wanted) => isSameType(wanted, type))) {
    const [wanted] = returnTypes as readonly [CelType];
    const what =
      returnTypes.length === 1
        ? `must evaluate to ${formatFullTypeName(wanted)}`
        : `must evaluate to one of [${returnTypes.map(formatFullTypeName).join(' ')}]`;
    return failed(`${what} but got ${formatFullTypeName(type)}`);
  }
  try {
    return { expression, type, program: compiled.program() };
  } catch (error) {
    return failed(`program instantiation failed: ${(error as Error).message}`);
  }
}

/** Compiles the expressions of one policy. An expression can use the variables compiled before it. */
export class PolicyCompiler {
  readonly #options: AdmissionEnvironmentOptions;
  readonly #types: Map<string, CelType> | undefined;
  readonly variables = new Map<string, CompiledExpression>();

  /** If `hasVariables` is false, expressions can't refer to `variables`. */
  constructor(hasParams: boolean, hasVariables = true) {
    this.#types = hasVariables ? new Map() : undefined;
    this.#options = { params: hasParams, ...(this.#types && { variables: this.#types }) };
  }

  compileVariable({ name, expression }: Variable): CompiledExpression {
    const compiled = this.compileExpression(expression, undefined);
    this.#types?.set(name, compiled.type ? variableType(compiled.type) : DYN);
    this.variables.set(name, compiled);
    return compiled;
  }

  compileExpression(
    expression: string,
    returnTypes: ReturnTypes,
    options: AdmissionEnvironmentOptions = {},
  ): CompiledExpression {
    return compileExpression(expression, admissionEnvironment({ ...this.#options, ...options }), returnTypes);
  }
}

/** An expression's value, or an error worded as in Kubernetes. */
export type ExpressionResult = { readonly value: CelValue } | { readonly error: string };

/** Thrown when the cost budget is used up, which stops the evaluation. */
export class OutOfBudget extends Error {
  constructor() {
    super('validation failed due to running out of cost budget, no further validation rules will be run');
  }
}

/** The cost budget for each binding and parameter. Source: k8s.io/apiserver/pkg/apis/cel/config.go. */
const POLICY_BUDGET = 10_000_000;
export const MATCH_CONDITIONS_BUDGET = 2_500_000;

/** Evaluates expressions with the same variables, which share a budget. */
export class Evaluator {
  readonly #activation: Activation;
  #remainingBudget: number;
  #spentByVariables = 0;

  constructor(values: ReadonlyMap<string, CelValue>, variables: Variables, budget = POLICY_BUDGET) {
    const all = new Map(values);
    this.#activation = (name) => all.get(name);
    all.set('variables', this.#createLazyVariables(variables));
    this.#remainingBudget = budget;
  }

  /** Evaluates an expression and charges its cost to the budget. Throws OutOfBudget if that runs out. */
  evaluate({ expression, program, compileError }: CompiledExpression): ExpressionResult {
    if (!program) return { error: `compilation error: ${compileError}` };
    const { value, cost } = program.evaluate(this.#activation);
    this.#remainingBudget -= this.#spentByVariables + cost;
    this.#spentByVariables = 0;
    if (this.#remainingBudget < 0) throw new OutOfBudget();
    if (!(value instanceof CelError)) return { value };
    return { error: `expression '${expression}' resulted in error: ${value.message}` };
  }

  /** Builds the `variables` map. Each variable is evaluated when it's first used. */
  #createLazyVariables(variables: Variables): CelValue {
    const cache = new Map<string, CelValue>();
    return new CelMap({
      size: variables.size,
      keys: () => variables.keys(),
      get: (key) => {
        const name = formatForError(key);
        const variable = variables.get(name);
        if (!variable) return undefined;
        const value = cache.get(name) ?? this.#evaluateVariable(name, variable);
        cache.set(name, value);
        return value;
      },
    });
  }

  #evaluateVariable(name: string, { program, compileError }: CompiledExpression): CelValue {
    if (!program) return new CelError(`composited variable "${name}" fails to compile: ${compileError}`);
    const { value, cost } = program.evaluate(this.#activation);
    this.#spentByVariables += cost;
    if (!(value instanceof CelError)) return value;
    return new CelError(`composited variable "${name}" fails to evaluate: ${value.message}`);
  }
}
