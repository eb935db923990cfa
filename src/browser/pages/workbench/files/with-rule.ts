/**
 * Puts a rule (a plugin, hook or policy) from a lesson or a starter example into a workbench's text. It
 * replaces whole files, and never merges their lines.
 */

import { type Files, fileIn, isRule, joinFiles } from '../../../../runtime/card-text.ts';
import { parseCard } from '../../../../runtime/parse-card.ts';
import { literal } from '../../../pictures/close-ups/places/literal.ts';
import { type Places, readSettings, withSettings } from '../../../pictures/close-ups/settings.ts';
import type { CellSource, Starter } from '../../../widgets/cell/source.ts';

/** The book's unedited version of a workbench's card. */
export interface BookCard extends Pick<CellSource, 'original' | 'starters'> {
  readonly places?: Places | undefined;
}

const WEBHOOK = 'webhook.ts';
/** The YAML files that count as part of a rule, along with plugin.ts or webhook.ts. */
const RULE_YAML = ['scheduler.yaml', 'policy.yaml'];
/** The settings that choose a rule's test input. They're preserved when the rule is replaced. */
const INPUT_SETTINGS = ['request', 'user', 'groups', 'extra', 'level', 'disabled'];
/**
 * Matches the program's `profile:` option, which schedules all Pods with one of scheduler.yaml's profiles.
 */
export const PROFILE_LINE = /\n *profile: .*,$/m;

/** Returns the files that the reader has changed or added, not counting the main program. */
function findEditedFiles(text: string, { original, starters = [] }: BookCard): Files {
  const books = [parseCard(original).others, ...starters.map(({ files }) => files)];
  return Object.fromEntries(
    Object.entries(parseCard(text).others).filter(
      ([name, content]) => !books.some((files) => files[name] === content),
    ),
  );
}

/**
 * Returns `current` with the rule's file in `tab`, keeping the reader's other files. A main program with an
 * inline rule is replaced with the book's.
 */
export function withRule(current: string, book: BookCard, { tab, files }: Omit<Starter, 'title'>): string {
  const others: Files = {
    ...parseCard(book.original).others,
    ...files,
    ...findEditedFiles(current, book),
    [tab]: files[tab] ?? '',
  };
  const program =
    parseCard(current).kind === 'rule' ? current : withInputsOf(current, book.original, book.places);
  const text = joinFiles({ first: fileIn(program) ?? '', others });
  // Switch the webhook on only if it's the new rule. Otherwise, an edited webhook keeps its current setting.
  const keepsSwitch = tab !== WEBHOOK && others[WEBHOOK] !== fileIn(book.original, WEBHOOK);
  return keepsSwitch ? text : withSettings(text, { hasWebhook: tab === WEBHOOK }, book.places ?? {});
}

/**
 * Applies a starter, and resets the rule's other files so that they can't affect its result. A program with
 * an inline rule keeps those files.
 */
export function withStarter(current: string, book: BookCard, starter: Starter): string {
  const { first, others, kind } = parseCard(current);
  if (kind !== 'rule') return withRule(current, book, starter);
  const booksRule = Object.entries(parseCard(book.original).others).filter(
    ([name]) => isRule(name) || RULE_YAML.includes(name),
  );
  const cleared = joinFiles({
    first: first.replace(PROFILE_LINE, ''),
    others: { ...others, ...Object.fromEntries(booksRule) },
  });
  return withRule(cleared, book, starter);
}

/** Copies the test input settings, such as the cluster file and the request, from `current` into `text`. */
function withInputsOf(current: string, text: string, places: Places = {}): string {
  const inputPlaces = Object.entries(places).filter(([name]) => INPUT_SETTINGS.includes(name));
  const inputs = { ...Object.fromEntries(inputPlaces), clusterFile: literal('cluster: readFile(') };
  return withSettings(text, readSettings(current, inputs), inputs);
}
