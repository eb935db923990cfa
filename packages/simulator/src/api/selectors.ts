/** Label selectors. Source: k8s.io/apimachinery/pkg/labels and pkg/apis/meta/v1 `LabelSelectorAsSelector`. */

import { memoized } from '../sim/memoized.ts';
import type { LabelSelector } from './generated/core-v1.ts';
import { type DeepReadonly, deepFreeze } from './object.ts';

/** An object's labels. */
export type Labels = Readonly<Record<string, string>>;

/** A parsed label selector, which can test an object's labels. */
export interface Selector {
  matches(labels: Labels | undefined): boolean;
  /** Whether the selector has no conditions, and so matches every object. */
  readonly empty: boolean;
}

/** A selector that doesn't match any object. */
export const selectsNothing: Selector = { matches: () => false, empty: false };

/** A selector that matches objects with all of these labels. An empty set matches every object. */
export function selectorFromSet(set: Labels): Selector {
  const required = Object.entries(set);
  return {
    matches: (labels) => required.every(([key, value]) => labels?.[key] === value),
    empty: required.length === 0,
  };
}

/** Combines two selectors. The result matches an object only if both of them match it. */
export const bothSelectors = (a: Selector, b: Selector): Selector => ({
  matches: (labels) => a.matches(labels) && b.matches(labels),
  empty: a.empty && b.empty,
});

/**
 * Converts an API LabelSelector to a Selector. An empty selector matches every object, and a missing selector matches
 * no object. Throws an Error for an unknown operator.
 */
export function labelSelector(selector: DeepReadonly<LabelSelector> | undefined): Selector {
  if (!selector) return selectsNothing;
  const fromSet = selectorFromSet(selector.matchLabels ?? {});
  const requirements = selector.matchExpressions ?? [];
  for (const { operator } of requirements) {
    if (!['In', 'NotIn', 'Exists', 'DoesNotExist'].includes(operator)) {
      throw new Error(`"${operator}" is not a valid label selector operator`);
    }
  }
  return {
    matches: (labels) =>
      fromSet.matches(labels) &&
      requirements.every(({ key, operator, values }) =>
        requirementMatches(labels?.[key], operator, values ?? []),
      ),
    empty: fromSet.empty && requirements.length === 0,
  };
}

export function requirementMatches(
  value: string | undefined,
  operator: string,
  values: readonly string[],
): boolean {
  // Check the type, because a missing label such as `constructor` would give an inherited function.
  const exists = typeof value === 'string';
  if (operator === 'In') return exists && values.includes(value);
  if (operator === 'NotIn') return !exists || !values.includes(value);
  return operator === 'Exists' ? exists : !exists;
}

/** The error for an invalid selector, with the API server's message. */
export class SelectorError extends Error {
  override readonly name = 'SelectorError';
}

/** One term of a field selector. */
export interface FieldRequirement {
  readonly field: string;
  readonly operator: '=' | '!=';
  readonly value: string;
}

/** Matches one term of a field selector: `field=value`, `field==value` or `field!=value`. */
const fieldTerm = /^((?:(?!!=)[^=])*)(!=|==?)((?:[^\\=]|\\[\\,=])*)$/;

/**
 * Parses a field selector such as `metadata.name=nginx,status.phase!=Failed`, or throws a SelectorError.
 * The error has no message. To get one, call `fieldSelectorError(text)`.
 * Source: k8s.io/apimachinery/pkg/fields/selector.go, `ParseSelector`.
 */
export const parseFieldSelector: (text: string) => readonly FieldRequirement[] = memoized((text) => {
  const requirements: FieldRequirement[] = [];
  for (const term of splitTerms(text).sort()) {
    if (/^(!=|==?)$/.test(term)) continue;
    const part = fieldTerm.exec(term);
    if (!part) throw new SelectorError();
    const [, field = '', operator, escaped = ''] = part;
    const value = escaped.replace(/\\([\\,=])/g, '$1');
    requirements.push({ field, operator: operator === '!=' ? '!=' : '=', value });
  }
  return deepFreeze(requirements);
});

/** Splits a selector at its unescaped commas. */
export const splitTerms = (text: string): string[] => text.match(/(?:\\[\s\S]?|[^\\,])+/g) ?? [];
