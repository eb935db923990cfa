/**
 * The four rules that readers write in the steps. Each of those steps' cards has checkboxes for the other
 * three rules. A rule is "ticked" if the card has a copy of its file, and the card's program names that copy.
 */
import { namesFile, splitFiles } from '../runtime/card-text.ts';
import { scanCode } from '../runtime/scan-code.ts';

export interface StepRule {
  readonly kind: 'webhook' | 'policy' | 'filter' | 'score';
  readonly step: number;
  /** The key of the step's card. */
  readonly key: string;
  /** The rule's file on its own card. */
  readonly file: string;
  /** The name of that file's copy on the other cards. */
  readonly copy: string;
}

/** The rules, in the order in which a Pod meets them. */
export const stepRules: readonly StepRule[] = [
  { kind: 'webhook', step: 7, key: 'steps/mutating-admission.ts', file: 'webhook.ts', copy: 'webhook.ts' },
  { kind: 'policy', step: 9, key: 'steps/validating-admission.ts', file: 'policy.yaml', copy: 'policy.yaml' },
  { kind: 'filter', step: 13, key: 'steps/filter.ts', file: 'plugin.ts', copy: 'filter-plugin.ts' },
  { kind: 'score', step: 14, key: 'steps/score.ts', file: 'plugin.ts', copy: 'score-plugin.ts' },
];

/** The names that a program gives to ticked plugins, because the book calls both plugins `Yours`. */
export const TICKED_PLUGIN_NAMES = { filter: 'YourFilter', score: 'YourScore' } as const;

export const NOT_JUDGED = 'The warm-up and the goals aren’t judged while a box is ticked.';

export const ownRuleOf = (key: string): StepRule | undefined => stepRules.find((rule) => rule.key === key);

/** Returns the rules that a card can run besides its own. Most cards have none. */
export const otherRulesOf = (key: string): StepRule[] =>
  ownRuleOf(key) ? stepRules.filter((rule) => rule.key !== key) : [];

export function tickedRulesOf(key: string, text: string): StepRule[] {
  const { first, others } = splitFiles(text);
  return otherRulesOf(key).filter(
    ({ copy }) => copy in others && namesFile(scanCode(first).strings.join(), copy),
  );
}
