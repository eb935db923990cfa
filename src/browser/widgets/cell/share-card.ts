/**
 * Prepares a card's files for sharing. The reader may leave out the files that describe their own cluster or
 * objects.
 */
import type { ShareMethod } from '../../../explain/sharing/confirmation.ts';
import { splitFiles, withFile } from '../../../runtime/card-text.ts';
import { confirmAndShare } from '../../base/dom/confirm-share.ts';
import { bookTexts, type CellSource, tabsOf } from './source.ts';

/** The files that can be left out, because the program also runs with the book's version of them. */
const OPTIONAL = ['cluster.yaml', 'objects.yaml'];

export interface CardToShare {
  readonly way: ShareMethod;
  readonly source: CellSource;
  readonly text: string;
  readonly asksAgain?: boolean;
}

/**
 * Calls `send` with the text to share, in which omitted files are replaced by the book's. Returns undefined
 * if the reader canceled.
 */
export function shareCard<Sent>(
  { way, source, text, asksAgain = false }: CardToShare,
  send: (text: string, leftOut: readonly string[]) => Promise<Sent>,
): Promise<Sent | undefined> {
  const optional = Object.entries(splitFiles(source.original).others).filter(
    ([name]) => way !== 'submission' && OPTIONAL.includes(name),
  );
  return confirmAndShare(
    { way, files: tabsOf(source, text), known: bookFiles(source), standIns: Object.fromEntries(optional) },
    ({ files, leftOut }) =>
      send(
        leftOut.reduce((all, name) => withFile(all, name, files[name] ?? ''), text),
        leftOut,
      ),
    { asksAgain },
  );
}

const bookFiles = (source: CellSource): string[] =>
  bookTexts(source).flatMap((text) => Object.values(tabsOf(source, text)));
