/**
 * Limits the estimated cost of a schema's CEL rules, both per rule and in total.
 * Source: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/{validation,cel_validation}.go.
 */
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { UINT64_MAX } from '../../../cel/estimate-call.ts';

const EXPRESSION_MAX = 10_000_000;
const SCHEMA_MAX = 100_000_000;
/** How many of the most expensive expressions are reported when a schema exceeds its budget. */
const REPORTED_MAX = 4;

export class RuleBudget {
  readonly #spent: { readonly field: string; readonly cost: number }[] = [];

  spend(field: string, what: 'rule' | 'messageExpression', cost: number, errors: ErrorList): void {
    this.#spent.push({ field, cost: Math.min(cost, UINT64_MAX) });
    if (cost > EXPRESSION_MAX)
      errors.forbidden(field, describeExcess(`estimated ${what} cost`, cost / EXPRESSION_MAX));
  }

  validateTotal(field: string, errors: ErrorList): void {
    const total = this.#spent.reduce((sum, { cost }) => sum + cost, 0);
    if (total <= SCHEMA_MAX) return;
    const expensive = this.#spent
      .filter(({ cost }) => cost >= SCHEMA_MAX / 100)
      .sort((a, b) => b.cost - a.cost);
    for (const each of expensive.slice(0, REPORTED_MAX))
      errors.forbidden(
        each.field,
        'contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema',
      );
    const what = 'x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema';
    errors.forbidden(field, describeExcess(what, total / SCHEMA_MAX));
  }
}

function describeExcess(what: string, factor: number): string {
  const shown = factor > 100 ? 'more than 100' : factor.toFixed(factor < 1.5 ? 6 : 1);
  return `${what} exceeds budget by factor of ${shown}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}
