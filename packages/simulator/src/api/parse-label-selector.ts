/** Parses label selectors, as written in a query or after `kubectl get -l`. */

import { ownValue } from './own-value.ts';
import { type Labels, requirementMatches, type Selector, SelectorError } from './selectors.ts';
import { sortByKey } from './sorted-keys.ts';
import { labelValueErrors, qualifiedNameErrors } from './validation/names.ts';

/** One term of a label selector. `exists` stands for a bare key, and `!` for a negated one. */
export interface LabelRequirement {
  readonly key: string;
  readonly operator: '=' | '!=' | 'in' | 'notin' | 'gt' | 'lt' | 'exists' | '!';
  readonly values: readonly string[];
}

const operatorsByToken: Readonly<Record<string, LabelRequirement['operator']>> = {
  in: 'in',
  notin: 'notin',
  '=': '=',
  '==': '=',
  '!=': '!=',
  '>': 'gt',
  '<': 'lt',
};

const isInteger = (text: string): boolean => /^[+-]?\d+$/.test(text);

/** Parses `app=web,tier in (a,b),!x`. Throws a SelectorError with the API server's message. */
export function parseLabelSelector(text: string): Selector {
  const requirements = parseRequirements(text);
  return {
    matches: (labels) => requirements.every((requirement) => holds(requirement, labels)),
    empty: requirements.length === 0,
  };
}

function holds({ key, operator, values }: LabelRequirement, labels: Labels | undefined): boolean {
  const value = ownValue(labels, key);
  if (operator === 'exists' || operator === '!') return (value === undefined) === (operator === '!');
  if (operator !== 'gt' && operator !== 'lt')
    return requirementMatches(value, operator === '=' || operator === 'in' ? 'In' : 'NotIn', values);
  if (value === undefined || !isInteger(value)) return false;
  const bound = BigInt(values[0] ?? 0);
  return operator === 'gt' ? BigInt(value) > bound : BigInt(value) < bound;
}

/**
 * Returns a selector's terms, sorted by key, or throws a SelectorError.
 * Source: k8s.io/apimachinery/pkg/labels/selector.go, `Parser`.
 */
export function parseRequirements(text: string): LabelRequirement[] {
  const tokens = text.match(/[=!]=?|[<>(),]|[^\s=!<>(),]+/g) ?? [];
  let at = 0;
  const next = (): string => tokens[at++] ?? '';
  const peek = (): string => tokens[at] ?? '';
  const isIdentifier = (token: string): boolean => token !== '' && !/^([=!]=?|[<>(),])$/.test(token);
  const requirements: LabelRequirement[] = [];
  if (tokens.length > 0) {
    for (;;) {
      const token = peek();
      if (!isIdentifier(token) && token !== '!') {
        throw new SelectorError(`found '${token}', expected: !, identifier, or 'end of string'`);
      }
      requirements.push(requirement());
      const separator = next();
      if (separator === '') break;
      if (separator !== ',')
        throw new SelectorError(`found '${separator}', expected: ',' or 'end of string'`);
      if (!isIdentifier(peek()) && peek() !== '!')
        throw new SelectorError(`found '${peek()}', expected: identifier after ','`);
    }
  }
  return sortByKey(requirements, ({ key }) => key);

  function requirement(): LabelRequirement {
    const negated = peek() === '!';
    if (negated) next();
    const key = next();
    if (!isIdentifier(key)) fail(`found '${key}', expected: identifier`);
    const error = qualifiedNameErrors(key).join('; ');
    if (error) fail(`<nil>: Invalid value: ${JSON.stringify(key)}: ${error}`);
    if (negated) return { key, operator: '!', values: [] };
    if (peek() === '' || peek() === ',') return { key, operator: 'exists', values: [] };
    const token = next();
    const operator =
      ownValue(operatorsByToken, token) ?? fail(`found '${token}', expected: in, notin, =, ==, !=, gt, lt`);
    const values = operator === 'in' || operator === 'notin' ? list() : [exactValue()];
    const [bound = ''] = values;
    const noInteger = `values[0]: Invalid value: ${JSON.stringify(bound)}: for 'Gt', 'Lt' operators, the value must be an integer`;
    checkValues(
      key,
      values,
      (operator === 'gt' || operator === 'lt') && !isInteger(bound) ? [noInteger] : [],
    );
    return { key, operator, values };
  }

  function checkValues(key: string, values: readonly string[], earlier: readonly string[]): void {
    const errors = [...earlier];
    values.forEach((value, index) => {
      const wrong = labelValueErrors(value).join('; ');
      if (wrong) errors.push(`values[${index}][${key}]: Invalid value: ${JSON.stringify(value)}: ${wrong}`);
    });
    if (errors.length > 0) fail(errors.length > 1 ? `[${errors.join(', ')}]` : errors.join());
  }

  function exactValue(): string {
    if (peek() === '' || peek() === ',') return '';
    const value = next();
    if (!isIdentifier(value)) fail(`found '${value}', expected: identifier`);
    return value;
  }

  /** Parses the values of `in (a, b)`. A missing value counts as the empty string. */
  function list(): string[] {
    if (next() !== '(') fail(`found '${tokens[at - 1] ?? ''}' expected: '('`);
    const values = new Set<string>();
    let wantsValue = true;
    for (;;) {
      const token = next();
      if (isIdentifier(token)) {
        if (!wantsValue) fail(`found '${token}', expected: ',' or ')'`);
        values.add(token);
        wantsValue = false;
      } else if (token === ',' || token === ')') {
        if (wantsValue) values.add('');
        if (token === ')') return [...values].sort();
        wantsValue = true;
      } else {
        const valueStarts = values.size > 0 ? "',', or identifier" : "',', ')' or identifier";
        fail(`found '${token}', expected: ${wantsValue ? valueStarts : "',' or ')'"}`);
      }
    }
  }

  function fail(message: string): never {
    throw new SelectorError(`unable to parse requirement: ${message}`);
  }
}
