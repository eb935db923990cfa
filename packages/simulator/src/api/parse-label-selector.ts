/** Parses label selectors, as written in a query or after `kubectl get -l`. */

import { ownValue } from './own-value.ts';
import { type Labels, requirementMatches, type Selector, SelectorError } from './selectors.ts';
import { labelValueErrors, qualifiedNameErrors } from './validation/names.ts';

type Requirement = (labels: Labels | undefined) => boolean;

const operators = ['in', 'notin', '=', '==', '!=', 'gt', 'lt'];

/**
 * Parses `app=web,tier in (a,b),!x`. Throws a SelectorError with the API server's message.
 * Source: k8s.io/apimachinery/pkg/labels/selector.go, `Parser`.
 */
export function parseLabelSelector(text: string): Selector {
  const tokens = text.match(/[=!]=?|[<>(),]|[^\s=!<>(),]+/g) ?? [];
  let at = 0;
  const next = (): string => tokens[at++] ?? '';
  const peek = (): string => tokens[at] ?? '';
  const isIdentifier = (token: string): boolean => token !== '' && !/^([=!]=?|[<>(),])$/.test(token);
  const requirements: Requirement[] = [];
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
  return {
    matches: (labels) => requirements.every((holds) => holds(labels)),
    empty: requirements.length === 0,
  };

  function requirement(): Requirement {
    const negated = peek() === '!';
    if (negated) next();
    const key = next();
    if (!isIdentifier(key)) fail(`found '${key}', expected: identifier`);
    const error = qualifiedNameErrors(key).join('; ');
    if (error) fail(`<nil>: Invalid value: ${JSON.stringify(key)}: ${error}`);
    if (negated) return (labels) => ownValue(labels, key) === undefined;
    if (peek() === '' || peek() === ',') return (labels) => ownValue(labels, key) !== undefined;
    const operator = next();
    if (operator === '>' || operator === '<') {
      const bound = exactValue();
      const noInteger = `values[0]: Invalid value: ${JSON.stringify(bound)}: for 'Gt', 'Lt' operators, the value must be an integer`;
      checkValues(key, [bound], /^[+-]?\d+$/.test(bound) ? [] : [noInteger]);
      return (labels) => {
        const value = ownValue(labels, key);
        if (value === undefined || !/^[+-]?\d+$/.test(value)) return false;
        return operator === '>' ? BigInt(value) > BigInt(bound) : BigInt(value) < BigInt(bound);
      };
    }
    const positive = operator === '=' || operator === '==' || operator === 'in';
    if (!operators.includes(operator)) fail(`found '${operator}', expected: ${operators.join(', ')}`);
    const values = operator === 'in' || operator === 'notin' ? list() : [exactValue()];
    checkValues(key, values);
    return (labels) => requirementMatches(ownValue(labels, key), positive ? 'In' : 'NotIn', values);
  }

  function checkValues(key: string, values: readonly string[], earlier: readonly string[] = []): void {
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
        fail(`found '${token}', expected: ${wantsValue ? "',', ')' or identifier" : "',' or ')'"}`);
      }
    }
  }

  function fail(message: string): never {
    throw new SelectorError(`unable to parse requirement: ${message}`);
  }
}
