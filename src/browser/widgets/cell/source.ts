/** A program as the book has it. The build writes this into the page, and it never changes there. */

import { isWorkbench, workbenchOf } from '../../../explain/workbenches.ts';
import { type Files, isRule, isYaml, programOfText, splitFiles } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import type { Program } from '../../../runtime/protocol.ts';
import type { OutputLine } from '../../state/change/output-lines.ts';
import type { ExpectedEffect } from '../../state/change/written-sentence.ts';
import { isFormerBookFile } from '../../state/saved-work/former-files.ts';
import type { LineRange } from '../editor/editor.ts';

export interface CellSource {
  /** The program's file, below content/cells. The reader's work is saved under this name. */
  readonly key: string;
  /** A file of the engine, below src/engine, that the reader edits instead. The program imports it. */
  readonly opens?: string | undefined;
  /** The file in `beside` that starts the program, if the reader edits a file that it imports. It creates no Cluster. */
  readonly driver?: string | undefined;
  /** The card's first file, below content/cells, if that isn't `key`. */
  readonly firstFile?: string | undefined;
  /** A file that has no tab, because the page edits it in another way. */
  readonly hiddenFile?: string | undefined;
  /** The card's first file is YAML, and its program is hidden. */
  readonly yaml?: YamlExercise | undefined;
  /** The file that the card opens on. By default, it opens on its first file. */
  readonly tab?: string | undefined;
  /** The files that the reader sees and edits, as one text (card-text.ts). */
  readonly original: string;
  /** The program's other files, by their paths. */
  readonly beside?: Readonly<Record<string, string>> | undefined;
  /** Where the types are in each file (`typesInText`), by the same paths. */
  readonly types?: Readonly<Record<string, string | undefined>> | undefined;
  /** The suggested change: texts of the program, and what takes their place. */
  readonly edits?: readonly (readonly [text: string, replacement: string])[] | undefined;
  readonly outcome?: ExpectedEffect | undefined;
  /** What a step's program printed during the build. */
  readonly bookLines?: readonly OutputLine[] | undefined;
  readonly starters?: readonly Starter[] | undefined;
  /** The program's lines that are in view at first, and what the others do. */
  readonly lines?: LineRange | undefined;
  readonly rest?: string | undefined;
  /** What the result draws of this program's run, in the style of the step's picture. Without one, the program only prints. */
  readonly subject?: string | undefined;
  /** An exercise's check, below content/cells, and the text of its solution. */
  readonly check?: string | undefined;
  readonly solution?: string | undefined;
  /** `original` was made from a run that may have had someone else's code. */
  readonly isFromOutside?: boolean | undefined;
  /** The code is folded away, because it gives away a mystery. */
  readonly isVeiled?: boolean | undefined;
}

/** A rule to start from, such as "Pack tightly". */
export interface Starter {
  readonly title: string;
  /** The file that has the rule. */
  readonly tab: string;
  /** That file, and any that go with it. Each replaces the card's file of that name. */
  readonly files: Files;
}

export interface YamlExercise {
  /** Such as `pod.yaml`. */
  readonly name: string;
  readonly program: string;
}

/** Saved work and links can have a whole program for an exercise in YAML. Such a text is TypeScript, and runs as it is. */
export const yamlOf = ({ yaml }: Pick<CellSource, 'yaml'>, text: string): YamlExercise | undefined =>
  /^(?:import|const|await) /m.test(text) ? undefined : yaml;

export const fileNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The path of the file that the reader edits, as the program knows it. */
export function editedPath({ key, firstFile = key, opens, beside }: CellSource): string {
  if (opens !== undefined) return `src/engine/${opens}`;
  return beside ? `content/cells/${firstFile}` : fileNameOf(key);
}

