/** Parses the label selectors that kubectl reads itself, instead of passing them on to the API server. */

import type { LabelSelector } from '../../api/generated/core-v1.ts';
import { setOwn } from '../../api/own-value.ts';
import { type LabelRequirement, parseRequirements } from '../../api/parse-label-selector.ts';
import { SelectorError } from '../../api/selectors.ts';
import { CommandError } from '../errors/errors.ts';

type Expressions = NonNullable<LabelSelector['matchExpressions']>;

/** Parses a selector, or throws a CommandError. `describeError` can reword the parser's message. */
export function parseSelectorFlag(
  text: string,
  describeError: (message: string) => string = (message) => message,
): LabelRequirement[] {
  try {
    return parseRequirements(text);
  } catch (error) {
    throw error instanceof SelectorError ? new CommandError(describeError(error.message)) : error;
  }
}

const apiOperators = { in: 'In', notin: 'NotIn', exists: 'Exists', '!': 'DoesNotExist' } as const;

/**
 * Converts a selector such as `app=web,tier in (a,b)` to the form that it has in an object.
 * Source: k8s.io/apimachinery/pkg/apis/meta/v1/helpers.go, `ParseToLabelSelector`.
 */
export function toLabelSelector(text: string): Required<LabelSelector> {
  const matchLabels: Record<string, string> = {};
  const matchExpressions: Expressions = [];
  const describeError = (message: string): string =>
    `couldn't parse the selector string "${text}": ${message}`;
  for (const { key, operator, values } of parseSelectorFlag(text, describeError)) {
    if (operator === '!=') throw new CommandError('"!=" is not a valid label selector operator');
    if (operator === 'gt' || operator === 'lt')
      throw new CommandError(`"${operator}" isn't supported in label selectors`);
    if (operator === '=') setOwn(matchLabels, key, values[0] ?? '');
    else matchExpressions.push({ key, operator: apiOperators[operator], values: [...values] });
  }
  return { matchLabels, matchExpressions };
}

/** Formats expressions like Go's `%v`, as in `[{app In [db web]}]`. With `hasNames`, it's like `%+v`. */
export function formatExpressions(expressions: Expressions, hasNames = false): string {
  const texts = expressions.map(({ key, operator, values = [] }) =>
    hasNames
      ? `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`
      : `{${key} ${operator} [${values.join(' ')}]}`,
  );
  return `[${texts.join(' ')}]`;
}
