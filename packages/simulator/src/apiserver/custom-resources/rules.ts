/**
 * Evaluates a schema's `x-kubernetes-validations`: CEL rules that read `self` and, in updates, `oldSelf`.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/{compilation,validation}.go.
 */

import type { ValidationRule } from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, deepEqual } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';
import { walk } from '../../cel/ast.ts';
import { optionalType } from '../../cel/cel-type.ts';
import { type Compiled, compile } from '../../cel/compile.ts';
import type { Program } from '../../cel/evaluate.ts';
import { admissionEnvironment } from '../../cel/kubernetes/admission-environment.ts';
import { parse } from '../../cel/parse.ts';
import { CelError, Optional } from '../../cel/values.ts';
import { invalidWithoutValue } from '../validation/without-value.ts';
import { celTypesOf, celValueOf } from './cel-schema.ts';
import { followPath } from './field-path.ts';
import { childrenOf, type Schema } from './schema.ts';

export type Rule = DeepReadonly<ValidationRule>;

/** Compiles a rule or its messageExpression. Throws an Error with cel-go's message if it's invalid. */
export function compileRule(expression: string, { optionalOldSelf }: Rule, schema: Schema): Compiled {
  const { self, structs } = celTypesOf(schema);
  const variables = new Map([
    ['self', self],
    ['oldSelf', optionalOldSelf ? optionalType(self) : self],
  ]);
  return compile(expression, { ...admissionEnvironment({}), variables, structs });
}

export const usesOldSelf = ({ rule }: Rule): boolean =>
  rule.includes('oldSelf') &&
  [...walk(parse(rule).expression)].some((node) => node.kind === 'ident' && node.name === 'oldSelf');

interface CompiledRule {
  readonly test: Program;
  readonly message: Program | undefined;
  readonly isTransition: boolean;
}

const ruleCache = new WeakMap<Rule, CompiledRule>();

/** Compiles a rule and caches it. This can't fail, because the CustomResourceDefinition was validated. */
function compileCached(rule: Rule, schema: Schema): CompiledRule {
  let compiled = ruleCache.get(rule);
  if (!compiled) {
    const { messageExpression } = rule;
    compiled = {
      test: compileRule(rule.rule, rule, schema).program(),
      message: messageExpression ? compileRule(messageExpression, rule, schema).program() : undefined,
      isTransition: usesOldSelf(rule),
    };
    ruleCache.set(rule, compiled);
  }
  return compiled;
}

/**
 * Checks a value and its children against their rules. `old` is undefined for a new value. If an update
 * leaves a value unchanged, only rules that use `oldSelf` apply (validation ratcheting).
 */
export function validateRules(
  value: unknown,
  old: unknown,
  schema: Schema,
  path: string,
  errors: ErrorList,
  isInUnchanged = false,
): void {
  if (value === undefined || value === null) return;
  const isUnchanged = isInUnchanged || deepEqual(value, old);
  for (const rule of schema['x-kubernetes-validations'] ?? []) {
    const applies = compileCached(rule, schema).isTransition
      ? (old ?? undefined) !== undefined || rule.optionalOldSelf
      : !isUnchanged;
    if (applies) validateRule(rule, value, old ?? undefined, schema, path, errors);
  }
  for (const child of childrenOf(value, schema, path, old))
    validateRules(child.value, child.old, child.schema, child.path, errors, isUnchanged);
}

function validateRule(
  rule: Rule,
  value: unknown,
  old: unknown,
  schema: Schema,
  path: string,
  errors: ErrorList,
): void {
  const { test, message } = compileCached(rule, schema);
  const { type = '' } = schema;
  const before = old === undefined ? undefined : celValueOf(old, schema);
  const optional = before === undefined ? Optional.none : Optional.of(before);
  const [self, oldSelf] = [celValueOf(value, schema), rule.optionalOldSelf ? optional : before];
  const evaluate = (program: Program): unknown =>
    program.evaluate((name) => (name === 'self' ? self : (oldSelf ?? null))).value;
  const text = (rule.message || rule.rule).trim();
  const result = evaluate(test);
  if (result === true) return;
  if (result instanceof CelError) {
    const why = result.message.startsWith('no such overload')
      ? `'${result.message}': call arguments did not match a supported operator, function or macro signature for rule`
      : `${result.message} evaluating rule`;
    return errors.invalid(path || '<nil>', type, `${why}: ${text}`);
  }
  const computed = message && evaluate(message);
  const isUsable = typeof computed === 'string' && computed.trim() !== '' && !computed.trim().includes('\n');
  const detail = isUsable ? computed.trim() : rule.message ? text : `failed rule: ${text}`;
  const field = (rule.fieldPath ? followPath(rule.fieldPath, schema, path)?.path : path) || '<nil>';
  if (rule.reason === 'FieldValueForbidden') errors.forbidden(field, detail);
  else if (rule.reason === 'FieldValueRequired') errors.required(field, detail);
  else if (rule.reason === 'FieldValueDuplicate') errors.duplicate(field, value);
  else if (type === 'object' || type === 'array') invalidWithoutValue(errors, field, detail);
  else errors.invalid(field, value, detail);
}