/** What runs when the card has this text. */
export function programWith(source: CellSource, text: string): Program {
  const path = editedPath(source);
  const entry = source.driver ?? (source.opens === undefined ? path : `content/cells/${source.key}`);
  const yaml = yamlOf(source, text);
  const { files } = programOfText(text, yaml?.name ?? path);
  return { files: { ...source.beside, ...(yaml && { [entry]: yaml.program }), ...files }, entry };
}

export const firstFileOf = (source: CellSource, text: string): string =>
  yamlOf(source, text)?.name ?? source.opens ?? source.firstFile ?? source.key;

/** The name of the file with the reader's plugin or hook. Older work has none. */
export const ruleFileOf = (text: string): string | undefined => parseCard(text).ruleFile;

/** The card's tabs: each file's text by its name. A program that only tries out the reader's rule comes last. */
export function tabsOf(source: CellSource, text: string): Files {
  const { files, entry } = programOfText(text, fileNameOf(firstFileOf(source, text)));
  const { [entry]: program = '', ...others } = files;
  return Object.keys(others).some(isRule) ? { ...others, [entry]: program } : files;
}

/** The names of the tabs in view. A file of the book that the program doesn't read is hidden, unless it's `open`. */
export function shownTabs(source: CellSource, text: string, open?: string): string[] {
  const [files, originals] = [tabsOf(source, text), tabsOf(source, source.original)];
  const isUnread = (name: string): boolean =>
    name in originals
      ? // In a class, a workbench's program may read another cluster.
        isWorkbench(source.key) && files[name] === originals[name] && !parseCard(text).used.includes(name)
      : workbenchOf(source.key) !== undefined && isFormerBookFile(files[name]);
  const names = Object.keys(files)
    .filter((name) => name !== source.hiddenFile)
    .filter((name) => name === open || !isYaml(name) || !isUnread(name));
  // Validate opens on its policy, which is a rule too.
  return names.some(isRule)
    ? names.sort((a, b) => Number(b === source.tab) - Number(a === source.tab))
    : names;
}

/** Each step and each workbench has one such program. Its picture draws the run, and has a control for each of its settings. */
export const isStepProgram = ({ key }: Pick<CellSource, 'key'>): boolean =>
  /^(?:steps|workbench)\//.test(key);

/** The lines of the first file that stay in view. Lines that the reader has changed are never folded away. */
export function linesInView({ original, lines }: CellSource, cardText: string): LineRange {
  const text = splitFiles(cardText).first;
  const [book, count] = [splitFiles(original).first.split('\n'), text.split('\n').length];
  const [first, last] = lines ?? [1, book.length];
  const head = text.startsWith(`${book.slice(0, first - 1).join('\n')}\n`) ? first - 1 : 0;
  const tail = text.endsWith(`\n${book.slice(last).join('\n')}`) ? book.length - last : 0;
  return head + tail < count ? [head + 1, count - tail] : [1, count];
}

export const suggestedText = ({ original, edits = [] }: CellSource): string =>
  edits.reduce((code, [text, replacement]) => code.replace(text, () => replacement), original);

/** Every text and file that the book itself can put into a card. */
export const bookTexts = (source: CellSource): string[] => [
  source.original,
  suggestedText(source),
  source.solution ?? '',
  ...(source.starters ?? []).flatMap(({ files }) => Object.values(files)),
];

/** The numbers of the lines in `text` that `original` doesn't have, apart from spaces. */
export function changedLines(original: string, text: string): number[] {
  const linesOf = (code: string): string[] => code.replace(/[ \t]/g, '').split('\n');
  const known = new Set(linesOf(original));
  return linesOf(text).flatMap((line, index) => (known.has(line) ? [] : [index + 1]));
}

/** Also if the reader has made other changes. */
export function hasSuggestedChange(source: CellSource, text: string): boolean {
  const suggested = suggestedText(source);
  const [added, missing] = [changedLines(source.original, suggested), changedLines(text, suggested)];
  if (added.length === 0) return text === suggested && text !== source.original;
  return !added.some((line) => missing.includes(line));
}
