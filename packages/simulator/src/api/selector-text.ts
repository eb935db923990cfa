/** Selectors as Go prints them. Source: k8s.io/apimachinery/pkg/labels/selector.go. */

import type { LabelSelector } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';

/** Formats a selector like `app=web,tier in (a,b)`. An empty or missing selector gives the empty string. */
export function selectorText(selector: DeepReadonly<LabelSelector> | undefined): string {
  const exact = Object.entries(selector?.matchLabels ?? {}).map(([key, value]) => ({
    key,
    text: `${key}=${value}`,
  }));
  const others = (selector?.matchExpressions ?? []).map(({ key, operator, values = [] }) => {
    if (operator === 'Exists') return { key, text: key };
    if (operator === 'DoesNotExist') return { key, text: `!${key}` };
    return { key, text: `${key} ${operator.toLowerCase()} (${[...values].sort().join(',')})` };
  });
  return [...exact, ...others]
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    .map(({ text }) => text)
    .join(',');
}

/** Formats labels like `a=1,b=2`, or as `<none>`. */
export const labelsText = (set: Readonly<Record<string, string>> | undefined): string =>
  selectorText({ matchLabels: set ?? {} }) || '<none>';

/** Formats a LabelSelector like its generated String() method in Go. */
export function selectorGoString(selector: DeepReadonly<LabelSelector>): string {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  const labels = Object.keys(matchLabels)
    .sort()
    .map((key) => `${key}: ${matchLabels[key]},`)
    .join('');
  const requirements = matchExpressions
    .map(
      ({ key, operator, values = [] }) =>
        `LabelSelectorRequirement{Key:${key},Operator:${operator},Values:[${values.join(' ')}],},`,
    )
    .join('');
  return `&LabelSelector{MatchLabels:map[string]string{${labels}},MatchExpressions:[]LabelSelectorRequirement{${requirements}},}`;
}
