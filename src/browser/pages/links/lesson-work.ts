/**
 * Merges the rule (a plugin, hook or policy) that the reader wrote in a lesson into the workbench's files.
 */

import { ownRuleOf, tickedRulesOf } from '../../../explain/step-rules.ts';
import { lessonKey, type Workbench, workbenchKey } from '../../../explain/workbenches.ts';
import { fileIn, isRule, joinFiles, withFile } from '../../../runtime/card-text.ts';
import { importedTabs, parseCard } from '../../../runtime/parse-card.ts';
import { scanCode } from '../../../runtime/scan-code.ts';
import { isFormerBookFile, WORKBENCH_FILES } from '../../state/saved-work/former-files.ts';
import { owningCardOf } from '../../state/saved-work/owning-card.ts';
import { untickAll } from '../../widgets/cell/together/tick-rule.ts';
import { asWorkbenchProgram } from '../workbench/files/one-file-program.ts';
import { type BookCard, findEditedFiles, withInputsOf, withRule } from '../workbench/files/with-rule.ts';

/** The text of the lesson's card, and the workbench's `current` text. Each holds all of the card's files. */
export interface LessonAndWorkbenchTexts {
  readonly lesson: string;
  readonly current: string;
}

/**
 * The workbench's merged text and the `tab` that holds the rule, or the reason why nothing was merged. A
 * single-file program has no `tab`.
 */
export type LessonWork = { readonly text: string; readonly tab?: string } | 'nothing new' | 'unreadable';

export function mergeLessonWork(
  workbench: Workbench,
  book: BookCard,
  { lesson: combined, current }: LessonAndWorkbenchTexts,
): LessonWork {
  const key = lessonKey(workbench);
  const lesson = untickAll(key, combined);
  // A lesson saved with the "Busy day" scheduler comparison on is already a whole workbench program.
  if (owningCardOf(key, lesson) === workbenchKey(workbench)) return { text: lesson };
  const { others } = parseCard(lesson);
  const tab = ownRuleTabOf(key, lesson);
  if (!tab) return mergeSingleFileProgram(workbench, book, { lesson, current });
  // Lessons saved by older releases can contain edited workbench files, so carry those over too.
  const inputs = Object.entries(findEditedFiles(lesson, book)).filter(([name]) =>
    WORKBENCH_FILES.includes(name),
  );
  const rule = fileIn(lesson, tab) ?? '';
  const moving = Object.entries({ [tab]: rule, ...importedTabs(rule, others, { withTypes: true }) });
  const isKnown = [book.original, current].some((text) =>
    moving.every(([name, code]) => fileIn(text, name) === code || isFormerBookFile(code)),
  );
  if (isKnown && inputs.length === 0) return 'nothing new';
  const text = moving.reduce(
    (all, [name, code]) => withFile(all, name, code),
    withRule(current, book, { tab, files: { ...Object.fromEntries(inputs), [tab]: rule } }),
  );
  return text === current ? 'nothing new' : { text, tab };
}

/** Returns the tab with the lesson's own rule, or undefined if the rule is inside its main program. */
function ownRuleTabOf(key: string, lesson: string): string | undefined {
  const { first, others, used } = parseCard(lesson);
  const { file = '', kind } = ownRuleOf(key) ?? {};
  if (kind !== 'policy') return used.includes(file) ? file : undefined;
  // A rule that's still ticked has lines that the reader rewrote, which mustn't reach the workbench.
  const hasInlineHook =
    tickedRulesOf(key, lesson).length === 0 && /\b(?:validating|mutating)\s*[:,}]/.test(scanCode(first).bare);
  return file in others && !hasInlineHook ? file : undefined;
}

/**
 * Merges a lesson whose rule is inside its main program. The program stays in one file, and the workbench
 * keeps its YAML files and custom figures.
 */
function mergeSingleFileProgram(
  workbench: Workbench,
  book: BookCard,
  { lesson, current }: LessonAndWorkbenchTexts,
): LessonWork {
  const first = asWorkbenchProgram(workbench, fileIn(lesson) ?? '');
  if (first === undefined) return 'unreadable';
  const editedFiles = findEditedFiles(current, book);
  const policy = fileIn(lesson, 'policy.yaml');
  const others = {
    ...parseCard(book.original).others,
    ...findEditedFiles(lesson, book),
    ...editedFiles,
    ...(policy !== undefined && { 'policy.yaml': policy }),
  };
  const { used } = parseCard(joinFiles({ first, others }));
  const files = Object.entries(others).filter(
    ([name]) => used.includes(name) || (name in editedFiles && !isRule(name)),
  );
  const text = withInputsOf(current, joinFiles({ first, others: Object.fromEntries(files) }), book.places);
  return text === current ? 'nothing new' : { text };
}
