/** Puts a starter or a lesson's rule on a workbench. Files move whole. */

import { type Files, fileIn, isRule, joinFiles } from '../../../../runtime/card-text.ts';
import { parseCard } from '../../../../runtime/parse-card.ts';
import { literal } from '../../../pictures/close-ups/places/literal.ts';
import { type Places, settingsIn, withSettings } from '../../../pictures/close-ups/settings.ts';
import { isFormerBookFile } from '../../../state/saved-work/former-files.ts';
import type { CellSource, Starter } from '../../../widgets/cell/source.ts';

/** A workbench as the book has it. */
export interface BookCard extends Pick<CellSource, 'original' | 'starters'> {
  readonly places?: Places | undefined;
}

const WEBHOOK = 'webhook.ts';
/** Next to plugin.ts or webhook.ts, these are part of a rule. */
const RULE_YAML = ['scheduler.yaml', 'policy.yaml'];
/** These say what a rule is tried on. */
const INPUT_SETTINGS = ['request', 'user', 'groups', 'extra', 'level', 'disabled'];
/** The line that tries one of scheduler.yaml's profiles on all Pods. */
export const PROFILE_LINE = /\n *profile: .*,$/m;

/** The files next to the program that the reader has changed or added. */
export function readersFiles(text: string, { original, starters = [] }: BookCard): Files {
  const books = [parseCard(original).others, ...starters.map(({ files }) => files)];
  return Object.fromEntries(
    Object.entries(parseCard(text).others).filter(
      ([name, content]) => !books.some((files) => files[name] === content) && !isFormerBookFile(content),
    ),
  );
}

/** The card with the rule's file. The reader's other files stay. A program with a rule of its own gives way to the book's. */
export function withRule(current: string, book: BookCard, { tab, files }: Omit<Starter, 'title'>): string {
  const others: Files = {
    ...parseCard(book.original).others,
    ...files,
    ...readersFiles(current, book),
    [tab]: files[tab] ?? '',
  };
  const program =
    parseCard(current).kind === 'rule' ? current : withInputsOf(current, book.original, book.places);
  const text = joinFiles({ first: fileIn(program) ?? '', others });
  // The book's webhook doesn't run next to a policy. The reader's keeps its switch.
  const keepsSwitch = tab !== WEBHOOK && others[WEBHOOK] !== fileIn(book.original, WEBHOOK);
  return keepsSwitch ? text : withSettings(text, { hasWebhook: tab === WEBHOOK }, book.places ?? {});
}

/** A starter replaces the whole rule, so that the result is its own. Work in one file keeps its YAML. */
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

/** `text` with the cluster and the requests that `current` has chosen. */
export function withInputsOf(current: string, text: string, places: Places = {}): string {
  const kept = Object.entries(places).filter(([name]) => INPUT_SETTINGS.includes(name));
  const inputs = { ...Object.fromEntries(kept), clusterFile: literal('cluster: readFile(') };
  return withSettings(text, settingsIn(current, inputs), inputs);
}
