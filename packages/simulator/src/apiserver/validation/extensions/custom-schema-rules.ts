/**
 * Validates a schema's `x-kubernetes-validations`.
 * Source: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation, pkg/apiserver/schema/cel/compilation.go.
 */

import { goJson } from '../../../api/encoding/go-values.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { estimateCost } from '../../../cel/estimate.ts';
import { multiplyCosts } from '../../../cel/estimate-call.ts';
import { followPath } from '../../custom-resources/field-path.ts';
import { compileRule, type Rule, usesOldSelf } from '../../custom-resources/rules.ts';
import type { Schema } from '../../custom-resources/schema.ts';
import { createSizeEstimator, maxCardinality } from '../../custom-resources/schema-sizes.ts';
import { type Check, eachItem } from '../checks.ts';
import { invalidWithoutValue } from '../without-value.ts';
import type { RuleBudget } from './rule-budget.ts';

const reasons = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired'];

export const validateRuleFields: Check<Schema> = (schema, field, errors) => {
  schema['x-kubernetes-validations']?.forEach(({ rule = '', message = '', reason, fieldPath }, i) => {
    const at = `${field}.x-kubernetes-validations[${i}]`;
    const hasLines = (text: string): boolean => /[\n\r]/.test(text.trim());
    if (!rule.trim()) errors.required(`${at}.rule`, 'rule is not specified');
    else if (message && !message.trim())
      errors.invalid(`${at}.message`, message, 'must be non-empty if specified');
    else if (hasLines(message)) errors.invalid(`${at}.message`, message, 'must not contain line breaks');
    else if (hasLines(rule) && !message)
      errors.required(`${at}.message`, 'message must be specified if rule contains line breaks');
    errors.oneOf(`${at}.reason`, reason, reasons);
    if (fieldPath && !followPath(fieldPath, schema))
      errors.invalid(`${at}.fieldPath`, fieldPath, 'must be a valid path');
  });
};

/** A root or nested schema, and its position in the CustomResourceDefinition. */
export interface SchemaNode {
  readonly schema: Schema;
  readonly field: string;
  /**
   * The path of the outermost enclosing list whose items have no keys. Rules below it can't use `oldSelf`,
   * because an update can't pair old items with new ones.
   */
  readonly unmatchedIn: string | undefined;
  /**
   * The most values that this schema can match in one object. Undefined if an enclosing list or map is
   * unbounded.
   */
  readonly count: number | undefined;
}

export function validateCompilation(
  { schema, field, unmatchedIn, count }: SchemaNode,
  budget: RuleBudget,
  errors: ErrorList,
): void {
  eachItem(schema['x-kubernetes-validations'], `${field}.x-kubernetes-validations`, (rule, at) => {
    const compiles = (name: 'rule' | 'messageExpression', kind: string, wrongType: string): boolean => {
      let why = wrongType;
      try {
        const compiled = compileRule(rule[name] ?? '', rule, schema);
        if (compiled.type.kind === kind && compiled.program()) {
          const runs = name === 'rule' ? (count ?? maxCardinality(schema)) : 1;
          budget.spend(
            `${at}.${name}`,
            name,
            multiplyCosts(runs, estimateCost(compiled.checked, createSizeEstimator(schema))),
            errors,
          );
          return true;
        }
      } catch (error) {
        why = `${name === 'rule' ? '' : `${name} `}compilation failed: ${(error as Error).message}`;
      }
      invalidWithoutValue(errors, `${at}.${name}`, `${formatRule(rule)}: ${why}`);
      return false;
    };
    if (!compiles('rule', 'bool', 'cel expression must evaluate to a bool')) return;
    if (rule.messageExpression)
      compiles('messageExpression', 'string', 'messageExpression must evaluate to a string');
    if (!usesOldSelf(rule)) {
      if (rule.optionalOldSelf !== undefined) {
        const why = 'may not be set if oldSelf is not used in rule';
        errors.invalid(`${at}.optionalOldSelf`, rule.optionalOldSelf, why);
      }
    } else if (unmatchedIn) {
      const why = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${unmatchedIn}`;
      errors.invalid(`${at}.rule`, rule.rule, why);
    }
  });
}

const formatRule = (rule: Rule): string =>
  goJson(
    {
      Rule: rule.rule,
      Message: rule.message ?? '',
      MessageExpression: rule.messageExpression ?? '',
      Reason: rule.reason ?? null,
      FieldPath: rule.fieldPath ?? '',
      OptionalOldSelf: rule.optionalOldSelf ?? null,
    },
    '',
    false,
  );
