/** Puts another rule on a workbench. A rule is the program, scheduler.yaml and policy.yaml. */
import { joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { literal } from '../../pictures/close-ups/places/literal.ts';
import {
  neededFor,
  type Statement,
  statementsOf,
  textOf,
  withImports,
} from '../../pictures/close-ups/places/statements.ts';
import { type Places, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';

const RULE_FILES = ['scheduler.yaml', 'policy.yaml'];
/** These say what a rule is tried on. */
const INPUT_SETTINGS = ['request', 'user', 'groups', 'extra', 'level', 'disabled'];
const clusterFile = literal('cluster: readFile(');

/**
 * The card `rule` with the reader's clusters, objects, figures and choice of requests from `current`.
 * @param bookFigures declarations of `figures` that aren't the reader's
 */
export function withRule(
  current: string,
  rule: string,
  places: Places = {},
  bookFigures: readonly string[] = [],
): string {
  const [own, next] = [splitFiles(current), splitFiles(rule)];
  const inputs = Object.entries(own.others).filter(([name]) => !RULE_FILES.includes(name));
  const text = joinFiles({
    first: withFigures(next.first, own.first, bookFigures),
    others: { ...next.others, ...Object.fromEntries(inputs) },
  });
  const kept = Object.entries(places).filter(([name]) => INPUT_SETTINGS.includes(name));
  const inputPlaces = { ...Object.fromEntries(kept), clusterFile };
  return withSettings(text, settingsIn(current, inputPlaces), inputPlaces);
}

const isFigures = ({ names }: Statement): boolean => names.includes('figures');
/** What's between the braces of `const figures = { … }`. */
const ENTRIES = /(?<=\bfigures\b[^{]*= \{)[\s\S]*(?=\})/;

function withFigures(program: string, current: string, bookFigures: readonly string[]): string {
  // Code above them may be half typed, and lack a brace.
  const start = current.search(/^(?:export )?(?:const|let) figures\b/m);
  const [figures] = start < 0 ? [] : statementsOf(current.slice(start));
  const statements = statementsOf(program);
  const replaced = statements.find(isFigures);
  if (!figures || !replaced || bookFigures.some((code) => code.includes(figures.text))) return program;
  const own = statementsOf(current).some(isFigures) ? statementsOf(current) : [figures];
  const isNew = ({ names }: Statement): boolean =>
    !statements.some((each) => each.names.some((name) => names.includes(name)));
  const needed = neededFor(
    ['figures'],
    own.filter((each) => isFigures(each) || isNew(each)),
  );
  const moved = needed.map((each) =>
    isFigures(each) ? { ...each, text: withEntries(each.text, replaced.text) } : each,
  );
  return textOf(
    withImports(
      statements.flatMap((each) => (each === replaced ? moved : each)),
      own,
    ),
  );
}

/** Adds the new rule's figure to the reader's, unless they have it. */
function withEntries(own: string, other: string): string {
  const added = ENTRIES.exec(other)?.[0].trimEnd() ?? '';
  const [name = ''] = added.trim().split(':');
  return own.includes(name) ? own : own.replace(ENTRIES, (entries) => added + entries);
}
