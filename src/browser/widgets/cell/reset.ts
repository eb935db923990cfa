/** A card's Reset and Undo buttons, and the sentence that names the reader's replaced files. */
import { formatList } from '@one-pod/simulator/display/listed.ts';
import { type Files, isYaml } from '../../../runtime/card-text.ts';
import { filesByName } from '../../state/saved-work/file-edits.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { undoLabelOf } from '../../state/saved-work/replacement.ts';
import type { Cell } from './cell.ts';
import type { CardAction } from './notices.tsx';
import { bookTexts, type CellSource, fileNameOf, firstFileOf } from './source.ts';

/** Returns the Reset button, unless it would change nothing. */
export function resetActionOf(cell: Cell): CardAction | undefined {
  const { source, kind, slide, text, origin } = cell;
  if (slide.value) return slide.value.findReset();
  const { isOfTab, findText } = kind.reset ?? {};
  const restored = findText?.(cell) ?? source.staticText ?? source.original;
  // A program that isn't in the book has no original to go back to.
  if (!restored || restored === text.value || origin.value.kind === 'submission') return undefined;
  // On an untouched card, a later puzzle's Reset would apply the book's repairs.
  if (isOfTab ? isForeign(origin.value) : text.value === source.original) return undefined;
  return { label: isOfTab ? 'Reset tab' : 'Reset', press: () => cell.replace('reset', restored) };
}

export function undoActionOf(cell: Cell): CardAction | undefined {
  const name = cell.draft.replacement?.name;
  return name ? { label: undoLabelOf(name), press: () => cell.undo() } : undefined;
}

/** Says which of the reader's files the last replacement has replaced, until they edit one of them. */
export function describeReplacement({ draft, source, tabs }: Cell): string | undefined {
  const { replacement } = draft;
  if (!replacement || replacement.isEditedSince) return undefined;
  const { name, at, files, before } = replacement;
  // Several pages share such a draft. A later page only mentions the replacement next to a file that it replaced.
  if (source.unusedFiles && at < performance.timeOrigin && !files.includes(tabs.open.value ?? ''))
    return undefined;
  const filesOf = (text = ''): Files => filesByName(source.key, text);
  const book = [...bookTexts(source), source.staticText].flatMap((text) => Object.values(filesOf(text)));
  const own = files.filter((file) => {
    const content = filesOf(before)[file];
    return content && !book.includes(content) && !isCommandsFile(source, file);
  });
  if (own.length === 0) return undefined;
  const names = own.map((file) => file || fileNameOf(firstFileOf(source)));
  return `The ${name} replaced your version of ${formatList(names, 'and', names.length)}.`;
}

/** Whether a file holds the commands that the reader has typed, on this page or in another chapter. */
const isCommandsFile = ({ hiddenFile, unusedFiles }: CellSource, file: string): boolean =>
  file === hiddenFile || (isYaml(file) && !!unusedFiles?.includes(file));
