/**
 * Merges the rule (a plugin, hook or policy) that the reader wrote in a lesson into the workbench's files.
 */

import { ownRuleOf, tickedRulesOf } from '../../../explain/step-rules.ts';
import { lessonKey, type Workbench } from '../../../explain/workbenches.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import { importedTabs, parseCard } from '../../../runtime/parse-card.ts';
import { scanCode } from '../../../runtime/scan-code.ts';
import { untickAll } from '../../widgets/rules/tick-rule.ts';
import { type BookCard, withRule } from '../workbench/files/with-rule.ts';

/** The text of the lesson's card, and the workbench's `current` text. Each holds all of the card's files. */
export interface LessonAndWorkbenchTexts {
  readonly lesson: string;
  readonly current: string;
}

/** The workbench's merged text and the `tab` that holds the rule, or the reason why nothing was merged. */
export type LessonWork = { readonly text: string; readonly tab: string } | 'nothing new' | 'in the program';

const PASSES_HOOK = /\b(?:validating|mutating)\s*[:,}]/;

export function mergeLessonWork(
  workbench: Workbench,
  book: BookCard,
  { lesson: combined, current }: LessonAndWorkbenchTexts,
): LessonWork {
  const key = lessonKey(workbench);
  const lesson = untickAll(key, combined);
  const { first, others, used, kind } = parseCard(lesson);
  const { file: tab = '', kind: ruleKind } = ownRuleOf(key) ?? {};
  const isPolicy = ruleKind === 'policy';
  const rule = others[tab];
  if (rule === undefined || !(isPolicy || used.includes(tab))) return 'in the program';
  const moving = Object.entries({ [tab]: rule, ...importedTabs(rule, others, { withTypes: true }) });
  const isKnown = [book.original, current].some((text) =>
    moving.every(([name, code]) => fileIn(text, name) === code),
  );
  if (isKnown) {
    // A hook in a policy's lesson is the reader's own, unless it's from a rule that's still ticked.
    const hasOwnHook =
      isPolicy && tickedRulesOf(key, lesson).length === 0 && PASSES_HOOK.test(scanCode(first).bare);
    return hasOwnHook || kind === 'mixed' ? 'in the program' : 'nothing new';
  }
  const text = moving.reduce(
    (all, [name, code]) => withFile(all, name, code),
    withRule(current, book, { tab, files: { [tab]: rule } }),
  );
  return { text, tab };
}
