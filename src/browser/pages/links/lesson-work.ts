/** What a lesson's link brings along to its workbench. */
import type { Workbench } from '../../../explain/workbenches.ts';
import { fileIn, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import {
  neededFor,
  type Statement,
  statementsOf,
  textOf,
  withImports,
} from '../../pictures/close-ups/places/statements.ts';
import type { Places } from '../../pictures/close-ups/settings.ts';
import { isFormerBookFile, WORKBENCH_FILES } from '../../state/saved-work/former-files.ts';
import { onBusyDay } from '../../state/saved-work/home.ts';
import { withRule } from '../../widgets/cell/with-rule.ts';
import { withMovedPlugin } from '../../widgets/close-up/move-plugin.ts';

/** The cards' texts, each with all of its files. */
export interface Texts {
  readonly lesson: string;
  /** What the workbench has now, and what it has in the book. */
  readonly current: string;
  readonly original: string;
}

/** The workbench's text with the lesson's rule, or why there's none. */
export type LessonWork = { readonly text: string } | 'nothing new' | 'unreadable';

export function lessonWork(
  workbench: Workbench,
  { lesson, current, original }: Texts,
  places: Places = {},
): LessonWork {
  const [own, book] = [splitFiles(lesson), splitFiles(original)];
  const first = programWith(workbench, own.first, book.first, places);
  if (first === undefined) return 'unreadable';
  // Older work may have changed the workbench's files in the lesson.
  const files = Object.entries(own.others).filter(
    ([name, text]) => name in book.others && !isFormerBookFile(text),
  );
  const rule = joinFiles({ first, others: { ...book.others, ...Object.fromEntries(files) } });
  const isBooks =
    bare(withRule(original, rule, places)) === bare(original) &&
    !files.some(([name]) => WORKBENCH_FILES.includes(name));
  if (isBooks) return 'nothing new';
  // A file that the reader has changed on the workbench stays.
  const kept = Object.entries(splitFiles(current).others).filter(
    ([name, text]) => text !== book.others[name],
  );
  const text = withRule(
    joinFiles({ first: fileIn(current) ?? '', others: Object.fromEntries(kept) }),
    rule,
    places,
    [original],
  );
  return bare(text) === bare(current) ? 'nothing new' : { text };
}

/** The workbench's program with the lesson's plugin or webhooks, and whatever those use. */
function programWith(
  { name, title }: Workbench,
  lesson: string,
  book: string,
  places: Places,
): string | undefined {
  // The oldest lessons have their policy in the program.
  if (name === 'validate' && !lesson.includes('policy.yaml')) return onBusyDay(lesson);
  if (name === 'validate' && !/\b(?:validating|mutating)\s*[:,}]/.test(lesson)) return book;
  const moved = withMovedPlugin(lesson, book, places);
  if (moved) return moved;
  const root = title === 'Scheduler plugin' ? 'plugins' : 'cluster';
  const [own, books] = [statementsOf(lesson), statementsOf(book)];
  const isRoot = ({ names }: Statement): boolean => names.includes(root);
  const [ownEnd, booksEnd] = [own.findIndex(isRoot), books.findIndex(isRoot)];
  if (ownEnd < 0) return undefined;
  const head = books.slice(0, booksEnd + 1).filter(({ isImport }) => !isImport);
  const declarations = own.filter(({ uses }, at) => at <= ownEnd || !uses.has('cluster'));
  const brought = neededFor(
    head.flatMap(({ names }) => names),
    declarations,
  );
  const isMissing = ({ names }: Statement): boolean =>
    !brought.some((each) => each.names.some((one) => names.includes(one)));
  const tail = books.slice(booksEnd + 1).filter(isMissing);
  // What only the workbench has, such as its figures, goes above the code that it's above in the book.
  const statements = [...brought];
  const rest = neededFor(
    tail.flatMap(({ uses }) => [...uses]),
    head.filter(isMissing),
  );
  for (const each of rest) {
    const [next = root] = head[head.indexOf(each) + 1]?.names ?? [];
    statements.splice(
      Math.max(
        0,
        statements.findIndex(({ names }) => names.includes(next)),
      ),
      0,
      each,
    );
  }
  const imports = books.filter(({ isImport }) => isImport);
  const program = textOf(withImports([...imports, ...statements, ...tail], own));
  // The lesson sets PodSecurity's level with a label, and the workbench with this option.
  const option = /\bpodSecurity: '\w+'/.exec(book)?.[0];
  return option && !program.includes('podSecurity')
    ? program.replace(/\badmission: \{/, `$& ${option},`)
    : program;
}

/** Without the program's comments, and without spaces. */
const bare = (text: string): string => text.replace(/(?<!\S)\/\/(?!# file=).*|\s/g, '');
