/**
 * Describes the simulated values that an admission rule saw, which may differ on a real cluster. Backticks
 * mark code.
 */

import { formatLongDate } from '@one-pod/simulator/display/date-words.ts';
import type { EventData } from '#engine';
import type { TrialTally } from '../../../../../explain/admission/outcome.ts';
import { code, formatList } from '../../../../../explain/words.ts';

export const describeFilledValues = (values: readonly string[]): string | undefined =>
  values.length > 0 ? `We filled in ${formatList([...new Set(values)], 'and', values.length)}.` : undefined;

export function describeRuleReads(
  { rule, kinds, absent, dateReadAt }: EventData['trial.read'],
  { ruleNoun }: TrialTally,
): string[] {
  const reader = ruleNoun === 'rules' ? rule : `Your ${ruleNoun}`;
  const fields = formatList([...new Set(absent.map(formatField))], 'and', 3);
  return [
    dateReadAt !== undefined
      ? `${reader} read the clock, and got ${formatLongDate(dateReadAt)}. Every simulation starts on that date.`
      : [],
    fields ? `${reader} read ${fields}, which no ${kinds.length === 1 ? kinds[0] : 'object'} here has.` : [],
  ].flat();
}

function formatField(keys: readonly string[]): string {
  const path = keys.join('.');
  const [, noun, key] = /^metadata\.(label|annotation)s\.(.+)/.exec(path) ?? [];
  return noun ? `the ${noun} ${code(key)}` : code(path);
}
