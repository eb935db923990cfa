/** What a lesson's link brings along to its workbench. */

import { lessonKey, type Workbench, workbenchKey } from '../../../explain/workbenches.ts';
import { fileIn, isRule, joinFiles, withFile } from '../../../runtime/card-text.ts';
import { importedTabs, parseCard } from '../../../runtime/parse-card.ts';
import { scanCode } from '../../../runtime/scan-code.ts';
import { WORKBENCH_FILES } from '../../state/saved-work/former-files.ts';
import { homeOf } from '../../state/saved-work/home.ts';
import { asWorkbenchProgram } from '../workbench/files/one-file-program.ts';
import { type BookCard, readersFiles, withInputsOf, withRule } from '../workbench/files/with-rule.ts';

/** The texts of the lesson's card and the workbench's, each with all of its files. */
export interface Texts {
  readonly lesson: string;
  readonly current: string;
}

/** The workbench's text with the lesson's rule, or why there's none. A program in one file has no `tab`. */
export type LessonWork = { readonly text: string; readonly tab?: string } | 'nothing new' | 'unreadable';

export function lessonWork(workbench: Workbench, book: BookCard, { lesson, current }: Texts): LessonWork {
  // A lesson's text with its busy day on is a whole workbench.
  if (homeOf(lessonKey(workbench), lesson) === workbenchKey(workbench)) return { text: lesson };
  const { others, kind, ruleFile } = parseCard(lesson);
  const tab = workbench.name === 'validate' ? policyFileOf(lesson) : kind !== 'program' && ruleFile;
  if (!tab) return oneFileWork(workbench, book, { lesson, current });
  // Older work may have changed the workbench's files in the lesson.
  const inputs = Object.entries(readersFiles(lesson, book)).filter(([name]) =>
    WORKBENCH_FILES.includes(name),
  );
  const rule = fileIn(lesson, tab) ?? '';
  const moving = Object.entries({ [tab]: rule, ...importedTabs(rule, others, { withTypes: true }) });
  const isKnown = [book.original, current].some((text) =>
    moving.every(([name, code]) => fileIn(text, name) === code),
  );
  if (isKnown && inputs.length === 0) return 'nothing new';
  const text = moving.reduce(
    (all, [name, code]) => withFile(all, name, code),
    withRule(current, book, { tab, files: { ...Object.fromEntries(inputs), [tab]: rule } }),
  );
  return text === current ? 'nothing new' : { text, tab };
}

/** Undefined if step 9's program has the policy or a hook in it. */
function policyFileOf(lesson: string): string | undefined {
  const { first, others } = parseCard(lesson);
  return 'policy.yaml' in others && !/\b(?:validating|mutating)\s*[:,}]/.test(scanCode(first).bare)
    ? 'policy.yaml'
    : undefined;
}

/** The program stays in one file, next to the workbench's YAML and figures. */
function oneFileWork(workbench: Workbench, book: BookCard, { lesson, current }: Texts): LessonWork {
  const first = asWorkbenchProgram(workbench, fileIn(lesson) ?? '');
  if (first === undefined) return 'unreadable';
  const own = readersFiles(current, book);
  const policy = fileIn(lesson, 'policy.yaml');
  const others = {
    ...parseCard(book.original).others,
    ...readersFiles(lesson, book),
    ...own,
    ...(policy !== undefined && { 'policy.yaml': policy }),
  };
  const { used } = parseCard(joinFiles({ first, others }));
  const files = Object.entries(others).filter(
    ([name]) => used.includes(name) || (name in own && !isRule(name)),
  );
  const text = withInputsOf(current, joinFiles({ first, others: Object.fromEntries(files) }), book.places);
  return text === current ? 'nothing new' : { text };
}
